/** Tests the open step whenever typing pauses, and shows the result. */
import { workers } from 'generated:page';
import { button } from '../../canvas/dom.ts';
import { firstFailure, isDone, ranOutOfTime } from '../../../src/runner/tests/outcome.ts';
import type { Lesson, RunnerApi, TestReport } from '../shared/protocol.ts';
import { openAtFailure } from './editor/editor.ts';
import { language } from './editor/language.ts';
import { emit } from './events.ts';
import { offerHints } from './hints.ts';
import { isPageWhole } from './late-parts.ts';
import { showNotice, showProblems, showReport, showStatus } from './panels.ts';
import { currentFiles } from './store.ts';
import { save } from './storage.ts';
import { isPatient, stopSurvey, surveySteps, TEST_TIMEOUT_MS, testResults, testStep, writtenSteps } from './testing.ts';
import { CancelledError, WorkerClient } from './worker-client.ts';
import { unfinishedDependency } from '../../../src/learner/model/standing.ts';
import { followResult } from './guide/guide.ts';
import { currentPhase, noteInVisit } from './guide/visit.ts';
import { awaitedStep } from '../../../src/learner/model/phase.ts';

const TYPING_PAUSE_MS = 350;
const runner = new WorkerClient<RunnerApi>(workers.runner, TEST_TIMEOUT_MS);
let typingTimer: number | undefined;

/** Cancels the running test, whose result would be out of date. */
export function scheduleTests(lesson: Lesson): void {
  cancelTests();
  typingTimer = window.setTimeout(() => void runTests(lesson), TYPING_PAUSE_MS);
}

export function cancelTests(): void {
  stopSurvey();
  clearTimeout(typingTimer);
  runner.cancel();
}

export async function runTests(lesson: Lesson): Promise<void> {
  cancelTests();
  const { signal } = runner;
  showStatus('Testing…', 'dim');
  emit('testsStarted');
  try {
    const files = currentFiles();
    const report = await testStep(lesson, runner);
    signal.throwIfAborted();
    noteInVisit({ outcome: report.outcome, awaited: awaitedStep(lesson, writtenSteps(), report.outcome) });
    showReport(lesson, report);
    if (ranOutOfTime(report.outcome) && !isPatient())
      showNotice(
        'Is your code only slow? ',
        button('Retry with more time', () => retry(lesson)),
      );
    if (report.gapLine !== undefined && firstFailure(report.outcome) !== undefined) openAtFailure(report.gapLine);
    offerHints({ lesson, guess: report, locate: () => runner.call('locate', files, report.outcome) });
    emit('codeSettled', report.outcome);
    const isCurrent = (): boolean => !signal.aborted;
    void followResult(report, (input) => runner.call('inspectTest', files, lesson.number, input), isCurrent);
    await addNotices(lesson, report, isCurrent);
  } catch (error) {
    if (!(error instanceof CancelledError)) throw error;
  }
}

function retry(lesson: Lesson): void {
  save('patient', true);
  void runTests(lesson);
}

/** These checks are slower than the tests, so the result does not wait for them. */
async function addNotices(lesson: Lesson, report: TestReport, isCurrent: () => boolean): Promise<void> {
  void addProblems(lesson, report, isCurrent);
  await surveySteps(lesson);
  if (!isCurrent()) return;
  const unfinished = unfinishedDependency(lesson, writtenSteps(), testResults());
  if (unfinished && !isDone(report.outcome) && currentPhase({ isOpening: false }).kind !== 'waiting') {
    showNotice(`Step ${unfinished.number} has not passed yet. Finish it first, or choose Catch up in the menu.`);
  }
}

async function addProblems(lesson: Lesson, report: TestReport, isCurrent: () => boolean): Promise<void> {
  const { isPasted, isSyntax } = report.outcome.trouble ?? {};
  if (isPasted || (isSyntax && isPageWhole())) return;
  const problems = await language.call('problems', currentFiles(), lesson.path).catch(() => []);
  if (isCurrent()) showProblems(lesson, report, problems);
}
