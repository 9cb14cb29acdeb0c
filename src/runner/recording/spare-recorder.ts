import { join } from 'node:path';
import { keepSpare, reuseProcess } from '../jobs/run-job.ts';

export const RECORDER = join(import.meta.dirname, 'child.ts');

/** Makes the following recordings start at once, until `signal` is aborted. */
export function keepSpareRecorder(signal: AbortSignal): void {
  keepSpare(RECORDER, signal);
}

/** Records all runs of a kept solution in one process, until the returned function is called. */
export function reuseRecorder(code: string): () => void {
  return reuseProcess(RECORDER, code);
}
