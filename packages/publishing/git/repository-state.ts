/** The one check of whether git has left `steps/` different from what the student expects. It changes nothing. */
import { statSync } from 'node:fs';
import { join } from 'node:path';
import { git, GitError, isAncestor, pendingAutostash, unfinishedOperation } from '../../../src/platform/process/git.js';
import { withGitCache } from '../../../src/platform/process/git-cache.js';
import { UsageError } from '../../../src/platform/refusal.ts';
import { PULL, unmergedFiles, unrelatedOperation } from '../../../src/update/git/conflicts.js';
import {
  courseBranch,
  fetchedCommits,
  gitFolder,
  isInLargerRepository,
} from '../../../src/update/git/course-branch.js';
import { missingWork, unsettledStashes } from './stashes.ts';

const POLL_MS = 1000;

export interface RepositoryProblem {
  /** `put-aside` is work that a pull has hidden, and `stashed` is work that the student has. */
  readonly kind: 'put-aside' | 'unfinished' | 'stashed' | 'behind';
  readonly message: string;
  /** The files that the student can edit to resolve the problem without git. */
  readonly files?: readonly string[];
}

/** The most urgent problem comes first. */
export function inspectRepository(root: string): RepositoryProblem[] {
  if (gitFolder(root) === undefined) return [];
  try {
    return withGitCache(() => [findHiddenWork(root), findMissingCommit(root)]).filter(
      (problem) => problem !== undefined,
    );
  } catch (error) {
    // A damaged repository must not keep a student from testing or submitting.
    if (error instanceof GitError) return [];
    throw error;
  }
}

function findHiddenWork(root: string): RepositoryProblem | undefined {
  const putAside = {
    kind: 'put-aside',
    message: 'A pull has put aside your work. To get it back, run node rumor update',
  } as const;
  const operation = unfinishedOperation(root);
  const pending = pendingAutostash(root);
  if (pending !== undefined && missingWork(root, pending).length > 0) return putAside;
  if (unrelatedOperation(root) !== undefined) {
    const message = `Your ${operation} is unfinished, so steps/ may lack some of your work. Run node rumor update`;
    return { kind: 'unfinished', message };
  }
  // A rebase also hides the commits that it has yet to replay.
  if (operation === 'rebase') return putAside;
  const stashes = unsettledStashes(root).filter(({ hidden }) => hidden.length > 0);
  if (stashes.some(({ isAutomatic }) => isAutomatic)) return putAside;
  if (operation !== undefined || pending !== undefined || unmergedFiles(root).length > 0) {
    return { kind: 'unfinished', message: 'A pull is unfinished. To finish it, run node rumor update' };
  }
  const files = [...new Set(stashes.flatMap(({ hidden }) => hidden))];
  if (files.length === 0) return undefined;
  const message = `Your work on ${files.join(', ')} is in git's stash, not in steps/. Run node rumor update`;
  return { kind: 'stashed', message, files };
}

function findMissingCommit(root: string): RepositoryProblem | undefined {
  const ref = courseBranch(root)?.ref;
  // This runs before every test, so the cheap checks come first.
  if (ref === undefined || isAncestor(root, ref, 'HEAD') || fetchedCommits(root).length === 0) return undefined;
  const isPart = isInLargerRepository(root);
  if (isPart && git(root, 'diff', '--quiet', `HEAD...${ref}`, '--', '.') !== undefined) return undefined;
  const advice = isPart ? 'Pull it, then run node rumor update' : `Run ${PULL}`;
  return { kind: 'behind', message: `A course update is fetched, but not merged. ${advice}` };
}

/** For commands that judge `steps/`. Throws if a pull has hidden work, and returns a warning about anything else. */
export function checkRepository(root: string): string {
  const [problem] = inspectRepository(root);
  if (problem?.kind === 'put-aside') throw new UsageError(problem.message);
  return problem === undefined ? '' : `Warning: ${problem.message}\n`;
}

/** Reports the most urgent problem, now and whenever it changes. Returns a function that checks again at once. */
export function watchRepository(
  root: string,
  onChange: (problem: RepositoryProblem | undefined) => void,
): () => RepositoryProblem | undefined {
  const folder = gitFolder(root);
  if (folder === undefined) return () => undefined;
  let problem: RepositoryProblem | undefined;
  const timesOf = (paths: readonly string[]): string =>
    paths.map((path) => statSync(path, { throwIfNoEntry: false })?.mtimeMs).join();
  // Git creates a lock file in one of these for every change, so an ordinary save costs no git process.
  const changedAt = (): string => timesOf([folder, join(folder, 'reftable')]);
  const fileTimes = (): string => timesOf((problem?.files ?? []).map((name) => join(root, name)));
  let [inspectedAt, inspectedFiles] = ['', ''];
  function inspect(): RepositoryProblem | undefined {
    const before = problem;
    inspectedAt = changedAt();
    [problem] = inspectRepository(root);
    inspectedFiles = fileTimes();
    if (problem?.message !== before?.message) onChange(problem);
    return problem;
  }
  inspect();
  setInterval(() => {
    if (changedAt() !== inspectedAt) inspect();
  }, POLL_MS).unref();
  return () => {
    // `update` can restore work that was put aside without changing the git folder.
    const isStale = changedAt() !== inspectedAt || fileTimes() !== inspectedFiles || problem?.kind === 'put-aside';
    return isStale ? inspect() : problem;
  };
}
