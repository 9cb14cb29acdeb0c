// @ts-check
// Plain JavaScript with imports from Node alone, since `--version` and `doctor` run before anything is installed.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

/**
 * The version of the workshop in `root`, such as `0.2.0`. A pattern also finds it in a package.json that a merge or an
 * edit has broken.
 *
 * @param {string} root
 * @returns {string}
 */
export function releaseOf(root) {
  try {
    return /"version"\s*:\s*"([\w.+-]+)"/.exec(readFileSync(join(root, 'package.json'), 'utf8'))?.[1] ?? 'unknown';
  } catch {
    return 'unknown';
  }
}
