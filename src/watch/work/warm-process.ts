import { join } from 'node:path';
import { keepHeapSmall } from '../../platform/process/small-heap.ts';
import { keepWarm } from '../../runner/jobs/run-job.ts';
import { TESTER } from '../../runner/quick/run-quickly.ts';
import { RECORDER } from '../../runner/recording/recorder-process.ts';
import { TEST_HEAP_MEGABYTES } from '../../runner/supervisor.ts';
import type { WatchExtension } from '../session/page.ts';

/**
 * These V8 flags limit the growth of the warm process's heap, and free unused memory soon after the last save.
 * Calling `keepHeapSmall` in that process would save another 25 MB, but slow the tests down by a quarter.
 */
const HEAP_FLAGS = ['--max-semi-space-size=8', '--heap-growing-percent=20', '--gc-memory-reducer-start-delay-ms=5000'];

/** Runs the work that follows each save in one process, until watch mode exits. */
export function startWarmProcess(extensions: readonly WatchExtension[]): void {
  const extended = extensions.find((each) => each.warmProcess)?.warmProcess;
  keepHeapSmall();
  keepWarm(extended?.program ?? join(import.meta.dirname, 'child.ts'), {
    serves: [TESTER, RECORDER, ...(extended === undefined ? [] : [extended.serves])],
    heapMegabytes: TEST_HEAP_MEGABYTES,
    nodeFlags: HEAP_FLAGS,
  });
}
