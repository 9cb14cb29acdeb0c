// @ts-check
// Which branch is the course, and which of its commits a student has. Plain JavaScript, like conflicts.js.
import { existsSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import {
  git,
  incomingFiles,
  isAncestor,
  isSameRepository,
  readRemotes,
  rebaseDetail,
  resolveRevision,
} from '../../platform/process/git.js';

export const STEP_TEST = /^steps\/.+\.(test|spec)\.[cm]?[jt]sx?$/;
const DEFAULT_BRANCH = { source: 'HEAD', ref: 'refs/rumor/course' };

/** @typedef {{ remote: string, source: string, ref: string }} Branch What to fetch, and the ref that follows it. */

/**
 * Whether a file is code in a step's folder, where the student's version wins a conflict with the course.
 * @param {string} name
 */
export function isStepCode(name) {
  return /^steps\/.+\/.+\.[cm]?[jt]sx?$/.test(name);
}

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
 * The course's branch, and the student's own if the current branch tracks a different one. If nothing says where the
 * course is, the tracked branch stands in for it. Undefined if no branch is checked out.
 * @param {string} root
 * @returns {(Branch & { isKnown: boolean, own?: Branch }) | undefined}
 */
export function courseBranch(root) {
  const branch = git(root, 'symbolic-ref', '--quiet', 'HEAD')?.trim() ?? rebaseDetail(root, 'head-name');
  if (branch === undefined) return undefined;
  const format = '--format=%(upstream:remotename) %(upstream:remoteref) %(upstream)';
  const [name, source, ref] = (git(root, 'for-each-ref', format, branch) ?? '').trim().split(' ');
  const tracked = name && source && ref && name !== '.' ? { remote: name, source, ref } : undefined;
  const remote = courseRemote(root, tracked);
  if (remote === undefined) return { remote: 'origin', ...DEFAULT_BRANCH, ...tracked, isKnown: false };
  if (remote === tracked?.remote) {
    const head = git(root, 'symbolic-ref', '--quiet', `refs/remotes/${remote}/HEAD`)?.trim();
    // A branch other than the default may also be the course's, such as one for each semester.
    const isOwn = head !== tracked.ref && (wasPushed(root, tracked.ref) || (head && hasOwnWork(root, tracked.ref)));
    if (!isOwn) return { ...tracked, isKnown: true };
    const main = head ? { source: head.replace(`remotes/${remote}/`, 'heads/'), ref: head } : DEFAULT_BRANCH;
    return { remote, ...main, isKnown: true, own: tracked };
  }
  // A fetch or pull that the student runs by hand updates only this ref.
  const tracking = branch.replace('refs/heads/', `refs/remotes/${remote}/`);
  const followed = resolveRevision(root, tracking) === undefined ? DEFAULT_BRANCH : { source: branch, ref: tracking };
  return { remote, ...followed, isKnown: true, own: tracked };
}

/**
 * A remote's name, or the address that `publish` recorded if no remote has it. A remote may use the student's key.
 * @param {string} root
 * @param {Branch} [tracked]
 */
function courseRemote(root, tracked) {
  const remotes = readRemotes(root);
  if (remotes.has('course')) return 'course';
  // An edition that names the repository it was fetched from is the course's, unless HEAD has a later one.
  if (tracked !== undefined && !isAncestor(root, tracked.ref, 'HEAD')) {
    const fetched = recordedAddress(root, tracked.ref);
    if (fetched && isSameRepository(fetched, remotes.get(tracked.remote) ?? '')) return tracked.remote;
  }
  const address = recordedAddress(root, 'HEAD');
  if (address === undefined) return remotes.has('upstream') ? 'upstream' : undefined;
  return [...remotes].find(([, each]) => isSameRepository(each, address))?.[0] ?? address;
}

/**
 * Unlike the file on disk, a committed manifest is readable during a conflict.
 * @param {string} root
 * @param {string} commit
 */
function recordedAddress(root, commit) {
  const recorded = /^ {2}"repository": (".*")/m.exec(git(root, 'show', `${commit}:./edition/edition.json`) ?? '')?.[1];
  return recorded && String(JSON.parse(recorded));
}

/**
 * @param {string} root
 * @param {string} ref
 */
function wasPushed(root, ref) {
  return /^update by push$/m.test(git(root, 'reflog', 'show', '--format=%gs', ref, '--') ?? '');
}

/**
 * Whether a commit, or its history, shows signs of a student's work. A course hands out step files with open gaps.
 * @param {string} root
 * @param {string} commit
 */
function hasOwnWork(root, commit) {
  const gaps = git(root, 'grep', '--no-color', '-A1', 'your code starts here', commit, '--', 'steps/*/*.ts') ?? '';
  if (/starts here.*\n(?!.*throw new Error\(.TODO step)/.test(gaps)) return true;
  const code = incomingFiles(root, commit).filter((name) => isStepCode(name) && !STEP_TEST.test(name));
  // The edition lists the text of each helper that it provides.
  const helpers = git(root, 'show', `${commit}:./edition/file-history.json`) ?? '';
  for (const name of code.filter((each) => !gaps.includes(each))) {
    const text = git(root, 'show', `${commit}:${name}`);
    if (text !== undefined && !helpers.includes(`${JSON.stringify(name)}: ${JSON.stringify(text)}`)) return true;
  }
  const authors = git(root, 'log', '--format=%ae', commit, '--')?.trim().split('\n') ?? [];
  const student = git(root, 'config', 'user.email')?.trim();
  return student !== undefined && authors.includes(student);
}

/**
 * The course's commit as of each fetch, newest first. This includes commits that the instructor has since amended.
 * Empty if the branch that stands in for the course turns out to be the student's own.
 * @param {string} root
 */
export function fetchedCommits(root) {
  const { ref, isKnown } = courseBranch(root) ?? {};
  const latest = ref && resolveRevision(root, ref);
  if (!ref || !latest) return [];
  // Commits that the student pushed are not the course's to withdraw.
  if (wasPushed(root, ref)) return isKnown ? [latest] : [];
  if (!isKnown && hasOwnWork(root, latest)) return [];
  const log = git(root, 'reflog', 'show', '--format=%H', ref, '--')?.match(/^\w+/gm) ?? [];
  // A clone writes no entry, so its commit appears only as the value before the first one.
  const cloned = resolveRevision(root, `${ref}@{${log.length}}`) ?? latest;
  return [...new Set([latest, ...log, cloned])];
}

/**
 * The course commit that HEAD builds on. After a rewrite, git's merge base is not that commit: the replaced one would
 * count as the student's work, and conflict with its own correction.
 * @param {string} root
 * @param {string} incoming
 */
export function courseBase(root, incoming) {
  const common = git(root, 'merge-base', 'HEAD', incoming)?.trim();
  const fetched = new Set(fetchedCommits(root));
  const range = common === undefined ? ['HEAD'] : ['--ancestry-path', `${common}..HEAD`];
  const lines = git(root, 'rev-list', '--topo-order', '--parents', ...range, '--')?.match(/.+/g) ?? [];
  // Each commit, newest first, and then its last parent, which in a merge is the commit that was merged in.
  const history = lines.map((line) => line.split(' ')).flatMap((ids) => [ids[0], ids.at(-1)]);
  const received = history.find((commit) => commit !== undefined && fetched.has(commit));
  // The remote may have been the student's fork when it delivered that commit.
  return received === undefined || received === common || hasOwnWork(root, received) ? common : received;
}
