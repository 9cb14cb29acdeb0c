/** The git half of `update`. */
import { GitError, isAncestor, readRemotes, resolveRevision, runGit } from '../../../src/platform/process/git.js';
import { withGitCache } from '../../../src/platform/process/git-cache.js';
import { UsageError } from '../../../src/platform/refusal.ts';
import { backUpWork } from '../../../src/update/git/back-up-work.js';
import { BACKED_UP, quotePath, withCommands } from '../../../src/update/git/conflicts.js';
import {
  courseBase,
  courseBranch,
  fetchedCommits,
  isInLargerRepository,
  type Branch,
} from '../../../src/update/git/course-branch.js';
import { finishPull, refuseLocked, type Report } from './finish-pull.ts';
import { mergeCourse, UpdateStopped } from './merge-course.ts';
import { mergeOwn } from './merge-own.ts';
import { hasWithdrawnEdition, leftoverFiles, withdrawnCommits } from './rewritten-course.ts';

const NAME_THE_COURSE = 'run git remote add course COURSE_URL, and update again';
const IF_OWN_REPOSITORY = `If that is your own repository instead of the course's, ${NAME_THE_COURSE}.`;
const LOCKED = /\.lock': File exists|cannot lock references/;
const OFFLINE = /could not resolve|unreachable|no route|timed out|failed to connect|no answer/i;

export interface Pulled {
  /** If HEAD has moved, this process may be running an outdated release. */
  readonly hasMoved: boolean;
  /** The course may have commits that were not fetched, or the copy may have some that the course withdrew. */
  readonly isUnclear: boolean;
}

/** Finishes any pull that the student began. With `fetch`, it also merges their own commits, and then the course's. */
export function updateRepository(root: string, { fetch }: { readonly fetch: boolean }, report: Report): Pulled {
  return withGitCache(() => update(root, fetch, report));
}

function update(root: string, fetch: boolean, report: Report): Pulled {
  const head = resolveRevision(root, 'HEAD');
  try {
    if (!fetch) finishPull(root, report);
    const isUnclear = fetch && !pull(root, report);
    return { hasMoved: resolveRevision(root, 'HEAD') !== head, isUnclear };
  } catch (error) {
    if (!(error instanceof GitError || error instanceof UpdateStopped)) throw error;
    const outcome = resolveRevision(root, 'HEAD') === head ? 'nothing was changed' : 'the update stopped';
    const reason = error instanceof GitError ? `git failed: ${error.message}` : error.message;
    const advice = LOCKED.test(reason)
      ? '\nIf git is not running, delete any .lock file below .git, and try again.'
      : '';
    throw new UsageError(`${outcome}, because ${reason}${advice}`);
  }
}

/** Returns false if it is unclear whether the copy now matches the course. */
function pull(root: string, report: Report): boolean {
  // The tracked branch comes first, because its edition may show that the course has moved there.
  const { own } = findCourse(root);
  const hasOwn = own !== undefined && fetchOwn(root, own, report);
  const course = findCourse(root);
  const commit = fetchBranch(root, course, report);
  // The fetched edition may be the first that records its address.
  if (!course.isKnown && findCourse(root).isKnown) return pull(root, report);
  const address = addressOf(root, course);
  if (resolveRevision(root, `${commit}:rumor.js`) === undefined) {
    throw new UpdateStopped(`${address} does not contain this workshop. To use another address, ${NAME_THE_COURSE}`);
  }
  finishPull(root, report);
  if (fetchedCommits(root).length === 0) {
    report(mergeOwn(root, commit, address));
    report([`Checked only ${address}.`, IF_OWN_REPOSITORY]);
    return false;
  }
  if (hasOwn && !isAncestor(root, own.ref, commit)) report(mergeOwn(root, own.ref, addressOf(root, own)));
  const withdrawn = withdrawnCommits(root, commit);
  // A course that has withdrawn its last commit is back at one that HEAD already contains.
  const isNew = courseBase(root, commit) !== commit || hasWithdrawnEdition(root, commit);
  if (isNew) report([`Merged commit ${commit.slice(0, 7)} of ${address}.`, ...mergeCourse(root, commit, 'refuse')]);
  else report([course.isKnown ? `You have the latest commit of ${address}.` : `Found nothing new in ${address}.`]);
  if (!course.isKnown) report([IF_OWN_REPOSITORY]);
  const leftovers = leftoverFiles(root, withdrawn, commit);
  if (leftovers.length === 0) return course.isKnown || isNew;
  backUpWork(root);
  report([describeLeftovers(leftovers, commit)]);
  return false;
}

function describeLeftovers(names: readonly string[], commit: string): string {
  const advice =
    'The course may have withdrawn changes that your copy still has. They were not taken out, because they could be ' +
    `your own.\n${BACKED_UP} To use the course's version of these files:`;
  const paths = names.map(quotePath).join(' ');
  return withCommands(advice, [`git restore --source=${commit.slice(0, 12)} --staged --worktree -- ${paths}`]);
}

function findCourse(root: string): NonNullable<ReturnType<typeof courseBranch>> {
  if (isInLargerRepository(root)) {
    throw new UpdateStopped('this folder is part of a larger repository. Pull that, then run node rumor update');
  }
  refuseLocked(root);
  const course = courseBranch(root);
  if (course === undefined) throw new UpdateStopped('no branch is checked out. Switch back to yours, and try again');
  if (course.isKnown || readRemotes(root).has(course.remote)) return course;
  throw new UpdateStopped(`this repository has no remote. To name the course, ${NAME_THE_COURSE}`);
}

function addressOf(root: string, { remote }: Branch): string {
  return readRemotes(root).get(remote) ?? remote;
}

function fetchBranch(root: string, branch: Branch, report: Report): string {
  const { remote, source, ref } = branch;
  // The reflog is how an amended commit is recognized later.
  const command = ['-c', 'core.logAllRefUpdates=always', 'fetch', '--quiet', '--no-tags', '--no-prune'];
  try {
    runGit(root, [...command, '--', remote, `+${source}:${ref}`]);
    return resolveRevision(root, ref)!;
  } catch (error) {
    if (!(error instanceof GitError)) throw error;
    if (source !== 'HEAD' && /couldn't find remote ref/i.test(error.message)) {
      report([`${addressOf(root, branch)} no longer has ${source}, so its default branch is used.`]);
      return fetchBranch(root, { ...branch, source: 'HEAD' }, report);
    }
    const lines = [`git could not fetch ${addressOf(root, branch)}: ${error.message}`];
    if (OFFLINE.test(error.message)) lines.push('If you are offline, connect and try again.');
    if (!readRemotes(root).has(remote)) lines.push(`To use another address for the course, ${NAME_THE_COURSE}.`);
    throw new UpdateStopped(lines.join('\n'));
  }
}

/** The student's own repository may be out of reach, which must not hold up the course's update. */
function fetchOwn(root: string, own: Branch, report: Report): boolean {
  try {
    runGit(root, ['fetch', '--quiet', '--no-tags', '--', own.remote, `+${own.source}:${own.ref}`]);
    return true;
  } catch (error) {
    if (!(error instanceof GitError)) throw error;
    report([`Warning: ${addressOf(root, own)} was not checked for your own commits: ${error.message}`]);
    return false;
  }
}
