import { acceptCompletion, closeCompletion, selectedCompletion } from '@codemirror/autocomplete';
import { indentWithTab } from '@codemirror/commands';
import { syntaxHighlighting } from '@codemirror/language';
import { EditorSelection, EditorState, Prec, type SelectionRange } from '@codemirror/state';
import { EditorView, keymap } from '@codemirror/view';
import { classHighlighter } from '@lezer/highlight';
import { basicSetup } from 'codemirror';
import { gapsIn } from '../../../../src/course/content/gaps.ts';
import type { Files, Lesson } from '../../shared/protocol.ts';
import { byId } from '../dom.ts';
import { emit, on } from '../events.ts';
import { showPane } from '../layout.ts';
import { saveEdit, workOn } from '../store.ts';
import { languageSupport } from './language.ts';
import { proseComments } from './comments.ts';
import { executedLines, setExecutedLines } from './executed-lines.ts';
import { nextTodoLine } from '../../../../src/course/content/gap-state.ts';

const TODO = /^\s*throw new Error\(.TODO.*\);?\s*$/;
const IS_APPLE = /Mac|iPhone|iPad/.test(navigator.userAgent);
const view = new EditorView({ parent: byId('editor') });
/** Keeps each step's cursor and undo history while another step is open. */
const states = new Map<Lesson, EditorState>();
let openPath = '';
/** The executed line that is kept in view instead of the cursor, until the learner moves or types. */
let revealed: number | undefined;
/** The file has just been opened, and the learner has not placed the cursor. */
let isUnplaced = false;

// CodeMirror binds combinations such as Ctrl+Alt+[ and Option+L, which type characters on many keyboard layouts.
byId('editor').addEventListener(
  'keydown',
  (event) => {
    if (typesCharacter(event)) event.stopPropagation();
  },
  { capture: true },
);

/** Windows reports AltGr as Ctrl+Alt, and Option plays the same role on a Mac. */
function typesCharacter(event: KeyboardEvent): boolean {
  if (event.metaKey || (event.key.length > 1 && event.key !== 'Dead')) return false;
  return event.getModifierState('AltGraph') || (event.altKey && event.ctrlKey !== IS_APPLE);
}

/** Ctrl+S and Ctrl+Enter run the tests, wherever the focus is. */
export function onRunShortcut(run: () => void): void {
  const listener = (event: KeyboardEvent): void => {
    if (!(event.ctrlKey || event.metaKey) || event.altKey || event.shiftKey || typesCharacter(event)) return;
    // A layout without Latin letters has no S, so its shortcuts go by position.
    const isS = /^[ -~]$/.test(event.key) ? event.key.toLowerCase() === 's' : event.code === 'KeyS';
    if (!isS && event.key !== 'Enter') return;
    event.preventDefault();
    event.stopPropagation();
    run();
  };
  addEventListener('keydown', listener, { capture: true });
}

/** Opens a step where the cursor was left, or else at its current gap. Every change is saved immediately. */
export function openEditor(lesson: Lesson): void {
  const { source } = workOn(lesson);
  openPath = lesson.path;
  revealed = undefined;
  const extensions = [
    Prec.highest(
      keymap.of([{ key: 'Enter', run: (editor) => hasSelectedTodo(editor) || dismissTypedCompletion(editor) }]),
    ),
    basicSetup,
    proseComments,
    executedLines,
    Prec.high(keymap.of([{ key: 'Tab', run: acceptCompletion }, indentWithTab])),
    languageSupport(lesson.path),
    syntaxHighlighting(classHighlighter),
    EditorView.lineWrapping,
    EditorView.contentAttributes.of({ 'aria-label': lesson.file, 'aria-describedby': 'editor-help', tabindex: '0' }),
    EditorView.updateListener.of(({ docChanged, selectionSet, state }) => {
      if (docChanged || selectionSet) {
        revealed = undefined;
        isUnplaced = false;
      }
      states.set(lesson, state);
      if (!docChanged) return;
      saveEdit(lesson, state.doc.toString());
      emit('edited');
    }),
  ];
  const previous = states.get(lesson);
  if (previous?.doc.toString() === source) {
    view.setState(previous);
    isUnplaced = false;
    scrollToCursor();
  } else {
    view.setState(EditorState.create({ doc: source, extensions }));
    moveToLine(nextTodoLine(source) ?? gapsIn(source)[0]?.from ?? 1);
    isUnplaced = true;
  }
}

/** A file opens before its first result says which gap is failing. */
export function openAtFailure(line: number): void {
  if (isUnplaced) moveToLine(line);
}

/** Enter leads through the walkthrough to the selected TODO, and one press too many must not delete it. */
function hasSelectedTodo({ state }: EditorView): boolean {
  return TODO.test(state.sliceDoc(state.selection.main.from, state.selection.main.to));
}

/** Accepting a name that is already typed would swallow the key. Returning false passes it on. */
function dismissTypedCompletion({ state }: EditorView): boolean {
  const { head } = state.selection.main;
  const [typed] = /[\w$]*$/.exec(state.sliceDoc(state.doc.lineAt(head).from, head))!;
  if (selectedCompletion(state)?.label === typed || /^\d/.test(typed)) closeCompletion(view);
  return false;
}

export function editorText(): string {
  return view.state.doc.toString();
}

/** Marks the open file's executed lines, if it is still the code that ran. `reveals` scrolls to the first in a gap. */
export function markExecuted(lines: Readonly<Record<string, readonly number[]>>, files: Files, reveals: boolean): void {
  const source = editorText();
  const executed = files[openPath] === source ? (lines[openPath] ?? []) : [];
  view.dispatch({ effects: setExecutedLines.of(executed) });
  // The editor must not scroll away from a learner who is typing.
  if (!reveals || view.hasFocus) return;
  const gaps = gapsIn(source);
  const isInGap = (line: number): boolean => gaps.some(({ from, lines }) => line >= from && line < from + lines.length);
  const first = executed.find(isInGap) ?? executed[0];
  if (first !== undefined) revealLine(first);
}

/** Scrolls without moving the cursor or the focus. */
export function revealLine(line: number): void {
  revealed = line;
  scrollToCursor();
}

/** A TODO on `line` is selected, so that typing replaces it. */
export function focusEditor(line?: number): void {
  showPane('code');
  if (line !== undefined) moveToLine(line, { selectsTodo: true });
  view.focus();
}

function moveToLine(number: number, { selectsTodo = false } = {}): void {
  const { from, to, text } = view.state.doc.line(Math.min(number, view.state.doc.lines));
  const head = from + text.search(/\S|$/);
  view.dispatch({ selection: { anchor: selectsTodo && TODO.test(text) ? to : head, head } });
  scrollToCursor();
}

/** In a gap, the range starts at the comment that states its task. If that does not fit, the cursor stays in view. */
function withTask(cursor: number): SelectionRange {
  const { doc } = view.state;
  const { number } = doc.lineAt(cursor);
  const gap = gapsIn(editorText()).find(({ from, lines }) => number >= from && number < from + lines.length);
  const comment = gap === undefined ? -1 : doc.sliceString(0, doc.line(gap.from).from).lastIndexOf('/**');
  return EditorSelection.range(comment === -1 ? cursor : comment, cursor);
}

function scrollToCursor(): void {
  const { doc, selection } = view.state;
  const effects =
    revealed === undefined
      ? EditorView.scrollIntoView(withTask(selection.main.head), { y: 'center' })
      : EditorView.scrollIntoView(doc.line(Math.min(revealed, doc.lines)).from, { y: 'start', yMargin: 45 });
  view.dispatch({ effects });
}

// The inspector that is now in front, if any, sets its own marks afterward.
on('dockChanged', () => view.dispatch({ effects: setExecutedLines.of([]) }));

// A learner who has scrolled has chosen what to look at.
byId('editor').addEventListener('wheel', () => (isUnplaced = false), { passive: true });

// The editor shrinks for the lab, and has no size while another pane is in front.
new ResizeObserver(scrollToCursor).observe(byId('editor'));
