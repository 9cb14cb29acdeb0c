// @ts-check
// Plain JavaScript, because a conflict in the workshop's own files keeps TypeScript from loading.
import { existsSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { git, isAncestor, resolveRevision } from '../../platform/process/git.js';
import { fetchedCommits, isInLargerRepository, rebaseDetail } from './course-branch.js';

export const PULL = 'node rumor update --pull';
export const BACKED_UP = 'Your work is backed up, and node rumor undo restores it.';
/** Matches a conflict marker, both in JavaScript and in `git grep -E`. */
export const MARKER = '^(<{7} |>{7} |={7}\r?$)';

/**
 * A file that git could not merge. Each version is a blob ID, and is absent if that side has no such file.
 * @typedef {object} UnmergedFile
 * @property {string} name
 * @property {string} [base]
 * @property {string} [local] the learner's version
 * @property {string} [incoming] the version that was pulled
 * @property {boolean} hasMarkers
 */

/**
 * Whether a file is code in a step's folder, where the student's version wins a conflict.
 * @param {string} name
 */
export function isStepCode(name) {
  return /^steps\/.+\/.+\.[cm]?[jt]sx?$/.test(name);
}

/**
 * The work that a pull has put aside and not yet restored. `git stash list` does not show it.
 * @param {string} root
 */
export function pendingAutostash(root) {
  return rebaseDetail(root, 'autostash') ?? resolveRevision(root, 'MERGE_AUTOSTASH');
}

/** Each operation's entry in the git folder, while it is unfinished. */
const OPERATIONS = /** @type {const} */ ([
  ['rebase-merge', 'rebase'],
  ['rebase-apply', 'rebase'],
  ['MERGE_HEAD', 'merge'],
  ['CHERRY_PICK_HEAD', 'cherry-pick'],
  ['REVERT_HEAD', 'revert'],
]);

/**
 * The operation that git has left unfinished. A conflict without one comes from applying a stash.
 * @param {string} root
 */
export function unfinishedOperation(root) {
  const folder = git(root, 'rev-parse', '--git-dir')?.trim();
  if (folder === undefined) return undefined;
  return OPERATIONS.find(([name]) => existsSync(resolve(root, folder, name)))?.[1];
}

/**
 * The unfinished operation, if it is anything other than a pull of the branch that this one tracks.
 * @param {string} root
 */
export function unrelatedOperation(root) {
  const operation = unfinishedOperation(root);
  if (operation === undefined) return undefined;
  // In a larger repository, a pull also brings changes that have nothing to do with the course.
  if (isInLargerRepository(root) || (operation !== 'merge' && operation !== 'rebase')) return operation;
  if (operation === 'rebase') {
    const start = git(root, 'reflog', '-1', '--format=%gs', '--grep-reflog=: checkout ');
    if (!start?.startsWith('pull')) return operation;
  }
  const incoming = rebaseDetail(root, 'onto') ?? 'MERGE_HEAD';
  // An editor may have fetched newer or amended commits since the pull.
  const isPull = ['@{upstream}', ...fetchedCommits(root)].some((commit) => isAncestor(root, incoming, commit));
  return isPull ? undefined : operation;
}

/**
 * @param {string} root
 * @returns {UnmergedFile[]}
 */
export function unmergedFiles(root) {
  const entries = [...(git(root, 'ls-files', '--unmerged', '-z') ?? '').matchAll(/\d+ (\w+) ([123])\t([^\0]+)/g)];
  if (entries.length === 0) return [];
  // Stage 2 is HEAD, which is the learner's side only in a merge.
  const [local, incoming] = unfinishedOperation(root) === 'merge' ? ['2', '3'] : ['3', '2'];
  return [...new Set(entries.map((entry) => String(entry[3])))].map((name) => {
    /** @param {string | undefined} stage */
    const blob = (stage) => entries.find((entry) => entry[3] === name && entry[2] === stage)?.[1];
    const file = join(root, name);
    const hasMarkers = existsSync(file) && new RegExp(MARKER, 'm').test(readFileSync(file, 'utf8'));
    return { name, base: blob('1'), local: blob(local), incoming: blob(incoming), hasMarkers };
  });
}

/**
 * The commands that settle the conflicts which `update` cannot settle itself. Undefined if there are none.
 * Call `backUpWork` before printing them.
 * @param {string} root
 */
export function describeManualConflicts(root) {
  const unmerged = unmergedFiles(root);
  if (unmerged.length === 0 || unrelatedOperation(root) !== undefined) return undefined;
  const operation = unfinishedOperation(root);
  const names = unmerged
    .filter(({ name, hasMarkers }) => hasMarkers && !/^steps\/.+\.(test|spec)\.[cm]?[jt]sx?$/.test(name))
    .map(({ name }) => name);
  if (names.length === 0) return undefined;
  const [local, incoming] = operation === 'merge' ? ['--ours', '--theirs'] : ['--theirs', '--ours'];
  const choices = [
    ...(names.some(isStepCode) ? ['keep your code in steps/'] : []),
    ...(names.every(isStepCode) ? [] : [`take the incoming version${names.some(isStepCode) ? ' of the rest' : ''}`]),
  ];
  const hasStash = pendingAutostash(root) !== undefined;
  return withCommands(
    `git pull left a conflict in ${names.join(', ')}.\n${BACKED_UP}\n` +
      (hasStash ? 'Your uncommitted work is put aside, and comes back once this is resolved.\n' : '') +
      'Either edit out the conflict markers (<<<<<<<, =======, >>>>>>>) and run node rumor update again,\n' +
      `or ${choices.join(' and ')}:`,
    names.map((name) => `git checkout ${isStepCode(name) ? local : incoming} -- ${quotePath(name)}`),
  );
}

/**
 * @param {string} advice
 * @param {readonly string[]} commands
 * @param {string} [last] the command that continues the update
 */
export function withCommands(advice, commands, last = 'node rumor update') {
  return [advice, ...[...commands, last].map((command) => `  ${command}`)].join('\n');
}

/**
 * Quotes a path for the user to paste. Only double quotes work in cmd, but other shells expand `$` inside them.
 * @param {string} name
 */
export function quotePath(name) {
  if (/^[\w./-]+$/.test(name)) return name;
  return /[$`"!\\]/.test(name) ? `'${name.replaceAll("'", "'\\''")}'` : `"${name}"`;
}
