// @ts-check
// Plain JavaScript, because a conflict in the workshop's own files keeps TypeScript from loading.
import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';

export const PULL = 'git pull --no-rebase --no-edit --autostash';
/** Matches a conflict marker, both in JavaScript and in `git grep -E`. */
export const MARKER = '^(<{7} |>{7} |={7}\r?$)';
/** Variables of a git that started us, as from a hook, would lead to another repository. */
const LOCATION = /^GIT_(DIR|WORK_TREE|INDEX_FILE|COMMON_DIR|OBJECT_DIRECTORY|PREFIX)$/;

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
 * Returns undefined if git is missing or the command fails.
 * @param {string} root
 * @param {...string} args
 */
export function git(root, ...args) {
  const env = Object.fromEntries(Object.entries(process.env).filter(([name]) => !LOCATION.test(name)));
  try {
    return execFileSync('git', args, { cwd: root, env, encoding: 'utf8', stdio: 'pipe', maxBuffer: 64 << 20 });
  } catch {
    return undefined;
  }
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
  if (git(root, 'rev-parse', '--show-prefix')?.trim() !== '') return operation;
  if (operation === 'rebase' && git(root, 'reflog', '-1', '--format=%gs')?.startsWith('pull')) return undefined;
  if (operation !== 'merge') return operation;
  // An editor may have fetched newer commits since the pull.
  return git(root, 'merge-base', '--is-ancestor', 'MERGE_HEAD', '@{upstream}') === undefined ? operation : undefined;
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
 * @param {string} root
 */
export function describeManualConflicts(root) {
  const unmerged = unmergedFiles(root);
  if (unmerged.length === 0 || unrelatedOperation(root) !== undefined) return undefined;
  const operation = unfinishedOperation(root);
  if (operation === 'rebase') {
    return withCommands('A git rebase stopped at a conflict. To pull with a merge instead, run:', [
      'git rebase --abort',
      PULL,
    ]);
  }
  const names = unmerged
    .filter(({ name, hasMarkers }) => hasMarkers && !/^steps\/.+\.(test|spec)\.[cm]?[jt]sx?$/.test(name))
    .map(({ name }) => name);
  if (names.length === 0) return undefined;
  const [local, incoming] = operation === 'merge' ? ['--ours', '--theirs'] : ['--theirs', '--ours'];
  /** @param {string} name */
  const isWork = (name) => /^steps\/.+\/.+\.ts$/.test(name);
  const choices = [
    ...(names.some(isWork) ? ['keep your code in steps/'] : []),
    ...(names.every(isWork) ? [] : [`take the incoming version${names.some(isWork) ? ' of the rest' : ''}`]),
  ];
  const kept = names.every(isWork) ? '' : ` (yours stays in git's ${operation === 'merge' ? 'history' : 'stash'})`;
  const hasStash = git(root, 'rev-parse', '--verify', 'MERGE_AUTOSTASH') !== undefined;
  return withCommands(
    `git pull left a conflict in ${names.join(', ')}.\n` +
      (hasStash ? 'Your uncommitted work is put aside, and comes back once this is resolved.\n' : '') +
      'Either edit out the conflict markers (<<<<<<<, =======, >>>>>>>) and run node rumor update again,\n' +
      `or ${choices.join(' and ')}${kept}:`,
    names.map((name) => `git checkout ${isWork(name) ? local : incoming} -- ${quotePath(name)}`),
  );
}

/**
 * @param {string} advice
 * @param {readonly string[]} commands
 */
export function withCommands(advice, commands) {
  return [advice, ...[...commands, 'node rumor update'].map((command) => `  ${command}`)].join('\n');
}

/**
 * Quotes a path for the user to paste. Only double quotes work in cmd, but other shells expand `$` inside them.
 * @param {string} name
 */
export function quotePath(name) {
  if (/^[\w./-]+$/.test(name)) return name;
  return /[$`"!\\]/.test(name) ? `'${name.replaceAll("'", "'\\''")}'` : `"${name}"`;
}
