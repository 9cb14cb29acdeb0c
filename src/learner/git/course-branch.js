// @ts-check
// Which branch is the course, and which of its commits a student has. Plain JavaScript, like conflicts.js.
import { existsSync, readFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { git, isAncestor, resolveRevision } from '../../platform/process/git.js';

/** In a fork, or a repository made from a template, `origin` is the student's own. */
export const COURSE_REMOTE = 'course';

/**
 * The git folder of the repository that tracks this workshop, if there is one.
 * @param {string} root
 */
export function gitFolder(root) {
  // On a Mac without developer tools, merely running git opens a dialog.
  for (let folder = root; !existsSync(join(folder, '.git')); folder = dirname(folder)) {
    if (folder === dirname(folder)) return undefined;
  }
  // A downloaded copy may be inside an unrelated repository.
  if (!git(root, 'ls-tree', 'HEAD', '--', 'steps')) return undefined;
  return resolve(root, git(root, 'rev-parse', '--git-dir')?.trim() ?? '.git');
}

/** @param {string} root */
export function isInLargerRepository(root) {
  return !existsSync(join(root, '.git'));
}

/**
 * What git has noted about an unfinished rebase.
 * @param {string} root
 * @param {'head-name' | 'onto' | 'orig-head' | 'autostash'} name
 */
export function rebaseDetail(root, name) {
  const folder = resolve(root, git(root, 'rev-parse', '--git-dir')?.trim() ?? '.git');
  const file = ['rebase-merge', 'rebase-apply'].map((each) => join(folder, each, name)).find(existsSync);
  return file && readFileSync(file, 'utf8').trim();
}

/**
 * Where to fetch the course from, and the local ref that follows it. Undefined if no branch is checked out.
 * @param {string} root
 * @returns {{ remote: string, source: string, ref: string } | undefined}
 */
export function courseBranch(root) {
  const branch = git(root, 'symbolic-ref', '--quiet', 'HEAD')?.trim() ?? rebaseDetail(root, 'head-name');
  if (branch === undefined) return undefined;
  const format = '--format=%(upstream:remotename) %(upstream:remoteref) %(upstream)';
  const [remote, source, ref] = (git(root, 'for-each-ref', format, branch) ?? '').trim().split(' ');
  const defaultBranch = { source: 'HEAD', ref: 'refs/rumor/course' };
  if (remote !== COURSE_REMOTE && git(root, 'remote', 'get-url', COURSE_REMOTE) !== undefined) {
    // A fetch or pull that the student runs by hand updates only this ref.
    const tracking = branch.replace('refs/heads/', `refs/remotes/${COURSE_REMOTE}/`);
    const isFetched = resolveRevision(root, tracking) !== undefined;
    return { remote: COURSE_REMOTE, ...(isFetched ? { source: branch, ref: tracking } : defaultBranch) };
  }
  return remote && source && ref && remote !== '.' ? { remote, source, ref } : { remote: 'origin', ...defaultBranch };
}

/**
 * The course's commit as of each fetch, newest first. This includes commits that the instructor has since amended.
 * @param {string} root
 */
export function fetchedCommits(root) {
  const ref = courseBranch(root)?.ref;
  const latest = ref && resolveRevision(root, ref);
  if (!ref || !latest) return [];
  // Commits that the student pushed are not the course's to withdraw.
  if (hasPushedTo(root, ref)) return [latest];
  const log = git(root, 'reflog', 'show', '--format=%H', ref, '--')?.match(/^\w+/gm) ?? [];
  // A clone writes no entry, so its commit appears only as the value before the first one.
  const cloned = resolveRevision(root, `${ref}@{${log.length}}`) ?? latest;
  return [...new Set([latest, ...log, cloned])];
}

/**
 * @param {string} root
 * @param {string} ref a remote-tracking branch
 */
export function hasPushedTo(root, ref) {
  return /^update by push$/m.test(git(root, 'reflog', 'show', '--format=%gs', ref, '--') ?? '');
}

/**
 * The course commit that HEAD builds on. After an amend, git's merge base is too old: the replaced commit would count
 * as the student's work, and conflict with its own correction.
 * @param {string} root
 * @param {string} incoming
 */
export function courseBase(root, incoming) {
  const common = git(root, 'merge-base', 'HEAD', incoming)?.trim();
  const received = fetchedCommits(root).find((commit) => isAncestor(root, commit, 'HEAD'));
  return received !== undefined && (common === undefined || isAncestor(root, common, received)) ? received : common;
}
