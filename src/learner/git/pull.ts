/** The git half of `update`. */
import { git, GitError, gitId, isAncestor, resolveRevision, runGit } from '../../platform/process/git.js';
import { UsageError } from '../../terminal/usage.ts';
import { COURSE_REMOTE, courseBranch, gitFolder, hasPushedTo, isInLargerRepository } from './course-branch.js';
import { finishPull, refuseLocked, type Report } from './finish-pull.ts';
import { mergeCourse } from './merge-course.ts';

const SEE_README = 'see "Get updates" in the student edition\'s README';

/**
 * Finishes any pull that the student began. With `fetch`, it also gets and merges the course's latest commit.
 * Returns whether HEAD has moved, in which case this process may be running an outdated release.
 */
export function updateRepository(root: string, { fetch }: { readonly fetch: boolean }, report: Report): boolean {
  if (gitFolder(root) === undefined) {
    if (!fetch) return false;
    throw new UsageError(
      '--pull needs git, and a clone of the course. With a download, unpack the new one into a new folder, ' +
        'and run node rumor update --from ../old-folder there',
    );
  }
  const head = resolveRevision(root, 'HEAD');
  try {
    const course = fetch ? fetchCourse(root, report) : undefined;
    finishPull(root, report);
    if (course !== undefined && isAncestor(root, course.commit, 'HEAD')) {
      report([`You have the latest commit of ${course.address}.`]);
    } else if (course !== undefined) {
      report([
        `Merged commit ${course.commit.slice(0, 7)} of ${course.address}.`,
        ...mergeCourse(root, course.commit, 'refuse'),
      ]);
    }
  } catch (error) {
    throw error instanceof GitError
      ? new UsageError(`the update stopped, because git failed: ${error.message}`)
      : error;
  }
  return resolveRevision(root, 'HEAD') !== head;
}

function fetchCourse(root: string, report: Report): { readonly commit: string; readonly address: string } {
  if (isInLargerRepository(root))
    refuse('this folder is part of a larger repository. Pull that yourself, then run node rumor update');
  refuseLocked(root);
  const { remote, source, ref } =
    courseBranch(root) ?? refuse('no branch is checked out. Switch back to yours, and try again');
  // An address may contain an access token.
  const address = git(root, 'remote', 'get-url', remote)
    ?.trim()
    .replace(/\/\/[^/]*@/, '//');
  if (address === undefined) refuse(`this repository has no remote named ${remote} or ${COURSE_REMOTE}; ${SEE_README}`);
  function fetch(branch: string): void {
    try {
      // The reflog is how an amended commit is recognized later.
      runGit(root, [
        '-c',
        'core.logAllRefUpdates=always',
        'fetch',
        '--no-tags',
        '--no-prune',
        remote,
        `+${branch}:${ref}`,
      ]);
    } catch (error) {
      if (!(error instanceof GitError)) throw error;
      if (branch === 'HEAD' || !/^couldn't find remote ref/i.test(error.message)) {
        refuse(`git could not fetch ${address}: ${error.message}\nIf you are offline, connect and try again`);
      }
      fetch('HEAD');
      report([
        `The course no longer has ${branch.replace('refs/heads/', 'the branch ')}, so its default branch is used.`,
      ]);
    }
  }
  fetch(source);
  if (resolveRevision(root, `${ref}:rumor.js`) === undefined)
    refuse(`${address} does not contain this workshop; ${SEE_README}`);
  if (remote !== COURSE_REMOTE && hasPushedTo(root, ref)) {
    report([
      `Warning: you have pushed to ${address}, so it may be your own repository, without the course's updates.`,
      `To get those, run git remote add ${COURSE_REMOTE} COURSE_URL with the course's address, and update again.`,
    ]);
  }
  return { commit: gitId(root, ['rev-parse', ref]), address };
}

function refuse(reason: string): never {
  throw new UsageError(`nothing was changed, because ${reason}`);
}
