// @ts-check
// Runs git, asks for its state, and reads and writes its objects. Plain JavaScript, because a conflict can keep
// TypeScript from loading.
import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { removeFolder } from '../fs/remove.js';
import { throughCache } from './git-cache.js';

/** Variables of a git that started us, as from a hook, would lead to another repository. */
const LOCATION = /^GIT_(DIR|WORK_TREE|INDEX_FILE|COMMON_DIR|OBJECT_DIRECTORY|PREFIX)$/;
const TIMEOUT_MINUTES = 3;
const FALLBACK_IDENTITY = ['-c', 'user.name=Rumor Has It', '-c', 'user.email=update@rumor-has-it.invalid'];

/** @typedef {{ mode: string, id: string }} TreeEntry */
/** @typedef {Map<string, TreeEntry | undefined>} Files The entries by path. As a change, undefined deletes the file. */
/** @typedef {{ name: string, base?: TreeEntry, mine?: TreeEntry, theirs?: TreeEntry }} Conflict */

export class GitError extends Error {}

/**
 * Throws a {@link GitError} with git's own message, in English, if the command fails.
 * @param {string} root
 * @param {readonly string[]} args
 * @param {{ input?: string | Buffer, index?: string }} [options] `index` is a file to use instead of the real index
 * @returns {Buffer}
 */
export function runGit(root, args, options = {}) {
  return throughCache(root, args, () => spawnGit(root, args, options));
}

/** @type {typeof runGit} */
function spawnGit(root, args, { input, index } = {}) {
  const inherited = Object.fromEntries(Object.entries(process.env).filter(([name]) => !LOCATION.test(name)));
  const env = { ...inherited, GIT_INDEX_FILE: index, LC_ALL: 'C' };
  const options = { cwd: root, env, input, maxBuffer: 1 << 30, timeout: TIMEOUT_MINUTES * 60_000 };
  const { status, signal, stdout, stderr, error } = spawnSync('git', ['-c', 'core.safecrlf=false', ...args], options);
  if (status === 0) return stdout;
  if (error && 'code' in error && error.code === 'ETIMEDOUT') {
    throw new GitError(`no answer within ${TIMEOUT_MINUTES} minutes`);
  }
  if (signal !== null) throw new GitError('it was interrupted');
  // The cause is often on a line other than the fatal one, and `git merge` reports conflicts on standard output.
  const text = stderr?.toString().trim() || stdout?.toString().trim() || error?.message || `exit code ${status}`;
  throw new GitError(withoutCredentials(text.replace(/^(?:fatal|error): /, '')));
}

/**
 * Removes the user name, password and query from each URL in a text, because any of them may be an access token.
 * SSH needs its user name, which is no secret.
 * @param {string} text
 */
function withoutCredentials(text) {
  return text
    .replace(/(ssh:\/\/[^/\s:@]+):[^/\s]*@/g, '$1@')
    .replace(/(?<!ssh)(:\/\/)(?:[^/\s]*@)?([^\s?#']*)[^\s']*/g, '$1$2');
}

/**
 * Whether two addresses name the same repository, over any protocol.
 * @param {string} first
 * @param {string} second
 */
export function isSameRepository(first, second) {
  const [a, b] = [first, second].map((address) =>
    address
      .toLowerCase()
      .replace(/^\w+:\/\/(?:[^/]*@)?([^/:]*)(?::\d+)?\/|^(?:[^/]*@)?([^/:]+):\/?/, '$1$2/')
      .replace(/\/*(\.git)?\/*$/, ''),
  );
  return a === b;
}

/**
 * The address of each remote, by name and without credentials.
 * @param {string} root
 */
export function readRemotes(root) {
  const entries = (git(root, 'config', '--get-regexp', '^remote\\..*\\.url$') ?? '').matchAll(
    /^remote\.(\S+)\.url (.*)/gm,
  );
  return new Map([...entries].map(([, name = '', address = '']) => [name, withoutCredentials(address)]));
}

/**
 * Returns undefined if git is missing or the command fails.
 * @param {string} root
 * @param {...string} args
 */
export function git(root, ...args) {
  try {
    return runGit(root, args).toString();
  } catch {
    return undefined;
  }
}

/**
 * Git's reason for refusing to open the repository in this folder, for example because another user owns it.
 * @param {string} root
 */
export function whyRefused(root) {
  if (!existsSync(join(root, '.git')) || git(root, '--version') === undefined) return undefined;
  try {
    runGit(root, ['rev-parse', '--git-dir']);
    return undefined;
  } catch (error) {
    return /** @type {GitError} */ (error).message;
  }
}

/**
 * Runs a command that prints one object ID.
 * @param {Parameters<typeof runGit>} args
 */
export function gitId(...args) {
  return String(runGit(...args)).trim();
}

/**
 * Runs a command with `-z` among its arguments, and returns the fields that it prints.
 * @param {string} root
 * @param {...string} args
 */
export function gitFields(root, ...args) {
  return runGit(root, args).toString().split('\0').filter(Boolean);
}

/**
 * @param {string} root
 * @param {string} revision
 */
export function resolveRevision(root, revision) {
  return git(root, 'rev-parse', '--quiet', '--verify', revision)?.trim();
}

/**
 * @param {string} root
 * @param {string} ancestor
 * @param {string} commit
 */
export function isAncestor(root, ancestor, commit) {
  return git(root, 'merge-base', '--is-ancestor', ancestor, commit) !== undefined;
}

/**
 * What git has noted about an unfinished rebase. No command reports this, and it is a file in every ref format.
 * @param {string} root
 * @param {'head-name' | 'onto' | 'orig-head' | 'autostash'} name
 */
export function rebaseDetail(root, name) {
  const folder = resolve(root, git(root, 'rev-parse', '--git-dir')?.trim() ?? '.git');
  const file = ['rebase-merge', 'rebase-apply'].map((each) => join(folder, each, name)).find(existsSync);
  return file && readFileSync(file, 'utf8').trim();
}

/**
 * The work that a pull has put aside and not yet restored. `git stash list` does not show it.
 * @param {string} root
 */
export function pendingAutostash(root) {
  return rebaseDetail(root, 'autostash') ?? resolveRevision(root, 'MERGE_AUTOSTASH');
}

/**
 * The operation that git has left unfinished. A conflict without one comes from applying a stash.
 * @param {string} root
 */
export function unfinishedOperation(root) {
  if (rebaseDetail(root, 'head-name') !== undefined) return 'rebase';
  if (resolveRevision(root, 'MERGE_HEAD') !== undefined) return 'merge';
  if (resolveRevision(root, 'CHERRY_PICK_HEAD') !== undefined) return 'cherry-pick';
  return resolveRevision(root, 'REVERT_HEAD') === undefined ? undefined : 'revert';
}

/**
 * Empty if there is no such tree or commit.
 * @param {string} root
 * @param {string | undefined} tree
 * @returns {Files}
 */
export function readTree(root, tree) {
  const listing = tree === undefined ? '' : runGit(root, ['ls-tree', '-rz', tree]).toString();
  const entries = [...listing.matchAll(/(\d+) \w+ (\w+)\t([^\0]+)/g)];
  return new Map(entries.map(([, mode = '', id = '', name = '']) => [name, { mode, id }]));
}

/**
 * @param {string} root
 * @param {string} id
 */
export function readBlob(root, id) {
  return runGit(root, ['cat-file', 'blob', id]);
}

/**
 * Stores a file's contents, and returns their ID.
 * @param {string} root
 * @param {Buffer} input
 */
export function writeBlob(root, input) {
  return gitId(root, ['hash-object', '-w', '--stdin'], { input });
}

/**
 * The files that merging `commit` into HEAD could change.
 * @param {string} root
 * @param {string} commit
 */
export function incomingFiles(root, commit) {
  return git(root, 'diff', '--name-only', '--no-renames', '-z', `HEAD...${commit}`, '--')?.match(/[^\0]+/g) ?? [];
}

/**
 * The files that differ between two trees or commits.
 * @param {string} root
 * @param {string} from
 * @param {string} to
 */
export function changedFiles(root, from, to) {
  return gitFields(root, 'diff-tree', '-r', '-z', '--name-only', from, to);
}

/**
 * The new name of each file that was renamed between two commits.
 * @param {string} root
 * @param {string} from
 * @param {string} to
 */
export function renamesBetween(root, from, to) {
  const listing = runGit(root, [
    'diff-tree',
    '-r',
    '-z',
    '-M',
    '--relative',
    '--name-status',
    '--diff-filter=R',
    from,
    to,
  ]);
  const entries = [...listing.toString().matchAll(/R\d+\0([^\0]+)\0([^\0]+)/g)];
  return new Map(entries.map(([, before = '', after = '']) => [before, after]));
}

/**
 * Calls `use` with a temporary index that holds `tree`.
 * @template T
 * @param {string} root
 * @param {string} tree
 * @param {(index: string) => T} use
 */
export function withIndex(root, tree, use) {
  const folder = mkdtempSync(join(tmpdir(), 'rumor-index-'));
  try {
    const index = join(folder, 'index');
    runGit(root, ['read-tree', tree], { index });
    return use(index);
  } finally {
    removeFolder(folder);
  }
}

/**
 * Returns the ID of a copy of `tree` with these changes.
 * @param {string} root
 * @param {string} tree
 * @param {Files} changes
 */
export function changeTree(root, tree, changes) {
  const removed = { mode: '0', id: gitId(root, ['rev-parse', tree]) };
  const input = [...changes].map(([name, { mode, id } = removed]) => `${mode} ${id}\t${name}\0`).join('');
  return withIndex(root, tree, (index) => {
    runGit(root, ['update-index', '-z', '--index-info'], { index, input });
    return gitId(root, ['write-tree'], { index });
  });
}

/**
 * Returns the ID of a tree with the tracked files and `untracked`, as they are on disk.
 * @param {string} root
 * @param {readonly string[]} untracked
 */
export function snapshot(root, untracked) {
  const names = new Set([...readTree(root, 'HEAD').keys(), ...gitFields(root, 'ls-files', '-z'), ...untracked]);
  const input = [...names].map((name) => `${name}\0`).join('');
  return withIndex(root, 'HEAD', (index) => {
    runGit(root, ['update-index', '--add', '--remove', '--replace', '-z', '--stdin'], { index, input });
    return gitId(root, ['write-tree'], { index });
  });
}

/**
 * Creates a commit without moving any branch. It needs no identity, editor or signing key.
 * @param {string} root
 * @param {string} tree
 * @param {readonly string[]} parents
 * @param {string} message
 */
export function commitTree(root, tree, parents, message) {
  const args = ['commit-tree', '--no-gpg-sign', '-m', message, ...parents.flatMap((id) => ['-p', id]), tree];
  return gitId(root, [...identityFlags(root), ...args]);
}

/**
 * Merges two trees or commits without touching the index, the files or any branch. The resulting tree lacks the files
 * that conflict. `git merge-tree` does the same, but only since git 2.38.
 * @param {string} root
 * @param {readonly string[]} bases
 * @param {string} mine
 * @param {string} theirs
 * @returns {{ tree: string, conflicts: Conflict[] }}
 */
export function mergeTrees(root, bases, mine, theirs) {
  return withIndex(root, mine, (index) => {
    // Git writes the merged files to a working tree, so it gets an empty one.
    const folder = join(dirname(index), 'files');
    mkdirSync(folder);
    const flags = [`--git-dir=${gitId(root, ['rev-parse', '--absolute-git-dir'])}`, '--work-tree=.'];
    const settings = ['-c', 'merge.directoryRenames=false'];
    /** @type {Map<string, Conflict>} */
    const conflicts = new Map();
    try {
      runGit(folder, [...flags, ...settings, 'merge-recursive', ...bases, '--', mine, theirs], { index });
    } catch (error) {
      const listing = runGit(root, ['ls-files', '--unmerged', '-z'], { index }).toString();
      for (const [, mode, id, stage, name = ''] of listing.matchAll(/(\d+) (\w+) ([123])\t([^\0]+)/g)) {
        const side = String(['base', 'mine', 'theirs'][Number(stage) - 1]);
        conflicts.set(name, { ...conflicts.get(name), name, [side]: { mode, id } });
      }
      if (conflicts.size === 0) throw error;
      const input = [...conflicts.keys()].join('\0');
      runGit(root, ['update-index', '--force-remove', '-z', '--stdin'], { index, input });
    }
    return { tree: gitId(root, ['write-tree'], { index }), conflicts: [...conflicts.values()] };
  });
}

/**
 * The flags that let a command commit although the user has not told git their name.
 * @param {string} root
 */
export function identityFlags(root) {
  const hasIdentity = ['GIT_AUTHOR_IDENT', 'GIT_COMMITTER_IDENT'].every((name) => git(root, 'var', name));
  return hasIdentity ? [] : FALLBACK_IDENTITY;
}
