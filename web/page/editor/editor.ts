import { acceptCompletion, closeCompletion, selectedCompletion } from '@codemirror/autocomplete';
import { indentWithTab } from '@codemirror/commands';
import { syntaxHighlighting } from '@codemirror/language';
import { EditorState, Prec } from '@codemirror/state';
import { EditorView, keymap } from '@codemirror/view';
import { classHighlighter } from '@lezer/highlight';
import { basicSetup } from 'codemirror';
import { gapsIn, openGap } from '../../../src/course/content/gaps.ts';
import type { Lesson } from '../../protocol.ts';
import { byId } from '../dom.ts';
import { emit } from '../events.ts';
import { showPane } from '../layout.ts';
import { save, workOn } from '../store.ts';
import { languageSupport } from './language.ts';
import { proseComments } from './comments.ts';

const IS_APPLE = /Mac|iPhone|iPad/.test(navigator.userAgent);
const view = new EditorView({ parent: byId('editor') });
/** Keeps each step's cursor and undo history while another step is open. */
const states = new Map<Lesson, EditorState>();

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
  const extensions = [
    Prec.highest(keymap.of([{ key: 'Enter', run: dismissTypedCompletion }])),
    basicSetup,
    proseComments,
    Prec.high(keymap.of([{ key: 'Tab', run: acceptCompletion }, indentWithTab])),
    languageSupport(lesson.path),
    syntaxHighlighting(classHighlighter),
    EditorView.lineWrapping,
    EditorView.contentAttributes.of({ 'aria-label': lesson.file, 'aria-describedby': 'editor-help', tabindex: '0' }),
    EditorView.updateListener.of(({ docChanged, state }) => {
      states.set(lesson, state);
      if (!docChanged) return;
      save(lesson.path, { ...workOn(lesson), source: state.doc.toString() });
      emit('edited');
    }),
  ];
  const previous = states.get(lesson);
  if (previous?.doc.toString() === source) {
    view.setState(previous);
    scrollToCursor();
  } else {
    view.setState(EditorState.create({ doc: source, extensions }));
    moveToLine(openGap(source) ?? gapsIn(source)[0]?.from ?? 1);
  }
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

/** A TODO on `line` is selected, so that typing replaces it. */
export function focusEditor(line?: number): void {
  showPane('code');
  if (line !== undefined) moveToLine(line, { selectsTodo: true });
  view.focus();
}

function moveToLine(number: number, { selectsTodo = false } = {}): void {
  const { from, to, text } = view.state.doc.line(Math.min(number, view.state.doc.lines));
  const head = from + text.search(/\S|$/);
  const isTodo = /^\s*throw new Error\(.TODO.*\);?\s*$/.test(text);
  view.dispatch({ selection: { anchor: selectsTodo && isTodo ? to : head, head } });
  scrollToCursor();
}

function scrollToCursor(): void {
  view.dispatch({ effects: EditorView.scrollIntoView(view.state.selection.main.head, { y: 'center' }) });
}

// The editor shrinks when a picture is shown, and has no size while another pane is in front.
new ResizeObserver(scrollToCursor).observe(byId('editor'));
