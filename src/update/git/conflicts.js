// @ts-check
// Plain JavaScript, because a conflict in the workshop's own files keeps TypeScript from loading.
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import {
  git,
  identityFlags,
  isAncestor,
  pendingAutostash,
  rebaseDetail,
  unfinishedOperation,
} from '../../platform/process/git.js';
import { courseBranch, fetchedCommits, isInLargerRepository, isStepCode, STEP_TEST } from './course-branch.js';

export const PULL = 'node rumor update --pull';
export const MERGE_MESSAGE = 'Merge the course update';
export const BACKED_UP = 'Your work is backed up, and node rumor undo restores it.';
export const MOVING_TESTS = 'See "Add a test" in docs/grading.md for where your tests go.';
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
 * The unfinished operation, if it is anything other than a pull of the course's commits.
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
  return fetchedCommits(root).some((commit) => isAncestor(root, incoming, commit)) ? undefined : operation;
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
 * Whether an instructor may have added tests or their points to this file. Never in a student edition.
 * @param {string} root
 * @param {string} name
 */
export function mayHoldAddedTests(root, name) {
  if (existsSync(join(root, 'edition', 'edition.json'))) return false;
  return /^test\/(\d\d-[^/]+|(checks|support)\/.+)\.ts$/.test(name) || /^steps\/[^/]+\/step\.json$/.test(name);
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
  const names = unmerged.filter(({ name, hasMarkers }) => hasMarkers && !STEP_TEST.test(name)).map(({ name }) => name);
  if (names.length === 0) return undefined;
  const conflict = `git pull left a conflict in ${names.join(', ')}.\n${BACKED_UP}\n`;
  // A stash may conflict with work from the student's other computer, so neither side can be dropped.
  if (operation === undefined && (courseBranch(root)?.own !== undefined || fetchedCommits(root).length === 0)) {
    return withCommands(`${conflict}Edit out the conflict markers (<<<<<<<, =======, >>>>>>>), then run:`, []);
  }
  if (names.some((name) => mayHoldAddedTests(root, name))) {
    const advice = 'Keep the tests that you added, and edit out the conflict markers (<<<<<<<, =======, >>>>>>>).';
    return withCommands(`${conflict}${advice}\n${MOVING_TESTS} Then run:`, []);
  }
  const [local, incoming] = operation === 'merge' ? ['--ours', '--theirs'] : ['--theirs', '--ours'];
  const choices = [
    ...(names.some(isStepCode) ? ['keep your code in steps/'] : []),
    ...(names.every(isStepCode) ? [] : [`take the incoming version${names.some(isStepCode) ? ' of the rest' : ''}`]),
  ];
  const hasStash = pendingAutostash(root) !== undefined;
  return withCommands(
    conflict +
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
 * How a printed command that creates a commit must begin, because git may not know the user's name.
 * @param {string} root
 */
export function committingGit(root) {
  return ['git', ...identityFlags(root).map(quotePath)].join(' ');
}

/**
 * Quotes a path for the user to paste. Only double quotes work in cmd, but other shells expand `$` inside them.
 * @param {string} name
 */
export function quotePath(name) {
  if (/^[\w./-]+$/.test(name)) return name;
  return /[$`"!\\]/.test(name) ? `'${name.replaceAll("'", "'\\''")}'` : `"${name}"`;
}
