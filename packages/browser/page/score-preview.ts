/** Scores saved work by the grader's rules. */
import { workers } from 'generated:page';
import { dependenciesOf } from '../../../src/course/content/course-steps.ts';
import type { Step } from '../../../src/course/content/step.ts';
import { RUBRICS } from '../../../src/course/declarations/declared-course.ts';
import { isCopyOf } from '../../../src/course/source/starter-origin.ts';
import { isDoneHere, mark, scoreAttempt, type Marked, type TestResult } from '../../grading/scores.ts';
import type { Trouble } from '../../../src/runner/tests/outcome.ts';
import type { Files, Lesson, RunnerApi } from '../shared/protocol.ts';
import { allWork, currentFiles, isCaughtUp, isStarter, lessonAt, lessonOf, startersOf, workOn } from './store.ts';
import { TEST_TIMEOUT_MS } from './testing.ts';
import { WorkerClient } from './worker-client.ts';

const runner = new WorkerClient<RunnerApi>(workers.runner, TEST_TIMEOUT_MS);

export interface Score {
  /** Undefined if only the grader can tell. */
  readonly points: number | undefined;
  readonly run?: Marked;
  /** The code is a released solution, but no catch-up put it there. */
  readonly isSolution?: boolean;
  /** An unfinished earlier step that no released solution can replace. */
  readonly waitsFor?: Step;
}

/** @param earlier the scores of the steps before `lesson`, by number */
export async function scoreOf(lesson: Lesson, earlier: ReadonlyMap<number, Score>): Promise<Score> {
  const { source, attempt } = workOn(lesson);
  const caughtUp = isCaughtUp(lesson);
  const graded = caughtUp ? attempt : source;
  if (graded === undefined || isStarter(lesson, graded)) return { points: 0 };
  if (isCopyOf(graded, lesson.references)) return { points: undefined, isSolution: true };
  const run = await bestRun(lesson, caughtUp ? filesBeforeCatchUp() : currentFiles(), runAsGraded);
  const waitsFor = dependenciesOf(lesson).find((step) => {
    const other = earlier.get(step.number)?.run;
    return lessonOf(step).solution === undefined && (other === undefined || !isDoneHere(other));
  });
  if (waitsFor !== undefined && !isDoneHere(run)) return { points: undefined, run, waitsFor };
  const isKnown = lesson.folder in RUBRICS && (run.trouble === undefined || run.gaps !== undefined);
  return { points: isKnown ? run.points : undefined, run };
}

/** The better of two runs: on the learner's earlier steps, and on their released solutions. */
export async function bestRun(lesson: Lesson, files: Files, run = runAsWritten): Promise<Marked> {
  const own = await run(lesson, files);
  const solutions = dependenciesOf(lesson)
    .map(lessonOf)
    .flatMap(({ path, solution }) => (solution === undefined ? [] : [[path, solution] as const]));
  if (isDoneHere(own) || solutions.length === 0) return own;
  const reference = await run(lesson, { ...files, ...Object.fromEntries(solutions) });
  return reference.points >= own.points ? reference : own;
}

function runAsGraded(lesson: Lesson, files: Files): Promise<Marked> {
  const rubric = RUBRICS[lesson.folder] ?? { scored: [] };
  const attempt = {
    step: lesson,
    source: files[lesson.path]!,
    solutions: lesson.references,
    starters: startersOf(lesson),
    rubric,
  };
  return scoreAttempt(attempt, (source, only) => runAsWritten(lesson, { ...files, [lesson.path]: source }, only));
}

async function runAsWritten({ number, folder }: Lesson, files: Files, only?: readonly string[]): Promise<Marked> {
  const rubric = RUBRICS[folder] ?? { scored: [] };
  try {
    const outcome = await runner.call('testAsWritten', files, number, {
      untilFailure: only !== undefined,
      titles: only,
    });
    const tests = outcome.tests.map((test) => ({ ...test, ...asGraded(test) }));
    return mark({ tests, trouble: outcome.trouble && { ...outcome.trouble, ...asGraded(outcome.trouble) } }, rubric);
  } catch (error) {
    return mark({ tests: [], trouble: { message: (error as Error).message } }, rubric);
  }
}

function asGraded({ failure, place }: Partial<Trouble>): { failure: TestResult['failure']; place: string | undefined } {
  return {
    failure: failure?.kind === 'todo' ? failure : undefined,
    place: place && `${place.file.replace('steps/', '')}:${place.line}`,
  };
}

function filesBeforeCatchUp(): Files {
  const files = { ...currentFiles() };
  for (const [path, { attempt }] of Object.entries(allWork())) {
    const lesson = lessonAt(path);
    if (lesson && isCaughtUp(lesson) && attempt !== undefined && !isStarter(lesson, attempt)) files[path] = attempt;
  }
  return files;
}
