/** Marks the lines that ran in the selected event. An edit removes the marks, because they describe the old code. */
import { StateEffect, StateField } from '@codemirror/state';
import { Decoration, EditorView, type DecorationSet } from '@codemirror/view';

export const setExecutedLines = StateEffect.define<readonly number[]>();
const MARK = Decoration.line({ class: 'cm-executed' });

export const executedLines = StateField.define<DecorationSet>({
  create: () => Decoration.none,
  update(marks, { effects, docChanged, state: { doc } }) {
    const lines = effects.findLast((effect) => effect.is(setExecutedLines))?.value as readonly number[] | undefined;
    if (lines === undefined) return docChanged ? Decoration.none : marks;
    return Decoration.set(
      lines.filter((line) => line <= doc.lines).map((line) => MARK.range(doc.line(line).from)),
      true,
    );
  },
  provide: (field) => EditorView.decorations.from(field),
});
