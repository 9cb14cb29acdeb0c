import { join } from 'node:path';
import { HUNTER } from '../../explore/hunt/run-in-child.ts';
import { keepHeapSmall } from '../../platform/process/small-heap.ts';
import { keepWarm } from '../../runner/jobs/run-job.ts';
import { TESTER } from '../../runner/quick/run-quickly.ts';
import { RECORDER } from '../../runner/recording/recorder-process.ts';
import { TEST_HEAP_MEGABYTES } from '../../runner/supervisor.ts';

/** Runs the work that follows each save in one process, until watch mode exits. */
export function startWarmProcess(): void {
  keepHeapSmall();
  keepWarm(join(import.meta.dirname, 'child.ts'), {
    serves: [TESTER, RECORDER, HUNTER],
    heapMegabytes: TEST_HEAP_MEGABYTES,
    // These bound the heap. `keepHeapSmall` would save another 25 MB there, but slow the tests down by a quarter.
    nodeFlags: ['--max-semi-space-size=8', '--heap-growing-percent=20'],
  });
}
