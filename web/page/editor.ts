import { acceptCompletion, type CompletionContext, type CompletionResult } from '@codemirror/autocomplete';
import { indentWithTab } from '@codemirror/commands';
import { typescriptLanguage } from '@codemirror/lang-javascript';
import { syntaxHighlighting } from '@codemirror/language';
import { linter, type Diagnostic } from '@codemirror/lint';
import { EditorState, Prec } from '@codemirror/state';
import { EditorView, keymap } from '@codemirror/view';
import { classHighlighter } from '@lezer/highlight';
import { basicSetup } from 'codemirror';
import { workers } from 'generated:page';
import { gapsIn, openGap } from '../../src/course/content/gaps.ts';
import type { LanguageApi, Lesson } from '../protocol.ts';
import { byId } from './dom.ts';
import { currentFiles, save, workOn } from './store.ts';
import { WorkerClient } from './worker-client.ts';

export const language = new WorkerClient<LanguageApi>(workers.language, 60_000);
const view = new EditorView({ parent: byId('editor') });
/** Keeps each step's undo history while another step is open. */
const editedStates = new Map<Lesson, EditorState>();

/** Opens a step at its current gap. Every change is saved immediately. */
export function openEditor(lesson: Lesson, onEdit: () => void, onRun: () => void): void {
  const { source } = workOn(lesson);
  const run = (): boolean => {
    onRun();
    return true;
  };
  const extensions = [
    basicSetup,
    Prec.high(
      keymap.of([
        { key: 'Mod-s', run },
        { key: 'Mod-Enter', run },
        { key: 'Tab', run: acceptCompletion },
        indentWithTab,
      ]),
    ),
    typescriptLanguage,
    typescriptLanguage.data.of({ autocomplete: (context: CompletionContext) => complete(lesson, context) }),
    syntaxHighlighting(classHighlighter),
    linter(() => diagnose(lesson)),
    EditorView.lineWrapping,
    EditorView.contentAttributes.of({ 'aria-label': lesson.file, 'aria-describedby': 'editor-help', tabindex: '0' }),
    EditorView.updateListener.of(({ docChanged, state }) => {
      if (!docChanged) return;
      save(lesson.path, { ...workOn(lesson), source: state.doc.toString() });
      editedStates.set(lesson, state);
      onEdit();
    }),
  ];
  const edited = editedStates.get(lesson);
  view.setState(edited?.doc.toString() === source ? edited : EditorState.create({ doc: source, extensions }));
  moveToLine(openGap(source) ?? gapsIn(source)[0]?.from ?? 1);
}

export function editorText(): string {
  return view.state.doc.toString();
}

export function focusEditor(line?: number): void {
  if (line !== undefined) moveToLine(line);
  view.focus();
}

function moveToLine(number: number): void {
  const { from, text } = view.state.doc.line(Math.min(number, view.state.doc.lines));
  const anchor = from + text.search(/\S|$/);
  // Scroll only the editor: on a phone, scrolling the page would skip the lesson.
  const isVisible = view.dom.getBoundingClientRect().top < innerHeight;
  view.dispatch({
    selection: { anchor },
    effects: isVisible ? EditorView.scrollIntoView(anchor, { y: 'center' }) : [],
  });
}

async function diagnose({ path }: Lesson): Promise<Diagnostic[]> {
  const problems = await language.call('problems', currentFiles(), path);
  return problems.map((problem) => ({ ...problem, severity: 'error' }));
}

async function complete({ path }: Lesson, context: CompletionContext): Promise<CompletionResult | null> {
  if (!context.explicit && !context.matchBefore(/[\w$.]/)) return null;
  const options = await language.call('completions', currentFiles(), path, context.pos);
  return { from: context.matchBefore(/[\w$]*/)!.from, options, validFor: /^[\w$]*$/ };
}
