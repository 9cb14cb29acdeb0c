/** Says where the learner is in a step, what to show there, and what comes next. Both editions present it. */
import { applicationIn, APPLICATIONS, COUNTER, type Application } from '../../course/content/applications.ts';
import type { Experiment } from '../../course/content/experiments.ts';
import { ALL_STEPS, dependenciesOf, kindOf, nextStep, WHOLE_NODE, type Step } from '../../course/content/steps.ts';
import type { OpenGap } from '../../course/source/partial-step.ts';
import { hasEvents, replayOfFailure } from '../../runner/tests/failed-input.ts';
import { firstFailure, isDone, type StepOutcome, type TestOutcome } from '../../runner/tests/outcome.ts';
import type { Written } from './standing.ts';

/** What has happened since the learner opened the step. */
export interface Visit {
  /** See `awaitedStep`. */
  readonly awaited?: Step | undefined;
  /** The step's file is still the starter, and the learner has not moved past its introduction. */
  readonly isOpening?: boolean;
  /** The latest complete test result. */
  readonly outcome?: StepOutcome | undefined;
  /** The first failure of newer code, whose other tests are still running. */
  readonly early?: TestOutcome | undefined;
  /** The step's experiments, and the titles of those that the learner has ever finished. */
  readonly experiments?: readonly Experiment[] | undefined;
  readonly finishedExperiments?: readonly string[] | undefined;
  /** The learner has yet to reach the takeaway of this step, or of its current milestone. */
  readonly isFirstRun?: boolean | undefined;
  /** In step 09, the learner has moved on from the milestone to the later levels. */
  readonly isPastMilestone?: boolean | undefined;
  /** In step 10, the unwritten application that the learner has moved on to. */
  readonly introduced?: Application | undefined;
  /** In step 10, the application that was edited last. */
  readonly edited?: Application | undefined;
  /** The experiment that the learner has open. */
  readonly experiment?: Experiment | undefined;
}

/** What follows a pass: the run, the takeaway, any untried experiment, and then the next step. */
export interface NextActions {
  /** Until the first run is over, nothing else is offered. */
  readonly isWatching: boolean;
  readonly untried: Experiment | undefined;
  /** Undefined after the last required step. */
  readonly nextStep: Step | undefined;
  /** In step 10, the first application that is still unwritten. */
  readonly nextApplication?: Application;
  /** In step 09, the first level that still fails. */
  readonly nextLevel?: number;
}

export type Phase =
  /** Shows the step's problem. */
  | { readonly kind: 'opening' }
  /** An earlier step is not written, which is no failure. Offers to watch this step, or to catch up. */
  | { readonly kind: 'waiting'; readonly awaited: Step }
  /** There is no result yet. */
  | { readonly kind: 'testing' }
  /** Everything that is written passes. Shows the task and the example of the next gap. */
  | { readonly kind: 'writing'; readonly gap: OpenGap | undefined }
  /** The tests could not run to their end, as with half-typed code. `test` is one that failed before that. */
  | { readonly kind: 'broken'; readonly test: TestOutcome | undefined }
  /** Shows the failure, with the picture that explains it best. */
  | { readonly kind: 'failing'; readonly test: TestOutcome; readonly evidence: Evidence | undefined }
  /** Step 09's first levels or one of step 10's applications pass, and the learner has not moved on. Shows that run. */
  | ({ readonly kind: 'milestone'; readonly application?: Application } & NextActions)
  /** Shows the standard run. */
  | ({ readonly kind: 'passed' } & NextActions)
  | ({ readonly kind: 'experiment'; readonly experiment: Experiment } & NextActions);

/** A failure in a simulation sums up the whole run, unless the code threw in one event. */
export type Evidence = 'event' | 'run';

export function phaseOf(visit: Visit): Phase {
  const { awaited, isOpening, outcome, early, experiment } = visit;
  if (isOpening === true) return { kind: 'opening' };
  if (awaited !== undefined) return { kind: 'waiting', awaited };
  if (early !== undefined) return levelMilestone(early, visit) ?? failing(early);
  if (outcome === undefined) return { kind: 'testing' };
  const test = firstFailure(outcome);
  if (outcome.trouble !== undefined) return { kind: 'broken', test };
  if (test !== undefined) {
    const isComplete = outcome.tests.every(({ skipped }) => skipped !== true);
    return (isComplete ? levelMilestone(test, visit) : undefined) ?? failing(test);
  }
  if (!isDone(outcome)) return applicationMilestone(outcome, visit) ?? { kind: 'writing', gap: outcome.gaps?.open[0] };
  const nextActions = {
    isWatching: visit.isFirstRun === true,
    untried: untriedIn(visit),
    nextStep: nextStep(ALL_STEPS[outcome.step - 1]!),
  };
  return experiment === undefined
    ? { kind: 'passed', ...nextActions }
    : { kind: 'experiment', experiment, ...nextActions };
}

function untriedIn({ experiments = [], finishedExperiments = [] }: Visit): Experiment | undefined {
  return experiments.find(({ title }) => !finishedExperiments.includes(title));
}

/** The levels run in order, so all those before the first failure have passed. */
function levelMilestone(failure: TestOutcome, { isPastMilestone, isFirstRun }: Visit): Phase | undefined {
  const nextLevel = levelOf(failure);
  if (isPastMilestone === true || nextLevel === undefined || nextLevel <= WHOLE_NODE.levels) return undefined;
  return { kind: 'milestone', isWatching: isFirstRun === true, untried: undefined, nextStep: undefined, nextLevel };
}

/** The level of step 09 that a test declares. */
function levelOf({ exercises }: TestOutcome): number | undefined {
  const level = /^Level (\d+)$/.exec(exercises?.[0] ?? '')?.[1];
  return level === undefined ? undefined : Number(level);
}

function applicationMilestone({ step, gaps, tests }: StepOutcome, visit: Visit): Phase | undefined {
  if (!kindOf(ALL_STEPS[step - 1]!).hasApplications || gaps === undefined) return undefined;
  // A provisional outcome has only the test that reached a TODO, and proves nothing yet.
  if (!tests.some(({ passed }) => passed)) return undefined;
  const { introduced, edited, experiment } = visit;
  const open = gaps.open.map(({ name }) => applicationIn(name));
  const [nextApplication] = open;
  const application = [...APPLICATIONS, introduced, edited].findLast((each) => each && !open.includes(each));
  if (application === undefined || nextApplication === undefined || nextApplication === introduced) return undefined;
  const untried = application === COUNTER ? untriedIn(visit) : undefined;
  const nextActions = { isWatching: visit.isFirstRun === true, untried, nextStep: undefined, nextApplication };
  return experiment === undefined
    ? { kind: 'milestone', application, ...nextActions }
    : { kind: 'experiment', experiment, ...nextActions };
}

/** What follows a milestone within its step, such as `the cart` or `level 4`. */
export function nextPartOf({ nextApplication, nextLevel }: NextActions): string | undefined {
  if (nextApplication !== undefined) return `the ${nextApplication.name}`;
  return nextLevel === undefined ? undefined : `level ${nextLevel}`;
}

/** The words that introduce an experiment's title. */
export function announce(experiment: Experiment): string {
  return 'goals' in experiment ? 'Now make a design decision' : 'Now break it';
}

/** The application of step 10 that a phase is about, if it singles one out. */
export function applicationOf(phase: Phase): Application | undefined {
  if (phase.kind === 'milestone') return phase.application;
  if (phase.kind === 'writing') return applicationIn(phase.gap?.name);
  return 'test' in phase ? applicationIn(phase.test?.exercises?.[0]) : undefined;
}

function failing(test: TestOutcome): Phase {
  if (!hasEvents(test)) return { kind: 'failing', test, evidence: undefined };
  return { kind: 'failing', test, evidence: replayOfFailure(test) === test.input?.replay ? 'event' : 'run' };
}

/** The unwritten earlier step that holds up this one. Once the learner edits this one, its own failures come first. */
export function awaitedStep(step: Step, files: readonly Written[], outcome?: StepOutcome): Step | undefined {
  const isEmpty = ({ number }: Step): boolean => files[number - 1]?.file === 'starter';
  const earlier = dependenciesOf(step);
  const failure = outcome && firstFailure(outcome)?.failure;
  const withOpenGap = earlier.find(({ number }) => failure?.kind === 'todo' && failure.step === number);
  if (withOpenGap === undefined && !isEmpty(step)) return undefined;
  return earlier.find((each) => isEmpty(each) || each === withOpenGap);
}
