/** Says where the learner is in a step, what to show there, and what comes next. Both editions present it. */
import { applicationIn, APPLICATIONS, COUNTER, type Application } from '../../course/content/applications.ts';
import type { Experiment } from '../../course/content/experiments.ts';
import { ALL_STEPS, dependenciesOf, kindOf, nextStep, type Step } from '../../course/content/steps.ts';
import type { OpenGap } from '../../course/source/partial-step.ts';
import type { Walkthrough } from '../../recording/walkthrough.ts';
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
  /** The step's experiments, and for how many of them the learner has made a prediction. */
  readonly experiments?: readonly Experiment[] | undefined;
  readonly experimentsTried?: number | undefined;
  /** In step 10, the unwritten application that the learner has moved on to. */
  readonly introduced?: Application | undefined;
  /** In step 10, the application that was edited last. */
  readonly edited?: Application | undefined;
  /** The experiment that the learner has open. */
  readonly experiment?: Experiment | undefined;
}

/** What a learner whose step passes does next. An untried experiment comes before the next step. */
export interface NextActions {
  readonly untried: Experiment | undefined;
  /** Undefined after the last required step. */
  readonly nextStep: Step | undefined;
  /** In step 10, the first application that is still unwritten. */
  readonly nextApplication?: Application;
}

export type Phase =
  /** Shows the problem and the walkthrough. */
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
  /** One of step 10's applications passes, and the learner has not moved on to the next. Shows its run. */
  | ({ readonly kind: 'milestone'; readonly application: Application } & NextActions)
  /** Shows the standard run. */
  | ({ readonly kind: 'passed' } & NextActions)
  | ({ readonly kind: 'experiment'; readonly experiment: Experiment } & NextActions);

/** A failure in a simulation sums up the whole run, unless the code threw in one event. */
export type Evidence = 'event' | 'run';

export function phaseOf(visit: Visit): Phase {
  const { awaited, isOpening, outcome, early, experiment, experiments = [], experimentsTried = 0 } = visit;
  if (isOpening === true) return { kind: 'opening' };
  if (awaited !== undefined) return { kind: 'waiting', awaited };
  if (early !== undefined) return failing(early);
  if (outcome === undefined) return { kind: 'testing' };
  const test = firstFailure(outcome);
  if (outcome.trouble !== undefined) return { kind: 'broken', test };
  if (test !== undefined) return failing(test);
  if (!isDone(outcome)) return milestoneOf(outcome, visit) ?? { kind: 'writing', gap: outcome.gaps?.open[0] };
  const nextActions = { untried: experiments[experimentsTried], nextStep: nextStep(ALL_STEPS[outcome.step - 1]!) };
  return experiment === undefined
    ? { kind: 'passed', ...nextActions }
    : { kind: 'experiment', experiment, ...nextActions };
}

function milestoneOf({ step, gaps, tests }: StepOutcome, visit: Visit): Phase | undefined {
  if (!kindOf(ALL_STEPS[step - 1]!).hasApplications || gaps === undefined) return undefined;
  // A provisional outcome has only the test that reached a TODO, and proves nothing yet.
  if (!tests.some(({ passed }) => passed)) return undefined;
  const { introduced, edited, experiment, experiments = [], experimentsTried = 0 } = visit;
  const open = gaps.open.map(({ name }) => applicationIn(name));
  const [nextApplication] = open;
  const application = [...APPLICATIONS, introduced, edited].findLast((each) => each && !open.includes(each));
  if (application === undefined || nextApplication === undefined || nextApplication === introduced) return undefined;
  const untried = application === COUNTER ? experiments[experimentsTried] : undefined;
  const nextActions = { untried, nextStep: undefined, nextApplication };
  return experiment === undefined
    ? { kind: 'milestone', application, ...nextActions }
    : { kind: 'experiment', experiment, ...nextActions };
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

/** The index of the walkthrough's row that shows a gap at work. */
export function exampleOf(walkthrough: Walkthrough | undefined, gap: string | undefined): number | undefined {
  const index = walkthrough?.rows.findIndex(({ gaps }) => gap !== undefined && gaps?.includes(gap));
  return index === -1 ? undefined : index;
}
