/**
 * What follows a pass: the page that the learner is on, and where each action leads. The main path is the run, the
 * step's decisions, the takeaway, and the next step. Both editions draw `FlowPage`, and pass on `Action`.
 */
import { isDecision, type Decision } from '../../course/claims/decision.ts';
import { COUNTER } from '../../course/content/applications.ts';
import type { Experiment } from '../../course/content/experiments.ts';
import {
  indexOfStep,
  isBefore,
  isInCourse,
  nextStep,
  OFFERS,
  REQUIRED_STEPS,
  STORE_STEP,
} from '../../course/content/course-steps.ts';
import type { Step } from '../../course/content/step.ts';
import { DecisionPage } from './decision.ts';
import type { MilestoneState, Pass } from './phase.ts';
import type { Standing } from './standing.ts';
import { capitalized } from '../../platform/text/sentence.ts';
import { ENTRIES } from '../../course/content/menu-entries.ts';
import { hasSummary } from './finish.ts';

export type FlowPage = 'run' | 'decision' | 'takeaway' | 'prediction' | 'summary' | 'finish' | 'findings';

export interface Flow extends MilestoneState {
  readonly page: FlowPage;
  /** The learner has yet to see the run of this step, or of its current milestone. */
  readonly isFirstRun: boolean;
  /** The step's own decision comes first. Any other stays behind the prediction that leads to it. */
  readonly experiments: readonly Experiment[];
  /** The IDs of those that the learner has ever finished. */
  readonly finished: readonly string[];
  /** The IDs of those that the learner has passed over since opening the step. */
  readonly skipped: readonly string[];
  /** The one that is open, or that was open last. */
  readonly experiment?: Experiment | undefined;
  /** One for each decision among the experiments. The takeaway quotes the first. */
  readonly decisions: readonly DecisionPage[];
  /** The one that is open, or that was open last. */
  readonly decision?: DecisionPage | undefined;
}

export interface Action {
  readonly label: string;
  /** A word or two, for a menu. */
  readonly name: string;
  readonly to: Flow | Step;
}

export interface Actions {
  /** Present during the first run, when nothing else is offered. */
  readonly skip: (Action & { readonly to: Flow }) | undefined;
  /** The one next thing. Undefined while a decision is open, and on the last page. */
  readonly onward: Action | undefined;
  /** Leads past the decision that is open, or that `onward` would open. */
  readonly bypass?: Action | undefined;
  /** Something optional to do in this step. */
  readonly detour: (Action & { readonly to: Flow }) | undefined;
  /** Opens the step's decision again, once it is won. */
  readonly review?: Action | undefined;
}

/** How long the first run's ending stays, in milliseconds, before a page replaces it. */
const REST_MS = { beforeDecision: 4000, beforeTakeaway: 7000 };

export function startFlow(
  experiments: readonly Experiment[],
  finished: readonly string[],
  isFirstRun: boolean,
  pageOf = (decision: Decision): DecisionPage => new DecisionPage(decision),
): Flow {
  const decisions = experiments.filter(isDecision);
  const ordered = [...new Set([...decisions.filter(isRequired).slice(0, 1), ...experiments])];
  return { page: 'run', isFirstRun, experiments: ordered, finished, skipped: [], decisions: decisions.map(pageOf) };
}

/** What comes before the takeaway: each required decision or prediction, and the predictions that lead to it. */
export function pendingExperiment({ experiments, finished, skipped }: Flow): Experiment | undefined {
  const open = experiments.filter(({ id }) => !finished.includes(id) && !skipped.includes(id));
  return open.some(isRequired) ? open[0] : undefined;
}

export function isRequired(experiment: Experiment): boolean {
  return isDecision(experiment) ? experiment.isOptional !== true : experiment.isRequired === true;
}

export function leadsToDecision(flow: Flow): boolean {
  return flow.isFirstRun && pendingExperiment(flow) !== undefined;
}

export function restAfterRun(flow: Flow): number {
  return leadsToDecision(flow) ? REST_MS.beforeDecision : REST_MS.beforeTakeaway;
}

export function afterRun(flow: Flow): Flow {
  const pending = pendingExperiment(flow);
  return pending === undefined ? withPage(flow, 'takeaway') : withExperiment(flow, pending);
}

/** Where the learner is with no page open. The takeaway would give an open decision's answer away. */
export function atRest(flow: Flow): Flow {
  return withPage(flow, pendingExperiment(flow) === undefined ? 'takeaway' : 'run');
}

export function withPage(flow: Flow, page: FlowPage): Flow {
  return { ...flow, page, isFirstRun: false };
}

/** The code no longer passes, so the next pass starts with its run. */
export function afterFailure(flow: Flow): Flow {
  return { ...flow, page: 'run' };
}

export function withFinished(flow: Flow, { id }: Experiment): Flow {
  return flow.finished.includes(id) ? flow : { ...flow, finished: [...flow.finished, id] };
}

/** One for each of the step's experiments, whether it is finished or not. */
export function experimentActions(flow: Flow): (Action & { readonly to: Flow })[] {
  return flow.experiments.map((each) => experimentAction(flow, each));
}

/** `standings` has one entry for each step. */
export function actionsOf(flow: Flow, step: Step, pass: Pass, standings: readonly Standing[]): Actions {
  const to = afterRun(flow);
  const skip = flow.isFirstRun ? { label: `Skip to the ${to.page}`, name: `skip to the ${to.page}`, to } : undefined;
  const open = REQUIRED_STEPS.find(({ number }) => standings[indexOfStep(number)] === 'open');
  if (pass.kind === 'passed') {
    const onward = onwardAction(flow, step, open);
    return { skip, onward, bypass: bypassAction(flow), detour: detourAction(flow), review: reviewAction(flow) };
  }

  const { nextApplication: introduced, nextLevel } = pass;
  const next: Flow = { ...flow, page: 'run', isFirstRun: true, isPastMilestone: true, introduced };
  if (introduced !== undefined) {
    const onward = { label: `Go on to the ${introduced.name}`, name: introduced.name, to: next };
    return { skip, detour: pass.application === COUNTER ? detourAction(flow) : undefined, onward };
  }
  const level = { label: `Go on to level ${nextLevel}`, name: `level ${nextLevel}`, to: next };
  // The later levels need the ideas of the step that completes the protocol.
  if (open === undefined || !isInCourse(STORE_STEP.number) || isBefore(STORE_STEP.number, open.number))
    return { skip, detour: undefined, onward: level };
  const detour = {
    ...level,
    label: `Try level ${nextLevel}, which is easier after step ${STORE_STEP.number}`,
  };
  return { skip, detour, onward: stepAction(open) };
}

/** `open` is the first required step that is unfinished. An optional step leads back to it. */
function onwardAction(flow: Flow, step: Step, open: Step | undefined): Action | undefined {
  const { page, experiment, finished } = flow;
  if (page === 'findings' || page === 'summary') return undefined;
  // Without the finale, the page has its own actions.
  if (page === 'finish' && !OFFERS.finale) return undefined;
  if (page === 'finish') return { label: 'See your findings', name: 'findings', to: withPage(flow, 'findings') };
  if (page === 'decision' && !finished.includes(experiment!.id)) return undefined;
  // A prediction whose run fails cannot be finished, and must not come up again.
  const left = page === 'prediction' ? withSkipped(flow, experiment!) : flow;
  const pending = pendingExperiment(left);
  if (pending !== undefined) return experimentAction(left, pending);
  const wasOnMainPath = page === 'prediction' && (isRequired(experiment!) || pendingExperiment(flow) !== undefined);
  if (page === 'decision' || wasOnMainPath) {
    return { label: 'See the takeaway', name: 'takeaway', to: withPage(left, 'takeaway') };
  }
  if (hasSummary(step)) return { label: 'Sum up the core course', name: 'summary', to: withPage(flow, 'summary') };
  const next = step.optional === true ? open : nextStep(step);
  if (next !== undefined) return step.optional === true ? stepAction(next) : { ...stepAction(next), name: 'next step' };
  const isReturn = step.optional === true && OFFERS.finale;
  const label = isReturn ? 'Return to your cluster' : 'Finish the course';
  return { label, name: isReturn ? 'your cluster' : 'finish', to: withPage(flow, 'finish') };
}

function stepAction(to: Step): Action {
  return { label: `Continue to step ${to.number}: ${to.title}`, name: `step ${to.number}`, to };
}

function bypassAction(flow: Flow): Action | undefined {
  const open = flow.page === 'decision' ? flow.experiment : pendingExperiment(flow);
  if (open === undefined || !isDecision(open) || flow.finished.includes(open.id)) return undefined;
  return { label: ENTRIES.bypass, name: 'skip', to: afterRun(withSkipped(flow, open)) };
}

/** The first experiment that is left once the decisions are made. */
function detourAction(flow: Flow): Actions['detour'] {
  const { page, experiments, finished } = flow;
  if (page === 'decision' || pendingExperiment(flow) !== undefined) return undefined;
  const open = page === 'prediction' ? flow.experiment : undefined;
  const next = experiments.find((each) => each !== open && !isRequiredDecision(each) && !finished.includes(each.id));
  return next && experimentAction(flow, next);
}

function isRequiredDecision(experiment: Experiment): boolean {
  return isDecision(experiment) && isRequired(experiment);
}

function experimentAction(flow: Flow, experiment: Experiment): Action & { readonly to: Flow } {
  const to = withExperiment(flow, experiment);
  if (isDecision(experiment)) return { label: capitalized(experiment.title), name: 'decide', to };
  if (isRequired(experiment)) return { label: capitalized(experiment.title), name: 'predict', to };
  return { label: `Break it: ${experiment.title}`, name: 'break it', to };
}

function withSkipped(flow: Flow, { id }: Experiment): Flow {
  return { ...flow, skipped: [...flow.skipped, id] };
}

function reviewAction(flow: Flow): Action | undefined {
  const decision = flow.decisions[0]?.decision;
  if (decision === undefined || flow.page === 'decision' || !flow.finished.includes(decision.id)) return undefined;
  return { label: 'See your decision', name: 'decision', to: withExperiment(flow, decision) };
}

function withExperiment(flow: Flow, experiment: Experiment): Flow {
  if (!isDecision(experiment)) return { ...withPage(flow, 'prediction'), experiment };
  const decision = flow.decisions.find((each) => each.decision === experiment);
  return { ...withPage(flow, 'decision'), experiment, decision };
}
