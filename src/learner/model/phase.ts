/** Says where the learner is in a step, and what to show there. Both editions present it. */
import { applicationIn, APPLICATIONS, type Application } from '../../course/content/applications.ts';
import { dependenciesOf, indexOfStep, stepAt, WHOLE_NODE } from '../../course/content/course-steps.ts';
import { kindOf, type Step } from '../../course/content/step.ts';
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
  readonly flow?: MilestoneState;
  /** In step 10, the application that was edited last. */
  readonly edited?: Application | undefined;
}

export interface MilestoneState {
  /** The learner has moved on from a milestone: to step 09's later levels, or to an application of step 10. */
  readonly isPastMilestone?: boolean | undefined;
  /** That application. */
  readonly introduced?: Application | undefined;
}

/** What follows either kind is in `flow.ts`. */
export type Pass =
  | { readonly kind: 'passed' }
  /** Step 09's first levels or one of step 10's applications pass, and the learner has not moved on. */
  | {
      readonly kind: 'milestone';
      readonly application?: Application;
      /** The first that is still unwritten. */
      readonly nextApplication?: Application;
      /** The first that still fails. */
      readonly nextLevel?: number;
    };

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
  | Pass;

/** A failure in a simulation sums up the whole run, unless the code threw in one event. */
export type Evidence = 'event' | 'run';

export function phaseOf(visit: Visit): Phase {
  const { awaited, isOpening, outcome, early } = visit;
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
  return { kind: 'passed' };
}

export function isPass(phase: Phase): phase is Pass {
  return phase.kind === 'passed' || phase.kind === 'milestone';
}

/** The levels run in order, so all those before the first failure have passed. */
function levelMilestone(failure: TestOutcome, { flow }: Visit): Phase | undefined {
  const nextLevel = levelOf(failure);
  if (flow?.isPastMilestone === true || nextLevel === undefined || nextLevel <= WHOLE_NODE.levels) return undefined;
  return { kind: 'milestone', nextLevel };
}

/** The level of step 09 that a test declares. */
function levelOf({ exercises }: TestOutcome): number | undefined {
  const level = /^Level (\d+)$/.exec(exercises?.[0] ?? '')?.[1];
  return level === undefined ? undefined : Number(level);
}

function applicationMilestone({ step, gaps, tests }: StepOutcome, visit: Visit): Phase | undefined {
  if (!kindOf(stepAt(step)).hasApplications || gaps === undefined) return undefined;
  // A provisional outcome has only the test that reached a TODO, and proves nothing yet.
  if (!tests.some(({ passed }) => passed)) return undefined;
  const introduced = visit.flow?.introduced;
  const open = gaps.open.map(({ name }) => applicationIn(name));
  const [nextApplication] = open;
  const application = [...APPLICATIONS, introduced, visit.edited].findLast((each) => each && !open.includes(each));
  if (application === undefined || nextApplication === undefined || nextApplication === introduced) return undefined;
  return { kind: 'milestone', application, nextApplication };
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
  const isEmpty = ({ number }: Step): boolean => files[indexOfStep(number)]?.file === 'starter';
  const earlier = dependenciesOf(step);
  const failure = outcome && firstFailure(outcome)?.failure;
  const withOpenGap = earlier.find(({ number }) => failure?.kind === 'todo' && failure.step === number);
  if (withOpenGap === undefined && !isEmpty(step)) return undefined;
  return earlier.find((each) => isEmpty(each) || each === withOpenGap);
}
