/** Sets the prose of comments in a proportional font, in which a line of 120 characters fits beside the lesson. */
import type { Extension } from '@codemirror/state';
import { Decoration, MatchDecorator, ViewPlugin, type ViewUpdate } from '@codemirror/view';

/** A shorter `//` comment fits anyway, and may be code. */
const LONG_LINE = 96;
const PROSE = Decoration.mark({ class: 'comment-prose' });

const decorator = new MatchDecorator({
  regexp: /^\s*(\/\*\*|\*|\/\/) +(\S.*)/g,
  decorate(add, _from, to, [line, marker, text = '']) {
    const hasColumns = text.trimEnd().includes('  ');
    if (line.length > LONG_LINE || (marker !== '//' && !hasColumns)) add(to - text.length, to, PROSE);
  },
});

export const proseComments: Extension = ViewPlugin.define(
  (view) => ({
    marks: decorator.createDeco(view),
    update(update: ViewUpdate): void {
      if (update.docChanged || update.viewportChanged) this.marks = decorator.createDeco(view);
    },
  }),
  { decorations: ({ marks }) => marks },
);
