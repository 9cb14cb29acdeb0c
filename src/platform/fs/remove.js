// @ts-check
// Plain JavaScript: it is needed before TypeScript can be loaded, too.
import { rmSync, unlinkSync } from 'node:fs';

const MAX_ATTEMPTS = 6;
/** Each retry waits this much longer than the previous one. */
const BACKOFF_MS = 100;
const RETRYABLE_CODES = ['EBUSY', 'ENOTEMPTY', 'EPERM'];

/** Removes a file if it is there. @param {string} file */
export function removeFile(file) {
  try {
    unlinkSync(file);
  } catch (error) {
    if (codeOf(error) !== 'ENOENT') throw error;
  }
}

/**
 * Removes a folder or a file if it is there. On Windows another program may still hold it, so we try again.
 * Early releases of Node 26 ignore `maxRetries` in that case (nodejs/node#64016).
 * @param {string} folder
 */
export function removeFolder(folder) {
  for (let tries = 1; ; tries++) {
    try {
      return rmSync(folder, { recursive: true, force: true });
    } catch (error) {
      if (tries === MAX_ATTEMPTS || !RETRYABLE_CODES.includes(codeOf(error))) throw error;
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, tries * BACKOFF_MS);
    }
  }
}

/** @param {unknown} error */
function codeOf(error) {
  return /** @type {NodeJS.ErrnoException} */ (error).code ?? '';
}
