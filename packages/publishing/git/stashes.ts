/** Finds and restores the work that git has put aside. No stash is ever dropped. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { readIfThere } from '../../../src/platform/fs/files.ts';
import { removeFile } from '../../../src/platform/fs/remove.js';
import { replaceFile } from '../../../src/platform/fs/replace-file.ts';
import {
  git,
  pendingAutostash,
  readBlob,
  readTree,
  resolveRevision,
  runGit,
} from '../../../src/platform/process/git.js';
import { backUpReplaced, isRegularFile } from '../../../src/learner/progress/backup-folders.js';
import { backUpStash, backUpWork, stashedContents } from '../../../src/update/git/back-up-work.js';
import { courseBase, fetchedCommits, isStepCode } from '../../../src/update/git/course-branch.js';
import { followedRenames } from './merge-course.ts';
import { describeSplit, isStarter, mergeFile, RECORD } from './merge-file.ts';

/** The IDs of the stashes that `update` has dealt with, one per line. Later edits must not bring them back. */
const SETTLED_FILE = '.workshop/settled-stashes.txt';

export interface Stash {
  readonly id: string;
  /** Made by a pull, instead of by `git stash`. */
  readonly isAutomatic: boolean;
  /** The files in `steps/` that lack lines which the stash added. */
  readonly missing: readonly string[];
  /** Those of them that have not been worked on since. */
  readonly hidden: readonly string[];
}

/** The entries of git's stash list that `update` has not dealt with, newest first. */
export function unsettledStashes(root: string): Stash[] {
  const settled = readIfThere(join(root, SETTLED_FILE)) ?? '';
  const entries = [
    ...(git(root, 'reflog', 'show', '--format=%H %gs', 'refs/stash', '--') ?? '').matchAll(/^(\w+) (.*)/gm),
  ];
  return entries.flatMap(([, id = '', subject = '']) => {
    if (settled.includes(id)) return [];
    const isAutomatic = /(^|: )autostash$/.test(subject);
    const missing = missingWork(root, id);
    const hidden = missing.filter((name) => isUnstarted(root, name) || (isAutomatic && isAsIn(root, `${id}^`, name)));
    return [{ id, isAutomatic, missing, hidden }];
  });
}

export function missingWork(root: string, stash: string): string[] {
  const renames = followedRenames(root, `${stash}^`, 'HEAD');
  return [...stashedContents(root, stash)].flatMap(([oldName, bytes]) => {
    const name = renames.get(oldName) ?? oldName;
    if (!name.startsWith('steps/') || name === RECORD || isStarter(root, name, bytes)) return [];
    const known = new Set([versionIn(root, `${stash}^`, oldName), onDisk(root, name)].flatMap(linesOf));
    return linesOf(bytes).every((line) => known.has(line)) ? [] : [name];
  });
}

export function settleStash(root: string, id: string): void {
  const file = join(root, SETTLED_FILE);
  replaceFile(file, `${readIfThere(file) ?? ''}${id}\n`);
}

/** Restores what failed pulls put aside, and says where other stashed work is. No git operation may be under way. */
export function recoverStashes(root: string): string[] {
  const sentences: string[] = [];
  const orphan = pendingAutostash(root);
  if (orphan !== undefined) {
    for (const id of new Set([orphan, ...overwrittenAutostashes(root, orphan)]))
      sentences.push(...restoreStash(root, id));
    // This moves the stash to git's list. Otherwise the next commit would apply it again.
    runGit(root, ['merge', '--quit']);
  }
  for (const { id, isAutomatic, missing, hidden } of unsettledStashes(root)) {
    if (isAutomatic && hidden.length > 0) {
      sentences.push(...restoreStash(root, id));
      continue;
    }
    if (missing.length > 0) sentences.push(describeLeftAside(missing, backUpStash(root, id)));
    if (hidden.length === 0) settleStash(root, id);
  }
  return sentences;
}

/** Each failed pull overwrites git's only reference to the previous one's stash. Returns the newest first. */
function overwrittenAutostashes(root: string, latest: string): string[] {
  const settled = readIfThere(join(root, SETTLED_FILE)) ?? '';
  const dangling = git(root, 'fsck', '--connectivity-only')?.match(/(?<=^dangling commit )\w+/gm) ?? [];
  const input = [latest, ...dangling.filter((id) => !settled.includes(id))].join('\n');
  const log = runGit(root, ['log', '--no-walk', '--stdin', '--format=%H %P %s'], { input }).toString();
  return log.match(new RegExp(`^\\w+(?= ${resolveRevision(root, `${latest}^`)} .*: autostash$)`, 'gm')) ?? [];
}

/**
 * Unlike `git stash apply`, this restores every file that it can, and writes no conflict markers. In a conflict, the
 * student's newer code stays in the file, and the older code is in a backup. `isNewest` says that the stash is newer.
 */
export function restoreStash(root: string, id: string, { isNewest = false } = {}): string[] {
  backUpWork(root);
  const backup = backUpStash(root, id);
  const renames = followedRenames(root, `${id}^`, 'HEAD');
  const sentences: string[] = [];
  for (const [oldName, mine] of stashedContents(root, id)) {
    const name = renames.get(oldName) ?? oldName;
    const [base, theirs] = [versionIn(root, `${id}^`, oldName), onDisk(root, name)];
    let files =
      theirs === undefined || isSame(theirs, base) || isSame(theirs, mine)
        ? new Map([[name, mine]])
        : mergeFile(name, { mine, base, theirs });
    // The workshop also writes the record while the work that it describes is put aside.
    if (name === RECORD) {
      replaceFile(join(root, name), files?.get(name) ?? mine);
      continue;
    }
    if (files === undefined && isStepCode(name) && (isNewest || isUnstarted(root, name))) {
      files = new Map([[name, mine]]);
      sentences.push(`${name} had two conflicting versions; node rumor undo --list shows the backups.`);
    }
    if (files === undefined) {
      sentences.push(describeLeftAside([name], backup));
    } else if (files.size > 1 || !isSame(files.get(name), theirs)) {
      for (const [file, bytes] of files) replaceFile(join(root, file), bytes);
      sentences.push(`Restored your work in ${name}, which git had put aside.`, ...describeSplit(files));
    }
  }
  const kept = readTree(root, id);
  const deleted = [...readTree(root, `${id}^`).keys()].filter(
    (name) => !kept.has(name) && isAsIn(root, `${id}^`, name),
  );
  sentences.push(...backUpReplaced(root, deleted));
  for (const name of deleted) removeFile(join(root, name));
  settleStash(root, id);
  return sentences;
}

function describeLeftAside(names: readonly string[], backup: string | undefined): string {
  return `Git's stash has other work of yours in ${names.join(', ')}. To use it, run node rumor undo ${backup}`;
}

function isUnstarted(root: string, name: string): boolean {
  const bytes = onDisk(root, name);
  if (bytes === undefined || isStarter(root, name, bytes)) return true;
  const [latest] = fetchedCommits(root);
  const base = latest && courseBase(root, latest);
  return base !== undefined && isAsIn(root, base, name);
}

function isAsIn(root: string, commit: string, name: string): boolean {
  return isSame(onDisk(root, name), versionIn(root, commit, name));
}

function versionIn(root: string, commit: string, name: string): Buffer | undefined {
  const id = resolveRevision(root, `${commit}:./${name}`);
  return id === undefined ? undefined : readBlob(root, id);
}

function onDisk(root: string, name: string): Buffer | undefined {
  return isRegularFile(join(root, name)) ? readFileSync(join(root, name)) : undefined;
}

/** Latin-1 keeps every byte, whatever the file's encoding. */
function linesOf(bytes: Buffer | undefined): string[] {
  return bytes?.toString('latin1').split(/\r?\n/) ?? [];
}

function isSame(a: Buffer | undefined, b: Buffer | undefined): boolean {
  return a !== undefined && b !== undefined && linesOf(a).join('\n') === linesOf(b).join('\n');
}
