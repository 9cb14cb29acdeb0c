import { lessons, workers } from 'generated:page';
import { isDone } from '../../src/runner/tests/outcome.ts';
import { line } from '../../src/terminal/line.ts';
import type { Files, Lesson, RunnerApi, TestReport } from '../protocol.ts';
import { emit } from './events.ts';
import { currentFiles, isWork, load, save, workOn, type Work } from './store.ts';
import { CancelledError, WorkerClient } from './worker-client.ts';
import { syntaxErrorIn } from './syntax-error.ts';

export const TEST_TIMEOUT_MS = 10_000;
/** For steps other than the open one, whose tests must not wait behind them. */
const background = new WorkerClient<RunnerApi>(workers.runner, TEST_TIMEOUT_MS);

/** Tests a step and records whether it passed. A worker that had to be stopped also produces a report. */
export async function testStep(lesson: Lesson, files = currentFiles(), runner = background): Promise<TestReport> {
  const work = workOn(lesson);
  let report: TestReport;
  try {
    report = await runner.call('test', files, lesson.number);
    if (report.hasSyntaxError) report = await locateSyntaxError(report, files);
  } catch (error) {
    if (error instanceof CancelledError) throw error;
    const { message } = error as Error;
    const outcome = { step: lesson.number, tests: [], printed: '', trouble: { message } };
    report = { outcome, lines: [line(message, 'bad')], hints: [], gap: undefined, replays: {}, hasSyntaxError: false };
  }
  save(`passed:${lesson.number}`, isDone(report.outcome) ? files[lesson.path] : '');
  if (isDone(report.outcome) && work.source === files[lesson.path]) save(`last-pass:${lesson.number}`, work);
  emit('resultsChanged', lesson, report.outcome, report.gap);
  return report;
}

/** Lessons ask learners to break working code, so the last version that passed is kept. */
export function lastPassing(lesson: Lesson): Work {
  return load<Work>(`last-pass:${lesson.number}`, workOn(lesson), isWork);
}

/** An import, or a fix in an earlier step, can make a step pass without an edit of its own. */
export async function retestOtherSteps(current: Lesson): Promise<void> {
  for (const lesson of lessons) {
    if (lesson !== current && !hasPassed(lesson) && workOn(lesson).source !== lesson.starter) await testStep(lesson);
  }
}

export function hasPassed(lesson: Lesson): boolean {
  const { source } = workOn(lesson);
  return source === lesson.solution || (source !== '' && source === load<string>(`passed:${lesson.number}`, ''));
}

export function standingOf(lesson: Lesson): 'done' | 'caught-up' | 'open' {
  if (!hasPassed(lesson)) return 'open';
  return workOn(lesson).caughtUp ? 'caught-up' : 'done';
}

async function locateSyntaxError(report: TestReport, files: Files): Promise<TestReport> {
  const { file } = report.outcome.trouble!.place!;
  const problem = await syntaxErrorIn(files, file);
  if (!problem) return report;
  const lines = [line(`Syntax error: ${problem.message}`, 'bad'), line(`${file}:${problem.line}`, 'place')];
  return { ...report, lines };
}
