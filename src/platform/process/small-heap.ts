import { setFlagsFromString } from 'node:v8';

/**
 * Makes V8 collect garbage sooner, for a process that stays open for hours. On the command line, the same flag would
 * also shrink the young generation to 1 MB, which slows tests down by a third.
 */
export function keepHeapSmall(): void {
  setFlagsFromString('--optimize-for-size');
}
