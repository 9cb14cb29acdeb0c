import { stepAt } from '../../../src/course/content/course-steps.ts';
import type { RunFault } from '../../../src/runner/jobs/job.ts';
import { tableOf, type LabTable } from './comparison.ts';
import { stepsOf } from './experiments/experiment.ts';
import { runInParallel } from './in-parallel.ts';
import { experimentOf, type LabRequest } from './request.ts';
import { isComplete, sheetsOf, type Column, type Sheet } from './result-sheets.ts';
import type { LabProgress } from './trials.ts';

export type { LabTable };

export interface LabResult {
  readonly sheets: readonly Sheet[];
  /** The sheets beside the paper's figures. Empty for a named experiment. */
  readonly tables: readonly LabTable[];
  readonly fault?: RunFault;
  /** What the code printed. */
  readonly printed: string;
}

/** Runs an experiment in child processes. `onSheet` receives each block as soon as it is complete. */
export async function runLab(
  request: LabRequest,
  onSheet?: (sheet: Sheet) => void,
  onBusy?: () => void,
  onReport?: (progress: LabProgress) => void,
  signal?: AbortSignal,
): Promise<LabResult> {
  const experiment = experimentOf(request);
  const columns: Column[] = [];
  const onProgress = (progress: LabProgress): void => {
    onReport?.(progress);
    if (progress.type !== 'column') return;
    columns.push(progress.column);
    const sheet = sheetsOf(experiment, columns).at(-1)!;
    if (isComplete(sheet)) onSheet?.(sheet);
  };
  const step = stepAt(stepsOf(experiment).at(-1)!);
  const job = await runInParallel(request, { step, code: request.code, onProgress, onBusy, signal });
  const sheets = sheetsOf(experiment, columns).filter(isComplete);
  const { printed } = job;
  if (request.experiment !== undefined) return { sheets, tables: [], printed, fault: job.ok ? job.result : job.fault };
  const fault = job.ok ? job.result : { ...job.fault, sentence: `step 04, ${job.fault.sentence}` };
  return { sheets, tables: sheets.map(tableOf), printed, fault };
}
