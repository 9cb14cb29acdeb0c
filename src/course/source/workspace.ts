/** A workspace is a disposable folder, laid out like `steps/`, that mixes learner and reference code. */
import { join, resolve } from 'node:path';
import { readFileSync, mkdtempSync } from 'node:fs';
import { filesBelow } from '../../platform/fs/copy-folder.ts';
import { removeFile, removeFolder } from '../../platform/fs/remove.js';
import { stepsBefore } from '../content/course-steps.ts';
import { fileOf, type Step } from '../content/step.ts';
import { isFile, solutionHelpers } from './imported-files.ts';
import { makeFolder } from '../../platform/fs/files.ts';
import { solutionOf } from '../content/material.ts';
import { replaceFile } from '../../platform/fs/replace-file.ts';

export interface WorkspaceContents {
  /** Files to copy, relative to `from`; by default, all of them. */
  readonly copy?: { readonly from: string; readonly files?: readonly string[] };
  /** Step files to write instead of copying them. */
  readonly sources: ReadonlyMap<Step, string>;
}

/** Creates or refreshes a workspace. A listed file that no longer exists is removed from the workspace too. */
export function buildWorkspace(folder: string, { copy, sources }: WorkspaceContents): void {
  if (copy !== undefined) {
    const replaced = new Set([...sources.keys()].map((step) => join(folder, fileOf(step))));
    for (const file of copy.files ?? filesBelow(copy.from)) {
      const original = join(copy.from, file);
      const target = join(folder, file);
      if (replaced.has(target)) continue;
      if (isFile(original)) replaceFile(target, readFileSync(original));
      else removeFile(target);
    }
  }
  for (const [step, source] of sources) replaceFile(join(folder, fileOf(step)), source);
}

/** Builds a workspace with `source` for `step`, and the reference solutions for the steps before it. */
export function writeSteps(root: string, folder: string, step: Step, source: string): void {
  const sources = referenceSources(root, withSolutions(root, stepsBefore(step))).set(step, source);
  const copy = { from: join(root, 'solutions'), files: solutionHelpers(root, [...sources.keys()]) };
  buildWorkspace(folder, { copy, sources });
}

/** An instructor may have withheld or deleted the solution of an earlier step that a later one does not need. */
function withSolutions(root: string, steps: readonly Step[]): Step[] {
  return steps.filter((step) => isFile(join(root, 'solutions', fileOf(step))));
}

function referenceSources(root: string, steps: readonly Step[]): Map<Step, string> {
  return new Map(steps.map((step) => [step, solutionOf(root, step)]));
}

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

/** Runs a trial in a copy of `steps/` that uses the reference solutions for the `replaced` steps. */
export function inCopyOfSteps<T>(root: string, replaced: readonly Step[], trial: Trial<T>, of = 'steps'): Promise<T> {
  return inScratchFolder(root, (folder) => {
    buildWorkspace(folder, { copy: { from: resolve(root, of) }, sources: referenceSources(root, replaced) });
    return trial(folder);
  });
}
