/**
 * Copies of the learner's files, made before something replaces them: `.workshop/backups/<number>_<time>/`.
 * The number says which is later. A clock does not: it may be set back.
 */
import { existsSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { filesIn } from '../../course/content/material.ts';
import { fileTrouble } from '../../platform/fs/file-errors.ts';
import { makeFolder } from '../../platform/fs/files.ts';
import { removeFile, removeFolder } from '../../platform/fs/remove.js';
import { replaceFile } from '../../platform/fs/replace-file.ts';
import { ALL_STEPS, fileOf, type Step } from '../../course/content/steps.ts';

/** What a backup was made for. */
export interface Reason {
  /** What replaced the files: `reset`. */
  readonly why: string;
  /** The backup that was brought back then, when it was an undo that walked to it. */
  readonly undid?: string;
  /** The step that the learner was at, where what replaced the files led to another one. */
  readonly at?: number;
}

export interface Backup extends Reason {
  readonly name: string;
  /** The steps whose files it holds. */
  readonly steps: readonly Step[];
}

export const BACKUPS = '.workshop/backups';
const ABOUT = 'about.json';

/**
 * Copies the files of `steps`. Answers with the folder, relative to the root; undefined if none of them is
 * there. What the backup is for is written last: one that does not say it is half-made, and no backup.
 */
export function backUp(root: string, steps: readonly Step[], now: Date, reason: Reason): string | undefined {
  const there = steps.filter((step) => existsSync(join(root, 'steps', fileOf(step))));
  if (there.length === 0) return undefined;
  const folder = newFolder(root, now);
  try {
    for (const step of there) replaceFile(join(root, folder, fileOf(step)), readFileSync(join(root, 'steps', fileOf(step))));
    replaceFile(join(root, folder, ABOUT), `${JSON.stringify(reason, null, 2)}\n`);
    return folder;
  } catch (error) {
    dropBackup(root, folder);
    throw error;
  }
}

/** Removes a backup that is of no use. Best effort: one that stays does no harm. */
export function dropBackup(root: string, folder: string): void {
  try {
    // First what makes it a backup: it may be that not all of it can be removed.
    removeFile(join(root, folder, ABOUT));
    removeFolder(join(root, folder));
  } catch {
    // Undo passes over what is like the files already, and over what is half-made.
  }
}

/** All backups, the oldest first. */
export function backupsIn(root: string): Backup[] {
  return names(root)
    .filter((name) => numberOf(name) === 0 || existsSync(join(root, BACKUPS, name, ABOUT)))
    .map((name) => ({
      name,
      steps: ALL_STEPS.filter((step) => existsSync(join(root, BACKUPS, name, fileOf(step)))),
      ...reasonIn(join(root, BACKUPS, name, ABOUT)),
    }))
    .filter(({ steps }) => steps.length > 0);
}

/** In the order in which they were made. */
function names(root: string): string[] {
  if (statSync(join(root, BACKUPS), { throwIfNoEntry: false })?.isDirectory() !== true) return [];
  return filesIn(root, BACKUPS).sort((a, b) => numberOf(a) - numberOf(b) || (a < b ? -1 : 1));
}

/** Older versions of the workshop gave no numbers: 0. */
function numberOf(name: string): number {
  return Number(/^(\d+)_/.exec(name)?.[1] ?? 0);
}

/** The file of a step as a backup holds it, byte for byte: it may be in any encoding. */
export function bytesIn(root: string, { name }: Backup, step: Step): Buffer {
  return readFileSync(join(root, BACKUPS, name, fileOf(step)));
}

/** A backup of an older version says nothing about itself. */
function reasonIn(file: string): Reason {
  try {
    const { why, undid, at } = JSON.parse(readFileSync(file, 'utf8')) as { why?: unknown; undid?: unknown; at?: unknown };
    return { why: typeof why === 'string' ? why : 'unknown', undid: typeof undid === 'string' ? undid : undefined, at: ALL_STEPS.find(({ number }) => number === at)?.number };
  } catch {
    return { why: 'unknown' };
  }
}

/** A folder with the next number. The time in its name is for people. */
function newFolder(root: string, now: Date): string {
  const time = now.toISOString().replace('T', '_').replaceAll(':', '-').replace('Z', '');
  try {
    const number = Math.max(0, ...names(root).map(numberOf)) + 1;
    const folder = `${BACKUPS}/${String(number).padStart(4, '0')}_${time}`;
    makeFolder(join(root, folder));
    return folder;
  } catch (error) {
    throw fileTrouble(error, join(root, BACKUPS)) ?? error;
  }
}
