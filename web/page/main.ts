import { lessons } from 'generated:page';
import { button, el } from '../../src/canvas/draw/controls.ts';
import { isDone } from '../../src/runner/tests/outcome.ts';
import type { TestReport } from '../protocol.ts';
import { catchUp, download, importFile, reset, undo, WORK_REPLACED } from './actions.ts';
import { byId, closeDialog, showPanel } from './dom.ts';
import { editorText, focusEditor, openEditor } from './editor.ts';
import { renderLesson } from './lesson.ts';
import { showNotice, showReport, showStatus } from './panels.ts';
import { setUpSimulation, simulate } from './simulation.ts';
import { hasUnsavedWork, load, save, workOn } from './store.ts';
import { firstTypeError, hasPassed, retestOtherSteps, stepsBefore, testStep } from './testing.ts';

const TYPING_PAUSE_MS = 400;
const links = lessons.map(({ number }) => el('a', { href: `#${number}` }, String(number).padStart(2, '0')));
let lesson = lessons[0]!;
let typingTimer: number | undefined;
let isTesting = false;
let isStale = false;
let latestRun = 0;
/** Cleared whenever the results of the other steps may have changed. */
let retesting: Promise<void> | undefined;

function openStep(): void {
  lesson = lessons[Number(location.hash.slice(1) || load('step', 1)) - 1] ?? lesson;
  history.replaceState(null, '', `#${lesson.number}`);
  save('step', lesson.number);
  document.title = `${lesson.title} · Rumor Has It`;
  byId('lesson').replaceChildren(renderLesson(lesson));
  byId('lesson').scrollTop = 0;
  scrollTo(0, 0);
  byId('filename').textContent = lesson.path;
  byId<HTMLInputElement>('flags').value = String(lesson.number);
  for (const id of ['tests', 'hints', 'compare']) byId(id).replaceChildren();
  closeDialog();
  showPanel('tests');
  showProgress();
  openEditor(lesson, scheduleTests, runTests);
  retesting = undefined;
  void runTests();
}

function showProgress(): void {
  for (const [index, each] of lessons.entries()) {
    const finished = workOn(each).caughtUp ? 'caught-up' : 'done';
    const link = links[index]!;
    link.className = hasPassed(each) ? finished : 'open';
    link.title = `${each.title} (${link.className})`;
    link.setAttribute('aria-current', each === lesson ? 'step' : 'false');
  }
}

function scheduleTests(): void {
  clearTimeout(typingTimer);
  typingTimer = window.setTimeout(runTests, TYPING_PAUSE_MS);
}

/** Edits made during a run cause one more run, and only the last result is shown. */
async function runTests(): Promise<void> {
  clearTimeout(typingTimer);
  showStatus('Testing…', 'dim');
  latestRun++;
  isStale = isTesting;
  if (isTesting) return;
  isTesting = true;
  const report = await testStep(lesson);
  isTesting = false;
  if (isStale) return runTests();

  showReport(lesson, report);
  showProgress();
  void addNotices(report);
  if (!byId('simulation').hidden && (!report.outcome.trouble || report.hasSyntaxError)) await simulate();
}

/** These checks are slower than the tests, so the result does not wait for them. */
async function addNotices({ outcome, hasSyntaxError }: TestReport): Promise<void> {
  const run = latestRun;
  await (retesting ??= retestOtherSteps(lesson));
  showProgress();
  if (run !== latestRun) return;
  const unfinished = stepsBefore(lesson).find((each) => !hasPassed(each));
  if (unfinished && !isDone(outcome)) {
    showNotice(`Step ${unfinished.number} has not passed yet. Finish it first, or use Catch up.`);
  }
  const problem = hasSyntaxError ? undefined : await firstTypeError(lesson);
  if (problem && run === latestRun) {
    showNotice(
      'Type error on ',
      button(`line ${problem.line}`, () => focusEditor(problem.line), 'link'),
      `: ${problem.message}`,
    );
  }
}

/** Picks up changes from a toolbar command or another tab. */
function refresh(): void {
  if (editorText() !== workOn(lesson).source) openEditor(lesson, scheduleTests, runTests);
  retesting = undefined;
  scheduleTests();
}

function setUpToolbar(): void {
  const picker = byId<HTMLInputElement>('file');
  picker.onchange = async () => {
    if (picker.files?.[0]) await importFile(picker.files[0]);
    picker.value = '';
  };
  byId('steps').append(...links);
  byId('skip').onclick = () => focusEditor();
  byId('import').onclick = () => picker.click();
  byId('catch-up').onclick = () => catchUp(lesson);
  byId('reset').onclick = () => reset(lesson);
  byId('undo').onclick = undo;
  byId('download').onclick = download;
  for (const tab of document.querySelectorAll<HTMLElement>('[data-panel]')) {
    tab.onclick = () => (tab.dataset.panel === 'simulation' ? simulate() : showPanel(tab.dataset.panel!));
  }
}

function setUpTheme(): void {
  const { classList } = document.documentElement;
  classList.toggle('dark', load('dark', matchMedia('(prefers-color-scheme: dark)').matches));
  byId('theme').onclick = () => save('dark', classList.toggle('dark'));
}

addEventListener('hashchange', openStep);
addEventListener(WORK_REPLACED, refresh);
addEventListener('storage', ({ key }) => {
  if (lessons.some(({ path }) => key?.endsWith(path))) refresh();
});
addEventListener('beforeunload', (event) => {
  if (hasUnsavedWork()) event.preventDefault();
});
setUpTheme();
setUpToolbar();
setUpSimulation();
openStep();
