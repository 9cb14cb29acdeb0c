/** Code is tried in a scratch folder, so that nothing in `steps/` is touched. */
import { mkdtempSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { copyFolder } from '../../platform/fs/copy-folder.ts';
import { makeFolder } from '../../platform/fs/files.ts';
import { solutionOf } from '../../course/content/material.ts';
import { removeFolder } from '../../platform/fs/remove.js';
import { replaceFile } from '../../platform/fs/replace-file.ts';
import { fileOf, type Step } from '../../course/content/steps.ts';

type Trial<T> = (folder: string) => Promise<T>;

/** Runs a trial in an empty folder, which is removed afterwards. */
export async function inScratchFolder<T>(root: string, trial: Trial<T>): Promise<T> {
  makeFolder(join(root, '.workshop'));
  const folder = mkdtempSync(join(root, '.workshop', 'trial-'));
  const remove = (): void => removeFolder(folder);
  // Ctrl-C ends the process without running `finally`.
  process.once('exit', remove);
  try {
    return await trial(folder);
  } finally {
    process.off('exit', remove);
    remove();
  }
}

/** Runs a trial in a copy of `steps/`, where the reference stands in for these steps. */
export function inCopyOfSteps<T>(root: string, standIns: readonly Step[], trial: Trial<T>, of = 'steps'): Promise<T> {
  return inScratchFolder(root, (folder) => {
    copyFolder(resolve(root, of), folder);
    for (const step of standIns) replaceFile(join(folder, fileOf(step)), solutionOf(root, step));
    return trial(folder);
  });
}
