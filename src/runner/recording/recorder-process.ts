import { join } from 'node:path';
import { keepWarm, reuseProcess } from '../jobs/run-job.ts';

export const RECORDER = join(import.meta.dirname, 'child.ts');
/** A larger run takes much longer than starting a process does, and may need more memory than a warm one has. */
export const MAX_NODES_IN_WARM_PROCESS = 500;

/** Makes the following recordings start at once, until `signal` is aborted. */
export function keepRecorderWarm(signal: AbortSignal): void {
  keepWarm(RECORDER, { signal });
}

/** Records all runs of a kept solution in one process, until the returned function is called. */
export function reuseRecorder(code: string): () => void {
  return reuseProcess(RECORDER, code);
}
