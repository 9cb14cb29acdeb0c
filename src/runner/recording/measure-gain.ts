/** Plays a step's standard scenario on the previous step's code, so that its run can end on the difference. */
import { dependenciesOf, stepAt } from '../../course/content/course-steps.ts';
import { featuredScenario, standardScenario } from '../../course/content/step-runs.ts';
import { kindOf, type Step } from '../../course/content/step.ts';
import type { RunRequest } from '../../course/scenario/wanted-run.ts';
import { measureByRound, type Guard } from '../../course/claims/claims.ts';
import type { CreateNode } from '../../gossip/types.ts';
import { filterOutput } from '../../host/node/output.ts';
import type { Gain, Metric } from '../../recording/recording.ts';
import { figureOf, needsBaseline } from '../../recording/story/gain.ts';
import type { Scenario } from '../../sim/scenario.ts';
import { loadRun, recordRun } from './record-run.ts';
import { median } from '../../platform/median.ts';
import { guarded } from '../jobs/guard.ts';
import type { RunFault } from '../jobs/job.ts';
import type { Runtime } from '../jobs/runtime.ts';

/** A plain `selectPeers` reads the whole member list, so a larger cluster would take seconds. */
const GROWTH_SIZES = [10, 100, 1000];
const GROWTH_SEEDS = [1, 2, 3];

/** Called after each round. Returning a fault stops the run. */
type RoundListener = () => RunFault | void | Promise<RunFault | void>;

export function hasGain(request: RunRequest): boolean {
  const { inspect, hidesCauses, trace, isUnfinished } = request;
  return metricOf(request) !== undefined && inspect === undefined && !trace && !hidesCauses && !isUnfinished;
}

/** Only the standard run and the featured one have a conclusion, on any seed. */
function metricOf({ step: number, scenario }: RunRequest): Metric | undefined {
  const step = stepAt(number);
  const matches = (other: Scenario): boolean => settingsOf(other) === settingsOf(scenario);
  if (matches(standardScenario(step))) return step.improves;
  return matches(featuredScenario(step)) ? 'delivery' : undefined;
}

/** Everything but the seed, whatever the order of the properties. */
function settingsOf(scenario: Scenario): string {
  const names = [scenario, ...scenario.writes, ...scenario.faults].flatMap((each) => Object.keys(each));
  return JSON.stringify({ ...scenario, seed: 0 }, names.sort());
}

/** The number of the step whose code runs for comparison. Optional steps are skipped. */
export function baselineOf(step: Step): number | undefined {
  const previous = dependenciesOf(step).findLast((each) => !kindOf(each).hasRuntime);
  return previous?.number;
}

/** Undefined if the previous step's code fails. */
export async function measureGain(
  runtime: Runtime,
  request: RunRequest,
  onRound: RoundListener,
): Promise<Gain | undefined> {
  const step = stepAt(request.step);
  const gain = { metric: metricOf(request)!, mechanism: step.mechanism ?? step.title.toLowerCase() };
  if (gain.metric === 'reach' && request.scenario.seed === step.featuredSeed) {
    return { ...gain, growth: await measureGrowth(runtime, request, onRound) };
  }
  if (!needsBaseline(gain.metric)) return gain;
  const earlier = baselineOf(step);
  if (earlier === undefined) return undefined;
  const run = await recordRun(runtime, { ...request, step: earlier, whole: true }, { onRound, isSilent: true });
  if (run.fault !== undefined) return undefined;
  return { ...gain, baseline: figureOf(gain.metric, run) };
}

/** Undefined unless every run reaches all of its nodes. */
async function measureGrowth(runtime: Runtime, request: RunRequest, onRound: RoundListener): Promise<Gain['growth']> {
  const step = stepAt(request.step);
  const stopFiltering = filterOutput(() => '');
  try {
    const { createNode } = await loadRun(runtime, step, request);
    const growth = [];
    for (const nodes of GROWTH_SIZES) {
      const guard: Guard = (work) => guarded(runtime, { nodes, step: step.number }, work);
      const rounds: number[] = [];
      for (const seed of GROWTH_SEEDS) {
        const scenario = { ...request.scenario, nodes, seed };
        const round = await roundsToReachAll({ step, scenario }, createNode, guard, onRound);
        if (round === undefined) return undefined;
        rounds.push(round);
      }
      growth.push({ nodes, rounds: median(rounds) });
    }
    return growth;
  } catch {
    // The code has failed in a larger cluster. The run is still shown, without the comparison.
    return undefined;
  } finally {
    stopFiltering();
  }
}

/** Measures a run without recording it, because the largest recordings would take 40 MB in all. */
async function roundsToReachAll(
  run: { readonly step: Step; readonly scenario: Scenario },
  createNode: CreateNode,
  guard: Guard,
  onRound: RoundListener,
): Promise<number | undefined> {
  const conditions = Array.from({ length: run.scenario.rounds }, (_, index) => ({
    measure: 'allReached' as const,
    round: index + 1,
  }));
  for (const figures of measureByRound({ ...run, conditions }, createNode, guard)) {
    const figure = figures.at(-1);
    if (typeof figure === 'number') return figure;
    if (await onRound()) return undefined;
  }
  return undefined;
}
