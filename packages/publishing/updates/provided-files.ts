/** Adds, replaces and removes the files that a course provides, as its edition's history says. */
import { readdirSync } from 'node:fs';
import { dirname, isAbsolute, join, relative } from 'node:path';
import { ALL_STEPS } from '../../../src/course/content/course-steps.ts';
import { helpersOf, isFile } from '../../../src/course/source/imported-files.ts';
import { isOwnTest } from '../../../src/course/source/test-names.ts';
import { readIfThere } from '../../../src/platform/fs/files.ts';
import { removeFile, removeFolder } from '../../../src/platform/fs/remove.js';
import { replaceFile } from '../../../src/platform/fs/replace-file.ts';
import { slashed } from '../../../src/platform/fs/slashed.ts';
import { testFileBeside } from '../../../src/platform/fs/write-with-backup.ts';
import { git } from '../../../src/platform/process/git.js';
import { checksumOf } from '../../../src/course/files/release-files.ts';
import { checksum } from '../../../src/platform/fs/checksum.ts';
import { readHistory } from '../edition/file-history.ts';
import { describeDelivery } from '../../../src/update/starters/refresh-starters.ts';

/** Returns a test for whether a file of the copy `from` is one that this edition has since replaced or withdrawn. */
export function supersededIn(root: string, from: string): (name: string) => boolean {
  const { earlier } = readHistory(root);
  return (name) => earlier[name]?.includes(checksumOf(from, name) ?? '') === true;
}

/** Backs up files before they are replaced or removed. Returns sentences that name them. */
export type BackUp = (names: readonly string[]) => string[];

/** Adds or updates the provided helpers, unless the student has changed them. Returns a sentence for each. */
export function deliverHelpers(root: string, backUp: BackUp): string[] {
  const { earlier, helpers } = readHistory(root);
  const isSuperseded = supersededIn(root, root);
  const sentences: string[] = [];
  for (const [name, text] of Object.entries(helpers)) {
    const present = checksumOf(root, name);
    if (!isInside(name) || present === checksum(Buffer.from(text))) continue;
    if (present === undefined || isSuperseded(name)) {
      sentences.push(present === undefined ? describeDelivery(root, name) : `Updated ${name}.`, ...backUp([name]));
      replaceFile(join(root, name), text);
    } else if (earlier[name] === undefined || wasPulled(root, name, text)) {
      continue;
    } else if (isOwnTest(name)) {
      sentences.push(...deliverTests(root, name, text));
    } else {
      sentences.push(`Kept ${name}, which you changed. To get the course's version, delete it and update again.`);
    }
  }
  return sentences;
}

/** If the branch has had the course's version, a merge has combined it with the student's. */
function wasPulled(root: string, name: string, text: string): boolean {
  const commits = git(root, 'rev-list', '--full-history', 'HEAD', '--', name)?.match(/\w+/g) ?? [];
  return commits.some((commit) => git(root, 'show', `${commit}:./${name}`) === text);
}

/** If the student's file lacks some of the course's lines, the course's version goes beside it. */
function deliverTests(root: string, name: string, text: string): string[] {
  const present = new Set(readIfThere(join(root, name))?.split(/\r?\n/));
  const copy = testFileBeside(name, 'course', text);
  if (text.split(/\r?\n/).every((line) => present.has(line)) || isFile(join(root, copy))) return [];
  replaceFile(join(root, copy), text);
  return [`Kept ${name}, which you changed, and added the course's version as ${copy}.`];
}

/** Removes the withdrawn files, unless the student has changed them or a step still imports them. */
export function removeWithdrawn(root: string, backUp: BackUp): string[] {
  const present = readHistory(root).withdrawn.filter((name) => isInside(name) && isFile(join(root, name)));
  const imported = ALL_STEPS.flatMap((step) => helpersOf(join(root, 'steps'), step, root));
  const isImported = (name: string): boolean => imported.some((file) => slashed(relative(root, file)) === name);
  const isSuperseded = supersededIn(root, root);
  const removed = present.filter((name) => isSuperseded(name) && !isImported(name));
  const backedUp = backUp(removed);
  for (const name of removed) removeWithEmptyFolders(root, name);
  const sentences = present
    .filter((name) => !removed.includes(name))
    .map(
      (name) => `Kept ${name}, which the course withdrew, because you ${isImported(name) ? 'import' : 'changed'} it.`,
    );
  if (removed.length === 0) return sentences;
  return [
    `Removed ${removed.length === 1 ? removed[0] : `${removed.length} files`}, which the course withdrew.`,
    ...backedUp,
    ...sentences,
  ];
}

function removeWithEmptyFolders(root: string, name: string): void {
  removeFile(join(root, name));
  for (let folder = dirname(name); folder !== '.'; folder = dirname(folder)) {
    if (readdirSync(join(root, folder)).length > 0) return;
    removeFolder(join(root, folder));
  }
}

function isInside(name: string): boolean {
  return !isAbsolute(name) && !name.split(/[\\/]/).includes('..');
}
