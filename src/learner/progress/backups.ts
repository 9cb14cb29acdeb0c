/**
 * Copies of the learner's files, made before something replaces them: `.workshop/backups/<number>_<time>/`.
 * The number says which is later. A clock does not: it may be set back.
 */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import * as v from 'valibot';
import { fileTrouble } from '../../platform/fs/file-errors.ts';
import { makeFolder } from '../../platform/fs/files.ts';
import { removeFile, removeFolder } from '../../platform/fs/remove.js';
import { replaceFile } from '../../platform/fs/replace-file.ts';
import { ALL_STEPS, COURSE_STEPS } from '../../course/content/course-steps.ts';
import { fileOf, type Step } from '../../course/content/step.ts';
import { ABOUT, backupNames, BACKUPS, nextFolder, numberOf, pathInBackup, readAbout } from './backup-folders.js';
import { RECORD_FILE } from '../../course/content/submission-record.ts';
import { pathOf } from '../model/record/record.ts';
import { ifValid, validItems, type Shape } from '../../platform/schema.ts';

/** A backup's `about.json`. The first backups have none. */
const About = v.object({
  /** The command that replaced the files, such as `reset`. */
  why: v.fallback(v.string(), 'unknown'),
  /** The backup that an undo restored. */
  undid: ifValid(v.string()),
  /** The step that the learner was at, if the command led to another. */
  at: ifValid(v.picklist(COURSE_STEPS.map(({ number }) => number))),
  /** Present if these files were offered by an import, and never replaced the learner's. It identifies their contents. */
  declined: ifValid(v.string()),
  /** Present if the backup has more than step files. Paths are relative to the root. */
  files: validItems(v.string()),
});

/** What a backup was made for. */
export type Reason = Omit<Shape<typeof About>, 'files'>;

export function aboutBackup(root: string, name: string): Shape<typeof About> {
  return v.parse(About, readAbout(root, name));
}

export interface Backup extends Reason {
  readonly name: string;
  /** The steps whose files it holds. */
  readonly steps: readonly Step[];
  /** Its other files, such as tests and helpers, relative to the root. */
  readonly others: readonly string[];
}

export { BACKUPS };

/** The backup that an undo restored. `why` is part of the stored backup format. */
export function restoredBackup({ why, undid }: Reason): string | undefined {
  return undid ?? /^undo to (.+)/.exec(why)?.[1];
}

/**
 * Copies the files of `steps`. Answers with the folder, relative to the root; undefined if none of them is
 * there. What the backup is for is written last: one that does not say it is half-made, and no backup.
 */
export function backUp(root: string, steps: readonly Step[], now: Date, reason: Reason, others: readonly string[] = []): string | undefined {
  const there = [...steps.map(pathOf), ...others].filter((file) => existsSync(join(root, file)));
  return writeBackup(root, new Map(there.map((file) => [file, readFileSync(join(root, file))])), now, reason, others.length > 0);
}

/** `contents` is by path, relative to the root. `hasOthers` says whether it has more than step files. */
export function writeBackup(root: string, contents: ReadonlyMap<string, Buffer>, now: Date, reason: Reason, hasOthers: boolean): string | undefined {
  if (contents.size === 0) return undefined;
  const folder = newFolder(root, now);
  try {
    for (const [file, bytes] of contents) replaceFile(join(root, folder, pathInBackup(file)), bytes);
    replaceFile(join(root, folder, ABOUT), `${JSON.stringify({ ...reason, files: hasOthers ? [...contents.keys()] : undefined }, null, 2)}\n`);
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
  return backupNames(root)
    .filter((name) => numberOf(name) === 0 || existsSync(join(root, BACKUPS, name, ABOUT)))
    .map((name) => ({
      name,
      steps: ALL_STEPS.filter((step) => existsSync(join(root, BACKUPS, name, fileOf(step)))),
      others: othersIn(root, name),
      ...reasonIn(root, name),
    }))
    .filter(({ steps, others }) => steps.length + others.length > 0);
}

function othersIn(root: string, name: string): string[] {
  const files = aboutBackup(root, name).files;
  // The catch-up history is restored step by step, with the step files.
  const managed = [...ALL_STEPS.map(pathOf), `steps/${RECORD_FILE}`];
  return files
    .filter((file) => !managed.includes(file) && !file.split(/[\\/]/).includes('..'))
    .filter((file) => existsSync(join(root, BACKUPS, name, pathInBackup(file))));
}

export function otherContents(root: string, { name, others }: Backup): Map<string, Buffer> {
  return new Map(others.map((file) => [file, readFileSync(join(root, BACKUPS, name, pathInBackup(file)))]));
}

/** The file of a step as a backup holds it, byte for byte: it may be in any encoding. */
export function bytesIn(root: string, { name }: Backup, step: Step): Buffer {
  return readFileSync(join(root, BACKUPS, name, fileOf(step)));
}

function reasonIn(root: string, name: string): Reason {
  const { why, undid, at, declined } = aboutBackup(root, name);
  return { why, undid, at, declined };
}

/** A folder with the next number. The time in its name is for people. */
function newFolder(root: string, now: Date): string {
  try {
    const folder = nextFolder(root, now);
    makeFolder(join(root, folder));
    return folder;
  } catch (error) {
    throw fileTrouble(error, join(root, BACKUPS)) ?? error;
  }
}
