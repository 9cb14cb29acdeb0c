/** Measures runs in the recorder's child process, where an infinite loop can be stopped. */
import { setImmediate as nextTurn } from 'node:timers/promises';
import { observeRun, type Condition, type Guard, type Observed, type Reading } from '../../course/claims/claims.ts';
import type { Step } from '../../course/content/step.ts';
import { filterOutput } from '../../host/node/output.ts';
import type { Scenario } from '../../sim/scenario.ts';
import { faultOutside, guarded } from '../jobs/guard.ts';
import type { RoundProgress } from '../jobs/job.ts';
import { reportProgress } from '../jobs/serve-job.ts';
import type { RunRequest } from '../../course/scenario/wanted-run.ts';
import { loadRun } from '../recording/record-run.ts';
import { workloadOf } from '../../sim/clients/workloads.ts';
import { NODE } from '../jobs/node-runtime.ts';

export interface RunToMeasure extends Pick<RunRequest, 'app' | 'isObvious'> {
  readonly step: Step;
  readonly scenario: Scenario;
  readonly conditions: readonly Reading[];
  readonly hasEvidence?: boolean | undefined;
  readonly omitsLog?: boolean | undefined;
}

export interface ClaimedRun extends RunToMeasure {
  readonly conditions: readonly Condition[];
}

/** One figure for each condition, or why the code failed. */
export type Measurement = Observed | { readonly fault: string };

export interface ClaimJob {
  readonly request: { readonly code: string; readonly runs: readonly RunToMeasure[] };
  /** Each run's last report has its measurement. */
  readonly progress: RoundProgress & { readonly measurement?: Measurement };
  readonly result: readonly Measurement[];
}

export async function measureAll({ code, runs }: ClaimJob['request'], signal: AbortSignal): Promise<Measurement[]> {
  // Over many runs, a leftover log line would exceed the output limit.
  const stopFiltering = filterOutput(() => '');
  const measurements: Measurement[] = [];
  // A slide often repeats a lesson's claim.
  const known = new Map<string, Measurement>();
  for (const run of runs) {
    const key = JSON.stringify(run);
    if (!known.has(key)) known.set(key, await measure(code, run));
    measurements.push(known.get(key)!);
    reportProgress<ClaimJob>({ type: 'playing', round: run.scenario.rounds, measurement: known.get(key)! });
    await nextTurn();
    if (signal.aborted) break;
  }
  stopFiltering();
  return measurements;
}

async function measure(code: string, run: RunToMeasure): Promise<Measurement> {
  const { nodes, fanout } = run.scenario;
  try {
    const { createNode, applications } = await loadRun(NODE, run.step, { ...run, code });
    const workload = workloadOf(run.app ?? run.step.view, applications);
    const guard: Guard = (work, round) => {
      reportProgress<ClaimJob>({ type: 'playing', round });
      return guarded(NODE, { nodes, fanout, step: run.step.number }, work);
    };
    return observeRun(run, createNode, guard, workload);
  } catch (error) {
    return { fault: faultOutside(NODE, error, code).sentence };
  }
}
