/** Plays a step's standard scenario on the previous step's code, so that its run can end on the difference. */
import { ALL_STEPS, dependenciesOf, standardScenario, type Step } from '../../course/content/steps.ts';
import type { RunRequest } from '../../course/scenario/wanted-run.ts';
import type { Gain } from '../../recording/recording.ts';
import { figureOf, needsBaseline } from '../../recording/story/gain.ts';
import { recordRun, type RecordOptions } from './record-run.ts';

/** Only the standard run has a conclusion, on any seed. */
export function hasGain({ step: number, scenario, inspect, hidesCauses, trace, isUnfinished }: RunRequest): boolean {
  const step = ALL_STEPS[number - 1]!;
  if (step.improves === undefined || inspect !== undefined || trace || hidesCauses || isUnfinished) return false;
  const standard = Object.entries({ ...standardScenario(step), seed: scenario.seed });
  return standard.every(([name, value]) => JSON.stringify(Reflect.get(scenario, name)) === JSON.stringify(value));
}

/** The number of the step whose code runs for comparison. Optional steps are skipped. */
export function baselineOf(step: Step): number | undefined {
  const previous = dependenciesOf(step).at(-1);
  return previous?.simulates ?? previous?.number;
}

/** Undefined if the previous step's code fails. */
export async function measureGain(request: RunRequest, onRound: RecordOptions['onRound']): Promise<Gain | undefined> {
  const step = ALL_STEPS[request.step - 1]!;
  const gain = { metric: step.improves!, mechanism: step.mechanism ?? step.title.toLowerCase() };
  if (!needsBaseline(gain.metric)) return gain;
  const earlier = baselineOf(step);
  if (earlier === undefined) return undefined;
  const run = await recordRun({ ...request, step: earlier, whole: true }, { onRound, isSilent: true });
  if (run.fault !== undefined) return undefined;
  return { ...gain, baseline: figureOf(gain.metric, run) };
}
