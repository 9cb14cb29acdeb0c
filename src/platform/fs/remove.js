// @ts-check
// Plain JavaScript: it is needed before TypeScript can be loaded, too.
// On Windows, rmSync of some releases of Node 24 does nothing or crashes if a path is not ASCII (nodejs/node#61067).
import { lstatSync, readdirSync, rmdirSync, unlinkSync } from 'node:fs';
import { sep } from 'node:path';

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
 * @param {string} folder
 */
export function removeFolder(folder) {
  for (let tries = 1; ; tries++) {
    try {
      return removeAll(Buffer.from(folder));
    } catch (error) {
      if (tries === MAX_ATTEMPTS || !RETRYABLE_CODES.includes(codeOf(error))) throw error;
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, tries * BACKOFF_MS);
    }
  }
}

/** Paths are bytes here, because a name need not be UTF-8. @param {Buffer} path */
function removeAll(path) {
  try {
    if (!lstatSync(path).isDirectory()) return unlinkSync(path);
    for (const name of readdirSync(path, 'buffer')) removeAll(Buffer.concat([path, Buffer.from(sep), name]));
    rmdirSync(path);
  } catch (error) {
    if (codeOf(error) !== 'ENOENT') throw error;
  }
}

/** @param {unknown} error */
function codeOf(error) {
  return /** @type {NodeJS.ErrnoException} */ (error).code ?? '';
}
