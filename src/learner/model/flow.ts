/**
 * What follows a pass: the page that the learner is on, and where each action leads. The main path is the run, the
 * step's decision, the takeaway, and the next step. Both editions draw `FlowPage`, and pass on `Action`.
 */
import { isDecision, type Decision } from '../../course/claims/decision.ts';
import { COUNTER } from '../../course/content/applications.ts';
import type { Experiment } from '../../course/content/experiments.ts';
import { nextStep, REQUIRED_STEPS, STORE_STEP, type Step } from '../../course/content/steps.ts';
import { DecisionPage } from './decision.ts';
import type { MilestoneState, Pass } from './phase.ts';
import type { Standing } from './standing.ts';
import { capitalized } from '../../platform/text/sentence.ts';

export type FlowPage = 'run' | 'decision' | 'takeaway' | 'prediction' | 'summary' | 'finish' | 'findings';

export interface Flow extends MilestoneState {
  readonly page: FlowPage;
  /** The learner has yet to see the run of this step, or of its current milestone. */
  readonly isFirstRun: boolean;
  /** The step's own decision comes first. Any other stays behind the prediction that leads to it. */
  readonly experiments: readonly Experiment[];
  /** The IDs of those that the learner has ever finished. */
  readonly finished: readonly string[];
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
  /** Something more to do in this step. */
  readonly detour:
    | (Action & { readonly to: Flow; readonly isRecommended?: boolean; readonly level?: number })
    | undefined;
  readonly onward: Action | undefined;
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
  const ordered = [...new Set([...decisions.slice(0, 1), ...experiments])];
  return { page: 'run', isFirstRun, experiments: ordered, finished, decisions: decisions.map(pageOf) };
}

export function leadsToDecision({ isFirstRun, experiments: [first], finished }: Flow): boolean {
  return isFirstRun && first !== undefined && isDecision(first) && !finished.includes(first.id);
}

export function restAfterRun(flow: Flow): number {
  return leadsToDecision(flow) ? REST_MS.beforeDecision : REST_MS.beforeTakeaway;
}

export function afterRun(flow: Flow): Flow {
  return leadsToDecision(flow) ? withExperiment(flow, flow.experiments[0]!) : withPage(flow, 'takeaway');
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

/** Once all experiments are finished, they come around again. */
export function repeatExperiment(flow: Flow): Flow | undefined {
  const { experiments, experiment } = flow;
  const next = experiments[(experiments.indexOf(experiment!) + 1) % experiments.length];
  return next && withExperiment(flow, next);
}

/** `standings` has an entry for each required step. */
export function actionsOf(flow: Flow, step: Step, pass: Pass, standings: readonly Standing[]): Actions {
  const to = afterRun(flow);
  const skip = flow.isFirstRun ? { label: `Skip to the ${to.page}`, name: 'skip', to } : undefined;
  const open = REQUIRED_STEPS.find((_, index) => standings[index] === 'open');
  if (pass.kind === 'passed') {
    return { skip, detour: experimentAction(flow), onward: onwardAction(flow, step, open), review: reviewAction(flow) };
  }

  const { nextApplication: introduced, nextLevel } = pass;
  const next: Flow = { ...flow, page: 'run', isFirstRun: true, isPastMilestone: true, introduced };
  if (introduced !== undefined) {
    const onward = { label: `Go on to the ${introduced.name}`, name: introduced.name, to: next };
    return { skip, detour: pass.application === COUNTER ? experimentAction(flow) : undefined, onward };
  }
  const level = { label: `Go on to level ${nextLevel}`, name: `level ${nextLevel}`, to: next };
  // The later levels need the ideas of the step that completes the protocol.
  if (open === undefined || open.number > STORE_STEP.number) return { skip, detour: undefined, onward: level };
  const detour = {
    ...level,
    level: nextLevel,
    label: `Try level ${nextLevel}, which is easier after step ${STORE_STEP.number}`,
  };
  return { skip, detour, onward: stepAction(open) };
}

/** `open` is the first required step that is unfinished. An optional step leads back to it. */
function onwardAction(flow: Flow, step: Step, open: Step | undefined): Action | undefined {
  if (flow.page === 'summary' || flow.page === 'findings') return undefined;
  if (flow.page === 'finish') return { label: 'See your findings', name: 'findings', to: withPage(flow, 'findings') };
  if (flow.page === 'decision') return { label: 'See the takeaway', name: 'takeaway', to: withPage(flow, 'takeaway') };
  if (step.endsCore === true)
    return { label: 'Sum up the core course', name: 'summary', to: withPage(flow, 'summary') };
  const next = step.optional === true ? open : nextStep(step);
  if (next !== undefined) return step.optional === true ? stepAction(next) : { ...stepAction(next), name: 'next step' };
  const label = step.optional === true ? 'Return to your cluster' : 'Finish the course';
  return { label, name: step.optional === true ? 'your cluster' : 'finish', to: withPage(flow, 'finish') };
}

function stepAction(to: Step): Action {
  return { label: `Continue to step ${to.number}: ${to.title}`, name: `step ${to.number}`, to };
}

/** A decision stays on offer until it is won. A prediction leads to the next one first. */
function experimentAction(flow: Flow): Actions['detour'] {
  const { page, experiments, finished } = flow;
  const open = page === 'decision' || page === 'prediction' ? flow.experiment : undefined;
  const untried = experiments.filter((each) => each !== open && !finished.includes(each.id));
  const next = untried.find((each) => page !== 'prediction' || each !== flow.decisions[0]?.decision) ?? untried[0];
  if (next === undefined) return undefined;
  const to = withExperiment(flow, next);
  if (isDecision(next)) return { label: capitalized(next.title), name: 'decide', to, isRecommended: true };
  return { label: `Break it: ${next.title}`, name: 'break it', to, isRecommended: true };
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
