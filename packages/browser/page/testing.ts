/** Tests steps, and keeps the results from which the shared model tells their standings. */
import { lessons, workers } from 'generated:page';
import { indexOfStep } from '../../../src/course/content/course-steps.ts';
import type { Step } from '../../../src/course/content/step.ts';
import {
  classifyFile,
  isFinished,
  lastKnownStanding,
  standingOf,
  type Results,
  type Standing,
  Tested,
  type Written,
} from '../../../src/learner/model/standing.ts';
import { isDone } from '../../../src/runner/tests/outcome.ts';
import { line } from '../../../src/platform/text/line.ts';
import { fnvHash } from '../../../src/platform/text/fnv-hash.ts';
import type { Files, Lesson, RunnerApi, TestReport } from '../shared/protocol.ts';
import { emit } from './events.ts';
import { load, save } from './storage.ts';
import { allWork, copyId, courseLessons, currentFiles, isCaughtUp, lessonAt, sourcesOf, startersOf } from './store.ts';
import { codeIdOf } from '../../../src/learner/model/record/code-id.ts';
import type { Work } from '../../../src/learner/model/record/record.ts';
import { notePasses, passingVersions } from '../../../src/learner/model/record/step-activity.ts';
import { activityStore, addActivity } from '../shared/record-storage.ts';
import { CancelledError, TimeoutError, WorkerClient } from './worker-client.ts';
import { syntaxErrorIn } from './syntax-error.ts';

export const TEST_TIMEOUT_MS = 10_000;
/** For steps other than the open one, whose tests must not wait behind them. */
const background = new WorkerClient<RunnerApi>(workers.runner, TEST_TIMEOUT_MS);
let described: { readonly key: string; readonly steps: readonly Written[] } | undefined;
let latestSurvey = 0;

/** Whether the learner has asked for more time for their code. */
export function isPatient(): boolean {
  return load('patient', false);
}

/** Tests a step and records whether it passed. */
export async function testStep(lesson: Lesson, runner = background): Promise<TestReport> {
  const { fingerprint } = writtenSteps()[indexOfStep(lesson.number)]!;
  const report = await tryStep(lesson, currentFiles(), runner);
  const passed = isDone(report.outcome);
  // A slow result must not replace one about newer code.
  if (fingerprint !== writtenSteps()[indexOfStep(lesson.number)]!.fingerprint) return report;
  save(`tested:${lesson.number}`, { of: fingerprint, passed } satisfies Tested);
  addActivity(notePasses(activityStore.read(), copyId(), writtenSteps(), testResults()));
  emit('resultsChanged', lesson, report.outcome, report.gap);
  return report;
}

/** Records nothing. A worker that had to be stopped also produces a report. */
export async function tryStep({ number }: Step, files: Files, runner = background): Promise<TestReport> {
  try {
    const report = await runner.call('test', files, number, false, isPatient());
    return report.outcome.trouble?.isSyntax ? await locateSyntaxError(report, files) : report;
  } catch (error) {
    if (error instanceof CancelledError) throw error;
    const { message } = error as Error;
    const outcome = {
      step: number,
      tests: [],
      printed: '',
      trouble: { message, ...(error instanceof TimeoutError && { stopped: true as const }) },
    };
    const text = { warnings: [], details: [line(message, 'bad')], counts: [] };
    return { outcome, text, hints: [], gap: undefined, replays: {} };
  }
}

/** The learner's own versions that last passed, here or in a copy that was imported. The latest comes first. */
export function passingWork(lesson: Lesson): Work[] {
  return passingVersions(activityStore.read(), lesson).map(({ source }) => ({ source, caughtUp: false }));
}

/** Tests the steps whose results are out of date, until `stopSurvey` or the next survey. */
export async function surveySteps(except?: Lesson): Promise<void> {
  const survey = ++latestSurvey;
  for (const lesson of courseLessons) {
    if (survey !== latestSurvey) return;
    const standing = standingOf(writtenSteps()[indexOfStep(lesson.number)]!, storedResult(lesson));
    if (lesson !== except && standing === 'unknown') await testStep(lesson);
  }
}

export function stopSurvey(): void {
  latestSurvey++;
}

export function standingOfStep({ number }: Step): Standing {
  return standingOf(writtenSteps()[indexOfStep(number)]!, testResults()[number]);
}

export function shownStanding(step: Step): Standing {
  return lastKnownStanding(writtenSteps()[indexOfStep(step.number)]!, testResults()[step.number]);
}

export function hasPassed(step: Step): boolean {
  return isFinished(standingOfStep(step));
}

/** Describes the saved files, as `lookAt` does in the terminal. */
export function writtenSteps(): readonly Written[] {
  const code = allWork();
  const files = sourcesOf(code);
  const key = JSON.stringify(code);
  if (described?.key === key) return described.steps;
  let chain = fnvHash(JSON.stringify(Object.entries(files).filter(([path]) => lessonAt(path) === undefined)));
  let allReference = true;
  const steps = lessons.map((lesson) => {
    const source = files[lesson.path]!.replaceAll('\r\n', '\n');
    chain = fnvHash(chain + source);
    allReference &&= lesson.references.includes(source);
    const file = classifyFile(source, lesson.references, startersOf(lesson, source));
    const codeId = (): string => codeIdOf(lesson, files);
    const fingerprint = `${chain} ${lesson.testsChecksum}`;
    return { fingerprint, file, allReference, isCaughtUp: isCaughtUp(lesson), source, codeId };
  });
  described = { key, steps };
  return steps;
}

export function testResults(): Results {
  return Object.fromEntries(lessons.map((lesson) => [lesson.number, storedResult(lesson)]));
}

function storedResult({ number }: Lesson): Tested | undefined {
  return load<Tested | undefined>(`tested:${number}`, undefined, Tested);
}

async function locateSyntaxError(report: TestReport, files: Files): Promise<TestReport> {
  const { file } = report.outcome.trouble!.place!;
  const problem = await syntaxErrorIn(files, file);
  if (!problem) return report;
  const details = [line(`Syntax error: ${problem.message}`, 'bad'), line(`${file}:${problem.line}`, 'place')];
  return { ...report, text: { warnings: [], details, counts: [] } };
}
