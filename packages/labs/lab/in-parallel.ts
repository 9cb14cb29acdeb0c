/** Divides an experiment's trials among the cores. The figures are those that one process would find. */
import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import { runJob, type JobOptions, type JobOutcome } from '../../../src/runner/jobs/run-job.ts';
import type { LabJob } from './child.ts';
import type { LabRequest } from './request.ts';
import { columnOf, type LabProgress } from './trials.ts';

const PROGRAM = join(import.meta.dirname, 'child.ts');
/** Each takes up to 300 MB. */
const MAX_PROCESSES = 4;
/** With fewer, starting and warming up a process costs more than it saves. */
const MIN_TRIALS_PER_PROCESS = 10;

type ColumnReport = LabProgress & { readonly type: 'column' };

/** Like `runJob`. A failure, and what the code printed, come from the lowest seeds that have one. */
export async function runInParallel(request: LabRequest, options: JobOptions<LabJob>): Promise<JobOutcome<LabJob>> {
  const parts = partsOf(request);
  const shares = parts.map(() => 0);
  const columns = parts.map((): ColumnReport[] => []);
  function onProgress(part: number, progress: LabProgress): void {
    if (progress.type !== 'column') {
      shares[part] = progress.share;
      return options.onProgress?.({ ...progress, share: Math.min(...shares) });
    }
    const index = columns[part]!.push(progress) - 1;
    const reports = columns.flatMap((each) => each[index] ?? []);
    if (reports.length === parts.length) options.onProgress?.(merged(reports));
  }
  const jobs = parts.map((part, index) =>
    runJob<LabJob>(PROGRAM, part, {
      ...options,
      onBusy: index === 0 ? options.onBusy : undefined,
      onProgress: (progress) => onProgress(index, progress),
    }),
  );
  const outcomes = await Promise.all(jobs);
  const failed = outcomes.find((outcome) => !outcome.ok || outcome.result !== undefined);
  return failed ?? outcomes.find(({ printed }) => printed !== '') ?? outcomes[0]!;
}

/** Each part has a range of consecutive seeds. */
function partsOf(request: LabRequest): LabRequest[] {
  const { trials, seed } = request;
  const most = Math.min(MAX_PROCESSES, availableParallelism(), Math.floor(trials / MIN_TRIALS_PER_PROCESS));
  const length = Math.max(1, most);
  const startOf = (part: number): number => Math.floor((trials * part) / length);
  return Array.from({ length }, (_, part) => ({
    ...request,
    seed: seed + startOf(part),
    trials: startOf(part + 1) - startOf(part),
  }));
}

function merged(reports: readonly ColumnReport[]): ColumnReport {
  const unmeasured = reports.find(({ outcomes }) => outcomes === undefined);
  if (unmeasured !== undefined) return unmeasured;
  const all = reports.flatMap(({ outcomes = [] }) => outcomes);
  return { type: 'column', column: columnOf(reports[0]!.column.label, all) };
}
