/** Shows each paragraph of a block comment as prose, which wraps at the editor's width instead of the file's. */
import { StateField, type Extension, type Range, type Text } from '@codemirror/state';
import { Decoration, EditorView, type DecorationSet } from '@codemirror/view';

/** A shorter line ended on purpose. A shorter `//` comment may be code. */
const LONG_LINE = 96;
const COMMENT = /^\s*(\/\*\*|\*|\/\/) +(\S.*)/;
const LIST_ITEM = /^(?:[-@]|\d+\. )/;
const PROSE = Decoration.mark({ class: 'comment-prose' });
const JOINT = Decoration.replace({});

function decorate(doc: Text): { prose: DecorationSet; joints: DecorationSet } {
  const prose: Range<Decoration>[] = [];
  const joints: Range<Decoration>[] = [];
  let isOpen = false;
  for (let number = 1; number <= doc.lines; number++) {
    const line = doc.line(number);
    const [, marker, text = ''] = COMMENT.exec(line.text) ?? [];
    const isLong = line.length > LONG_LINE;
    const isProse = marker !== undefined && (isLong || (marker !== '//' && !text.trimEnd().includes('  ')));
    const isJoined = isOpen && isProse && marker === '*' && !LIST_ITEM.test(text);
    const from = line.to - text.length - (isJoined ? 1 : 0);
    if (isProse) prose.push(PROSE.range(from, line.to));
    // This hides the line break and the asterisk, and leaves one space.
    if (isJoined) joints.push(JOINT.range(line.from - 1, from));
    isOpen = marker === '*' && isLong;
  }
  return { prose: Decoration.set(prose), joints: Decoration.set(joints) };
}

export const proseComments: Extension = StateField.define({
  create: ({ doc }) => decorate(doc),
  update: (value, { docChanged, newDoc }) => (docChanged ? decorate(newDoc) : value),
  provide: (field) => [
    EditorView.decorations.from(field, ({ prose }) => prose),
    EditorView.decorations.from(field, ({ joints }) => joints),
    EditorView.atomicRanges.of(({ state }) => state.field(field).joints),
  ],
});
