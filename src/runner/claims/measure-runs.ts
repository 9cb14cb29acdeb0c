import { describeRound } from '../../course/claims/claims.ts';
import { conditionsOf, SEEDS, trialArguments, type Decision } from '../../course/claims/decision.ts';
import { stepAt } from '../../course/content/course-steps.ts';
import { runForArguments } from '../../course/scenario/command-line.ts';
import { runJob } from '../jobs/run-job.ts';
import { MAX_NODES_IN_WARM_PROCESS, RECORDER } from '../recording/recorder-process.ts';
import type { ClaimJob, Measurement, RunToMeasure } from './measure.ts';

/** A decision's runs are a quarter faster in a process of their own, which has a larger heap. */
const MANY_RUNS = 10;

/** The runs of one value of a decision, in the order of their seeds. */
export function trialRuns(decision: Decision, value: string): RunToMeasure[] {
  return SEEDS.map((seed) => {
    const { step, scenario, app, isObvious } = runForArguments(trialArguments(decision, value, seed)).request;
    return { step: stepAt(step), scenario, app, isObvious, conditions: conditionsOf(decision) };
  });
}

/** Measures each run on the code in a folder, all in one child process. `onMeasured` gets each as it finishes. */
export async function measureRuns(
  code: string,
  runs: readonly RunToMeasure[],
  signal?: AbortSignal,
  onMeasured?: (measurement: Measurement) => void,
): Promise<readonly Measurement[]> {
  const step = runs.at(-1)?.step;
  if (step === undefined) return [];
  let done = 0;
  let reported = 0;
  const job = await runJob<ClaimJob>(
    RECORDER,
    { code, runs },
    {
      step,
      code,
      signal,
      isLarge: runs.length >= MANY_RUNS || runs.some(({ scenario }) => scenario.nodes > MAX_NODES_IN_WARM_PROCESS),
      onRestart: () => (done = 0),
      describe: ({ round }) =>
        runs.length === 1 ? describeRound(round, runs[0]!.scenario) : `Simulating: ${done} of ${runs.length} runs`,
      onProgress({ measurement }) {
        if (measurement === undefined || ++done <= reported) return;
        reported = done;
        onMeasured?.(measurement);
      },
    },
  );
  return job.ok ? job.result : runs.map(() => ({ fault: job.fault.sentence }));
}
