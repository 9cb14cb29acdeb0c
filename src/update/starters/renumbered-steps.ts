/** Moves a student's work to the new folder of a step that their instructor has renumbered. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { withStepNumber } from '../../course/content/gaps.ts';
import { readText } from '../../course/content/material.ts';
import { ALL_STEPS } from '../../course/content/course-steps.ts';
import { fileOf, type Step } from '../../course/content/step.ts';
import { knownStarters, readManifest } from '../../course/source/edition.ts';
import { isFile, PROVIDED_FILES } from '../../course/source/imported-files.ts';
import { filesBelow } from '../../platform/fs/copy-folder.ts';
import { changeTogether } from '../../platform/fs/change-together.ts';
import { removeFolder } from '../../platform/fs/remove.js';
import { deleteFile, replaceFile } from '../../platform/fs/replace-file.ts';
import { backUpReplaced } from '../../learner/progress/backup-folders.js';
import { moveHistory } from '../../learner/progress/catch-up-history.ts';
import { loadProgress, moveTo, STATE_FILE } from '../../learner/progress/store.ts';

/** The step that each former folder of this edition belongs to now. */
export function formerFolders(root: string): Map<string, Step> {
  const published = readManifest(root)?.steps ?? {};
  return new Map(
    ALL_STEPS.flatMap((step) => (published[step.folder]?.formerFolders ?? []).map((folder) => [folder, step] as const)),
  );
}

/**
 * Never replaces work in the new folder. Returns a sentence for each step that had work in its former one.
 *
 * @param from an older copy to take the work from, which is left unchanged
 */
export function followRenumbering(root: string, from = root): string[] {
  const sentences: string[] = [];
  let current: number | undefined;
  for (const [folder, step] of formerFolders(root)) {
    const [source, target] = [`steps/${folder}/${step.file}`, `steps/${fileOf(step)}`];
    if (!isFile(join(from, source))) continue;
    const isStarter = (text: string): boolean => knownStarters(root, step, text).includes(text);
    const work = withStepNumber(readText(from, source), step.number);
    if (isStarter(work)) continue;
    if (isFile(join(root, target)) && !isStarter(readText(root, target))) {
      sentences.push(`${folder} is now ${step.folder}. Both have your work, so only ${target} counts.`);
      continue;
    }
    const moved = from === root ? filesBelow(join(root, 'steps', folder)).map((name) => `steps/${folder}/${name}`) : [];
    const backedUp = backUpReplaced(root, [...moved, target]);
    const state = join(root, STATE_FILE);
    current ??= loadProgress(state).progress.current;
    function move(): void {
      moveHistory(root, from, `${folder}/${step.file}`, step);
      replaceFile(join(root, target), withCurrentImports(root, work));
      moveHelpers(root, from, folder, step);
      if (from === root) deleteFile(join(root, source));
      if (current === parseInt(folder, 10)) moveTo(state, step.number);
    }
    changeTogether(root, move, [state]);
    if (from === root && readdirSync(join(root, 'steps', folder)).length === 0)
      removeFolder(join(root, 'steps', folder));
    sentences.push(`${folder} is now ${step.folder}, so your work was moved to ${target}.`, ...backedUp);
  }
  return sentences;
}

/** For the commands that read a student's work, which may run after a pull without `update`. */
export function announceRenumbering(root: string): void {
  for (const sentence of followRenumbering(root)) process.stdout.write(`${sentence}\n`);
}

/** A file stays behind if the new folder already has one of that name. */
function moveHelpers(root: string, from: string, folder: string, step: Step): void {
  for (const name of filesBelow(join(from, 'steps', folder))) {
    const [source, target] = [join(from, 'steps', folder, name), join(root, 'steps', step.folder, name)];
    if (PROVIDED_FILES.test(basename(name)) || name === step.file || existsSync(target)) continue;
    replaceFile(target, readFileSync(source));
    if (from === root) deleteFile(source);
  }
}

function withCurrentImports(root: string, code: string): string {
  const steps = formerFolders(root);
  return code.replace(/(?<=['"]\.\.\/)[^/'"]+(?=\/)/g, (folder) => steps.get(folder)?.folder ?? folder);
}
