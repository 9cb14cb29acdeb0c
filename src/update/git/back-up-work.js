// @ts-check
// Backs up every version of a student's work that a git command could discard. Plain JavaScript, like conflicts.js.
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import {
  gitFields,
  pendingAutostash,
  readBlob,
  readTree,
  resolveRevision,
  snapshot,
  unfinishedOperation,
} from '../../platform/process/git.js';
import { backUpContents, isRegularFile } from '../../learner/progress/backup-folders.js';
import { MARKER, unmergedFiles } from './conflicts.js';
import { courseBase, fetchedCommits, isStepCode } from './course-branch.js';

/** @typedef {import('../../platform/process/git.js').Files} Files */

/** Holds the files whose conflict markers would stop the workshop from running if `undo` restored them. */
const CONFLICT_BACKUPS = '.workshop/conflicts';

/**
 * The tracked files, the untracked ones in `steps/`, and any that a file of `incoming` would replace, as a tree.
 * @param {string} root
 * @param {string} [incoming] a commit
 */
export function snapshotWork(root, incoming) {
  // Where the file system ignores case, a tracked file also exists under its other spellings.
  const tracked = new Set(gitFields(root, 'ls-files', '-z').map((name) => name.toLowerCase()));
  const added = [...readTree(root, incoming).keys()].filter((name) => !tracked.has(name.toLowerCase()));
  const inSteps = gitFields(root, 'ls-files', '-z', '--others', '--exclude-standard', '--', 'steps');
  const untracked = [...inSteps, ...added].filter((name) => isRegularFile(join(root, name)));
  return snapshot(root, untracked);
}

/**
 * The regular files of `files` whose version is in none of `known`, with their contents.
 * @param {string} root
 * @param {Files} files
 * @param {readonly Files[]} known
 */
export function newContents(root, files, known) {
  /** @type {Map<string, Buffer>} */
  const contents = new Map();
  for (const [name, entry] of files) {
    if (!entry?.mode.startsWith('100') || known.some((tree) => tree.get(name)?.id === entry.id)) continue;
    contents.set(name, readBlob(root, entry.id));
  }
  return contents;
}

/**
 * The files that a stash changed or added. Its third parent holds any untracked ones.
 * @param {string} root
 * @param {string} stash
 */
export function stashedContents(root, stash) {
  const files = new Map([...readTree(root, stash), ...readTree(root, resolveRevision(root, `${stash}^3`))]);
  return newContents(root, files, [readTree(root, `${stash}^`)]);
}

/**
 * Returns the backup's name. Versions that were only staged get a backup of their own.
 * @param {string} root
 * @param {string} stash
 */
export function backUpStash(root, stash) {
  const staged = readTree(root, resolveRevision(root, `${stash}^2`));
  const known = [readTree(root, stash), readTree(root, `${stash}^`)];
  backUpContents(root, newContents(root, staged, known), 'git put your staged work aside');
  return backUpContents(root, stashedContents(root, stash), 'git put your work aside');
}

/**
 * Backs up the stashed and staged versions, and last the files on disk, so that `undo` restores those first.
 * @param {string} root
 */
export function backUpWork(root) {
  const stash = pendingAutostash(root);
  if (stash !== undefined) backUpStash(root, stash);
  const [latest] = fetchedCommits(root);
  const base = (latest && courseBase(root, latest)) ?? 'HEAD';
  const provided = [latest, base, resolveRevision(root, 'MERGE_HEAD')].map((commit) => readTree(root, commit));
  const working = readTree(root, snapshotWork(root, latest));
  /** @type {Files} */
  const staged = new Map();
  for (const entry of gitFields(root, 'ls-files', '-z', '--stage')) {
    const [, mode = '', id = '', name] = /^(\d+) (\w+) 0\t(.+)/s.exec(entry) ?? [];
    if (name !== undefined) staged.set(name, { mode, id });
  }
  const onlyInIndex = newContents(root, staged, [...provided, working, readTree(root, 'HEAD')]);
  const onDisk = new Map();
  // Git's copy may have other line endings.
  for (const name of newContents(root, working, provided).keys()) onDisk.set(name, readFileSync(join(root, name)));
  for (const { name, local, hasMarkers } of unmergedFiles(root)) {
    if (local !== undefined) onlyInIndex.set(name, readBlob(root, local));
    if (!hasMarkers || isStepCode(name)) continue;
    const copy = join(root, CONFLICT_BACKUPS, `${name}.${working.get(name)?.id.slice(0, 7)}`);
    mkdirSync(dirname(copy), { recursive: true });
    writeFileSync(copy, readFileSync(join(root, name)));
    onDisk.set(name, ownSideOf(root, name));
  }
  backUpContents(root, onlyInIndex, 'update (staged or conflicting versions)');
  backUpContents(root, onDisk, 'update');
}

/**
 * A conflicted file with the student's side of each conflict, and whatever they have written around them since.
 * @param {string} root
 * @param {string} name
 */
function ownSideOf(root, name) {
  const conflict = /^<{7} [^\n]*\n([^]*?)(?:^\|{7} [^]*?)?^={7}\r?\n([^]*?)^>{7} [^\n]*\n?/gm;
  const side = unfinishedOperation(root) === 'merge' ? '$1' : '$2';
  const text = readFileSync(join(root, name), 'latin1').replace(conflict, side);
  // A half-resolved conflict leaves single markers behind.
  return Buffer.from(text.replace(new RegExp(`${MARKER}.*`, 'gm'), ''), 'latin1');
}
