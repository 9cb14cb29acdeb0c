import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { readText } from '../../course/content/material.ts';
import { ALL_STEPS } from '../../course/content/course-steps.ts';
import { fileOf } from '../../course/content/step.ts';
import { readManifest } from '../../course/source/edition.ts';
import { isFile } from '../../course/source/imported-files.ts';
import { restoreComments } from '../../course/source/withheld-comments.ts';
import { replaceFile } from '../../platform/fs/replace-file.ts';
import { followRenumbering } from './renumbered-steps.ts';
import { git } from '../../platform/process/git.js';

/**
 * A student edition delivers corrected starters in its manifest, so even a new clone can have old ones in `steps/`.
 * Replaces those that the learner has not edited. They need no backup, because they hold no work.
 */
export function refreshStarters(root: string): void {
  // A student who pulls and skips `update` must not begin a renumbered step again.
  followRenumbering(root);
  const manifest = readManifest(root);
  for (const step of ALL_STEPS) {
    const [current, ...earlier] = manifest?.steps[step.folder]?.starters ?? [];
    const name = `steps/${fileOf(step)}`;
    if (current === undefined || !isFile(join(root, name))) continue;
    const text = readText(root, name);
    if (earlier.some((starter) => restoreComments(starter, text) === text)) replaceFile(join(root, name), current);
  }
}

/** A repository made from a template is updated without its step files, so a new step has none. Returns their names. */
export function addMissingStarters(root: string): string[] {
  const added: string[] = [];
  for (const step of ALL_STEPS) {
    const starter = readManifest(root)?.steps[step.folder]?.starters[0];
    const name = `steps/${fileOf(step)}`;
    if (starter === undefined || existsSync(join(root, name))) continue;
    replaceFile(join(root, name), starter);
    added.push(name);
  }
  return added;
}

/** The sentence for a file that was missing. Only a repository can lack a file that it never had. */
export function describeDelivery(root: string, name: string): string {
  const isNew = existsSync(join(root, '.git')) && !git(root, 'rev-list', '-1', 'HEAD', '--', name);
  return isNew ? `Added ${name}.` : `Restored ${name}, which was missing from your copy.`;
}
