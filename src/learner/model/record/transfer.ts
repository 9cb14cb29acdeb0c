/** Chooses the current code when another copy's record arrives. The other parts of a record merge without a choice. */
import { ALL_STEPS, dependenciesOf } from '../../../course/content/course-steps.ts';
import type { Step } from '../../../course/content/step.ts';
import { continuesSolution } from '../../../course/source/resembles-attempt.ts';
import { isDone, type StepOutcome } from '../../../runner/tests/outcome.ts';
import type { Written } from '../standing.ts';
import { isSameWork, isStillCaughtUp, pathOf, type Code, type LearnerRecord, type Work } from './record.ts';
import { passingVersions } from './step-activity.ts';

/** What an edition knows about the steps, and how it tests one. */
export interface Course {
  classify(step: Step, source: string): Written['file'];
  /** Every known version of the solution, the current one first. Empty if it is withheld. */
  solutionsOf(step: Step): readonly string[];
  test(step: Step, code: Code): Promise<StepOutcome>;
}

/** A loose file has lost its origin. */
export type IncomingCode = Readonly<Record<string, Pick<Work, 'source'> & Partial<Work>>>;

export interface TransferPlan {
  /** Replaces the code here, which is backed up. */
  readonly taken: Code;
  /** Becomes a backup, and is offered to the learner. */
  readonly declined: Code;
}

/** Runs no tests: it takes only what cannot displace any work, and declines every other difference. */
export function sortIncoming(here: Code, incoming: IncomingCode, course: Course): TransferPlan {
  const taken: Record<string, Work> = {};
  const declined: Record<string, Work> = {};
  for (const [path, file] of Object.entries(incoming)) {
    const step = ALL_STEPS.find((each) => pathOf(each) === path);
    const own = here[path];
    if (step === undefined) {
      if (own?.source !== file.source) (own === undefined ? taken : declined)[path] = { caughtUp: false, ...file };
      continue;
    }
    if (!isBegun(step, file, course)) continue;
    const work = withOrigin(step, file, own, course);
    if (own === undefined || !isBegun(step, own, course)) {
      taken[path] = work;
    } else if (own.source !== work.source) {
      declined[path] = work;
    } else if (continuesSolution(step.number, work.source, course.solutionsOf(step))) {
      // A solution is nobody's own work, and a recorded catch-up may bring an attempt that earns points.
      if (work.caughtUp && isCaughtUp(step, work, course) && !isSameWork(own, work))
        (own.caughtUp ? declined : taken)[path] = work;
    } else if (!isSameWork(own, work) && (isCaughtUp(step, own, course) || isCaughtUp(step, work, course))) {
      declined[path] = work;
    }
  }
  return { taken, declined };
}

/** A loose file that continues the solution counts as an edit of the step that was caught up here. */
function withOrigin(step: Step, file: IncomingCode[string], own: Work | undefined, course: Course): Work {
  const isEdit =
    file.caughtUp === undefined &&
    own?.caughtUp === true &&
    continuesSolution(step.number, file.source, course.solutionsOf(step));
  return isEdit ? { ...own, source: file.source } : { caughtUp: false, ...file };
}

/** Takes the incoming code where the step here is untouched or clearly behind. */
export async function planTransfer(
  here: Omit<LearnerRecord, 'backups'>,
  incoming: IncomingCode,
  course: Course,
): Promise<TransferPlan> {
  const sorted = sortIncoming(here.code, incoming, course);
  const [taken, declined] = [{ ...sorted.taken }, { ...sorted.declined }];
  function take(path: string): void {
    taken[path] = declined[path]!;
    delete declined[path];
  }
  const begun = ALL_STEPS.filter((step) => isBegun(step, here.code[pathOf(step)], course));
  for (const step of begun) {
    const work = declined[pathOf(step)];
    if (work === undefined) continue;
    const code = { ...here.code, ...taken };
    const hasPassed = passingVersions(here.activity, step).length > 0;
    const order = await compare({ step, code, course, hasPassed }, work);
    const changed = { ...code, [pathOf(step)]: work };
    const later = ALL_STEPS.filter((each) => dependenciesOf(each).includes(step));
    // A later step may import something that only one of the two versions exports.
    const arriving = later.filter((each) => pathOf(each) in taken);
    const isWanted =
      order === 'behind' || (order === 'level' && (await passesOnlyWith(changed, code, arriving, course)));
    const staying = later.filter((each) => begun.includes(each));
    if (isWanted && !(await passesOnlyWith(code, changed, staying, course))) take(pathOf(step));
  }
  // A step that stays may depend on the helper as it is here.
  if (begun.every((step) => pathOf(step) in taken)) for (const path of Object.keys(declined)) take(path);
  return { taken, declined };
}

function isBegun(step: Step, work: Pick<Work, 'source'> | undefined, course: Course): boolean {
  return work !== undefined && work.source.trim() !== '' && course.classify(step, work.source) !== 'starter';
}

/** A pasted solution is no more the learner's work than a recorded catch-up. */
function isCaughtUp(step: Step, work: Work, course: Course): boolean {
  return course.classify(step, work.source) === 'reference' || isStillCaughtUp(step, work, course.solutionsOf(step));
}

interface Comparison {
  readonly step: Step;
  readonly code: Code;
  readonly course: Course;
  /** The learner's own code has passed this step before. */
  readonly hasPassed: boolean;
}

/** Where the code here stands. What counts is what the learner wrote, which for a caught-up step is their attempt. */
async function compare(comparison: Comparison, theirs: Work): Promise<'behind' | 'level' | 'unclear'> {
  const { step, code, course, hasPassed } = comparison;
  const ours = code[pathOf(step)]!;
  const isOursCaughtUp = isCaughtUp(step, ours, course);
  const isTheirsCaughtUp = isCaughtUp(step, theirs, course);
  const ourCode = isOursCaughtUp ? ours.attempt : ours.source;
  const theirCode = isTheirsCaughtUp ? theirs.attempt : theirs.source;
  if (theirCode === undefined) return 'unclear';
  const there = await resultOf(theirCode, comparison);
  // Later steps may rely on a caught-up step, so only passing code replaces its solution.
  if (isOursCaughtUp && !isTheirsCaughtUp) return there.isDone ? 'behind' : 'unclear';
  const here = await resultOf(ourCode, comparison);
  if (!isOursCaughtUp) {
    // A passing step never gives way to a catch-up, and a broken one that has passed is probably an experiment.
    if (here.isDone ? isTheirsCaughtUp : hasPassed) return 'unclear';
    if (ourCode === theirCode) return 'behind';
  }
  if (there.isDone && !here.isDone) return 'behind';
  if (!here.hasRun || [...here.passed].some((title) => !there.passed.has(title))) return 'unclear';
  if (here.passed.size < there.passed.size) return 'behind';
  return here.isDone && !isOursCaughtUp ? 'level' : 'unclear';
}

interface Result {
  readonly isDone: boolean;
  /** False if the tests say nothing about the code, as after a syntax error. */
  readonly hasRun: boolean;
  /** The titles of the tests that pass. */
  readonly passed: ReadonlySet<string>;
}

/** An earlier step may be unfinished or broken, so the code is also tested on the reference solutions. */
async function resultOf(source: string | undefined, { step, code, course }: Comparison): Promise<Result> {
  if (source === undefined || course.classify(step, source) === 'starter') {
    return { isDone: false, hasRun: true, passed: new Set() };
  }
  const candidate = { [pathOf(step)]: { source, caughtUp: false } };
  const own = summarize(await course.test(step, { ...code, ...candidate }));
  const solutions = dependenciesOf(step).flatMap((earlier) => {
    const [solution] = course.solutionsOf(earlier);
    return solution === undefined ? [] : [[pathOf(earlier), { source: solution, caughtUp: true }] as const];
  });
  if (own.isDone || solutions.length === 0) return own;
  const other = summarize(await course.test(step, { ...code, ...Object.fromEntries(solutions), ...candidate }));
  return other.isDone || other.passed.size > own.passed.size ? other : own;
}

function summarize(outcome: StepOutcome): Result {
  const passed = new Set(outcome.tests.filter((test) => test.passed).map(({ title }) => title));
  return { isDone: isDone(outcome), hasRun: outcome.trouble === undefined, passed };
}

/** Whether one of the steps passes with `code`, but not with `other`. */
async function passesOnlyWith(code: Code, other: Code, steps: readonly Step[], course: Course): Promise<boolean> {
  for (const step of steps) {
    if (!isDone(await course.test(step, other)) && isDone(await course.test(step, code))) return true;
  }
  return false;
}
