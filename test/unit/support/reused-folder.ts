import { mkdirSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import { removeFolder } from '../../../src/platform/fs/remove.js';
import { truePath } from '../../../src/platform/fs/true-path.js';
import { temporaryFolder } from './code-folder.ts';

/** Rotating through several paths gives the previous test's child processes time to exit. */
const PATHS_PER_WORKER = 4;
let created = 0;

/**
 * An empty folder that is removed after the test, at a path that later tests use again. tsx and Node key their compile
 * caches by path and content, so a copy of the workshop at a random path would be compiled from scratch.
 */
export function reusedFolder(): string {
  const name = `rumor-copy-${process.env.VITEST_POOL_ID}-${created++ % PATHS_PER_WORKER}`;
  const folder = join(truePath(tmpdir()), name);
  try {
    mkdirSync(folder, { mode: 0o700 });
  } catch {
    // Another test is using that path, or an interrupted run left it behind.
    return temporaryFolder();
  }
  onTestFinished(() => removeFolder(folder));
  return folder;
}
