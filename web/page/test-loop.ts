/** Tests the open step whenever typing pauses, and shows the result. */
import { workers } from 'generated:page';
import { dependenciesOf } from '../../src/course/content/steps.ts';
import { isDone } from '../../src/runner/tests/outcome.ts';
import type { Files, Lesson, RunnerApi, TestReport } from '../protocol.ts';
import { language } from './editor/language.ts';
import { emit } from './events.ts';
import { offerHints } from './hints.ts';
import { showCloseUp, showNotice, showProblems, showReport, showStatus } from './panels.ts';
import { currentFiles, lessonOf } from './store.ts';
import { hasPassed, retestOtherSteps, TEST_TIMEOUT_MS, testStep } from './testing.ts';
import { CancelledError, WorkerClient } from './worker-client.ts';
import { renderCloseUp } from './close-up.ts';

const TYPING_PAUSE_MS = 350;
const runner = new WorkerClient<RunnerApi>(workers.runner, TEST_TIMEOUT_MS);
let typingTimer: number | undefined;
let latestRun = 0;
let retesting: Promise<void> | undefined;

/** Cancels the running test, whose result would be out of date. */
export function scheduleTests(lesson: Lesson): void {
  cancelTests();
  typingTimer = window.setTimeout(() => void runTests(lesson), TYPING_PAUSE_MS);
}

/** Call this whenever the results of the other steps may have changed. */
export function forgetOtherResults(): void {
  retesting = undefined;
}

function cancelTests(): void {
  clearTimeout(typingTimer);
  runner.cancel();
  latestRun++;
}

export async function runTests(lesson: Lesson): Promise<void> {
  cancelTests();
  const run = latestRun;
  showStatus('Testing…', 'dim');
  emit('testsStarted');
  try {
    const files = currentFiles();
    const report = await testStep(lesson, files, runner);
    if (run !== latestRun) return;
    showReport(lesson, report);
    offerHints({ lesson, guess: report, locate: () => runner.call('locate', files, report.outcome) });
    emit('codeSettled', report.outcome);
    void addCloseUp(lesson, report, files, () => run === latestRun);
    await addNotices(lesson, report, () => run === latestRun);
  } catch (error) {
    if (!(error instanceof CancelledError)) throw error;
  }
}

/** These checks are slower than the tests, so the result does not wait for them. */
async function addNotices(lesson: Lesson, report: TestReport, isCurrent: () => boolean): Promise<void> {
  void addProblems(lesson, report, isCurrent);
  await (retesting ??= retestOtherSteps(lesson));
  if (!isCurrent()) return;
  const unfinished = dependenciesOf(lesson).find((step) => !hasPassed(lessonOf(step)));
  if (unfinished && !isDone(report.outcome)) {
    showNotice(`Step ${unfinished.number} has not passed yet. Finish it first, or use Catch up.`);
  }
}

async function addCloseUp(
  lesson: Lesson,
  { outcome }: TestReport,
  files: Files,
  isCurrent: () => boolean,
): Promise<void> {
  // The failure's text stands without the picture, and "Show events" reports what went wrong.
  const closeUp = await renderCloseUp(lesson, outcome, (input) =>
    runner.call('inspectTest', files, lesson.number, input).catch(() => []),
  );
  if (closeUp && isCurrent()) showCloseUp(closeUp);
}

async function addProblems(lesson: Lesson, report: TestReport, isCurrent: () => boolean): Promise<void> {
  if (report.hasSyntaxError) return;
  const problems = await language.call('problems', currentFiles(), lesson.path).catch(() => []);
  if (isCurrent()) showProblems(lesson, report, problems);
}
