/**
 * A fork or a template copy may hold course commits that the instructor has since amended or withdrawn, and that this
 * computer never fetched. Git cannot tell those from the student's own.
 */
import { EDITION_FOLDER } from '../../../src/course/source/workshop-files.ts';
import { CHECKSUMS_FILE } from '../../../src/course/source/file-lists.ts';
import { checksum } from '../../../src/platform/fs/checksum.ts';
import {
  changedFiles,
  changeTree,
  git,
  isAncestor,
  readBlob,
  readTree,
  resolveRevision,
  type Files,
} from '../../../src/platform/process/git.js';
import { snapshotWork } from '../../../src/update/git/back-up-work.js';
import { MERGE_MESSAGE } from '../../../src/update/git/conflicts.js';
import { courseBranch, fetchedCommits } from '../../../src/update/git/course-branch.js';

/** The commit that brought HEAD's edition. Undefined if the course is unknown, because its edition may be outdated. */
function editionCommit(root: string): string | undefined {
  if (courseBranch(root)?.isKnown !== true) return undefined;
  return git(root, 'rev-list', '-1', 'HEAD', '--', CHECKSUMS_FILE)?.trim() || undefined;
}

/** Returns `base` with the files of the edition that HEAD has. Their checksums prove that the course published them. */
export function withPublishedFiles(root: string, base: string): string {
  const commit = editionCommit(root);
  const list = commit && resolveRevision(root, `${commit}:${CHECKSUMS_FILE}`);
  if (!list || list === resolveRevision(root, `${base}:${CHECKSUMS_FILE}`)) return base;
  const checksums = readBlob(root, list).toString();
  const files = readTree(root, commit);
  const published: Files = new Map();
  for (const name of changedFiles(root, base, commit)) {
    const entry = files.get(name);
    const key = `${JSON.stringify(name)}: `;
    const isPublished =
      entry === undefined
        ? !checksums.includes(key)
        : checksums.includes(`${key}"${checksum(readBlob(root, entry.id))}"`);
    if (isPublished || name.startsWith(`${EDITION_FOLDER}/`)) published.set(name, entry);
  }
  return changeTree(root, base, published);
}

/** Whether HEAD's edition came from the course or the student's own repository, and is not in the course's history. */
export function hasWithdrawnEdition(root: string, incoming: string): boolean {
  const commit = editionCommit(root);
  if (commit === undefined || isAncestor(root, commit, incoming)) return false;
  if (!changedFiles(root, commit, incoming).includes(CHECKSUMS_FILE)) return false;
  // An instructor's clone may have a new edition that is not pushed yet.
  const sources = [...fetchedCommits(root), courseBranch(root)?.own?.ref];
  return sources.some((source) => source !== undefined && isAncestor(root, commit, source));
}

/** The commits in HEAD that came as the course's and that it no longer has, unless an update has dealt with them. */
export function withdrawnCommits(root: string, incoming: string): string[] {
  const onlyHere = new Set(listCommits(root, 'HEAD', `^${incoming}`));
  // A copy made from a template has the course's files in its first commit.
  const received = new Set([...fetchedCommits(root), ...listCommits(root, '--max-parents=0', 'HEAD')]);
  return [...onlyHere].filter((commit) => received.has(commit) && !hasUpdateWithout(root, commit));
}

/** Whether an update since `commit` has merged a version of the course that does not contain it. */
function hasUpdateWithout(root: string, commit: string): boolean {
  const updates = listCommits(root, '--ancestry-path', `--grep=^${MERGE_MESSAGE}$`, `${commit}..HEAD`);
  return updates.some((update) => !isAncestor(root, commit, `${update}^2`));
}

/** The files that are still as one of `commits` left them, and differ from the course's. */
export function leftoverFiles(root: string, commits: readonly string[], incoming: string): string[] {
  if (commits.length === 0) return [];
  const working = snapshotWork(root, incoming);
  const different = new Set(changedFiles(root, incoming, working));
  const names = commits.flatMap((commit) => {
    const common = git(root, 'merge-base', commit, incoming)?.trim() ?? incoming;
    const editedSince = new Set(changedFiles(root, commit, working));
    return changedFiles(root, common, commit).filter((name) => different.has(name) && !editedSince.has(name));
  });
  return [...new Set(names)];
}

function listCommits(root: string, ...args: string[]): string[] {
  return git(root, 'rev-list', ...args, '--')?.match(/\w+/g) ?? [];
}
