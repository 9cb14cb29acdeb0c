import { runJob } from '../jobs/run-job.ts';
import { RECORDER } from '../playback/spare-recorder.ts';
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
  const job = await runJob<ClaimJob>(
    RECORDER,
    { code, runs },
    {
      step,
      code,
      signal,
      // The learner may change the value at any time, and the next job then needs a spare.
      wantsSpare: ({ measurement }) => measurement !== undefined,
      onProgress({ measurement }) {
        if (measurement !== undefined && signal?.aborted !== true) onMeasured?.(measurement);
      },
    },
  );
  return job.ok ? job.result : runs.map(() => ({ fault: job.fault.sentence }));
}
