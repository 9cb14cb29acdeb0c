import { describeRound } from '../../course/claims/claims.ts';
import { runJob } from '../jobs/run-job.ts';
import { RECORDER } from '../recording/spare-recorder.ts';
import type { ClaimJob, Measurement, RunToMeasure } from './measure.ts';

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
  const job = await runJob<ClaimJob>(
    RECORDER,
    { code, runs },
    {
      step,
      code,
      signal,
      // The learner may change the value at any time, and the next job then needs a spare.
      wantsSpare: ({ measurement }) => measurement !== undefined,
      describe: ({ round }) =>
        runs.length === 1 ? describeRound(round, runs[0]!.scenario) : `Simulating: ${done} of ${runs.length} runs`,
      onProgress({ measurement }) {
        if (measurement !== undefined) done++;
        if (measurement !== undefined && signal?.aborted !== true) onMeasured?.(measurement);
      },
    },
  );
  return job.ok ? job.result : runs.map(() => ({ fault: job.fault.sentence }));
}
