/** Merges the commits that a student pushed from another computer. Both sides are their work, so neither may win. */
import {
  changedFiles,
  changeTree,
  commitTree,
  git,
  gitId,
  isAncestor,
  mergeTrees,
  readBlob,
  readTree,
  writeBlob,
  type Conflict,
  type Files,
  type TreeEntry,
} from '../../../src/platform/process/git.js';
import { backUpReplaced } from '../../../src/learner/progress/backup-folders.js';
import { backUpWork, snapshotWork } from '../../../src/update/git/back-up-work.js';
import { committingGit, PULL, quotePath, withCommands } from '../../../src/update/git/conflicts.js';
import { applyMerge, UpdateStopped } from './merge-course.ts';
import { isSubmission, mergeGenerated, RECORD } from './merge-file.ts';

/**
 * Returns sentences about what changed. `git merge` would refuse over any staged or untracked file in its way, so the
 * commits, the index and the files are merged separately, as for the course. If it throws, nothing has changed.
 */
export function mergeOwn(root: string, incoming: string, address: string): string[] {
  if (isAncestor(root, incoming, 'HEAD')) return [];
  backUpWork(root);

  function merge(bases: readonly string[], mine: string, theirs: string): string {
    const { tree, conflicts } = mergeTrees(root, bases, mine, theirs);
    const resolved: Files = new Map();
    const names: string[] = [];
    for (const conflict of conflicts) {
      const { name } = conflict;
      const kept = conflict.mine ?? conflict.theirs;
      if (name.endsWith('.zip') && isSubmission(name, readBlob(root, (kept ?? conflict.base)!.id))) {
        resolved.set(name, kept);
        continue;
      }
      const entry = resolveGenerated(root, conflict);
      if (entry === undefined) names.push(name);
      else resolved.set(name, entry);
    }
    if (names.length === 0) return changeTree(root, tree, resolved);
    const advice =
      `git could not merge the commits from ${address}: they conflict with your work here in ${names.join(', ')}.\n` +
      'Commit your work, pull, and resolve any conflicts. Then update again:';
    throw new UpdateStopped(withCommands(advice, commandsToPull(root, incoming), PULL));
  }

  const head = gitId(root, ['rev-parse', 'HEAD']);
  let commit = gitId(root, ['rev-parse', incoming]);
  if (!isAncestor(root, head, commit)) {
    const bases = git(root, 'merge-base', '--all', head, commit)?.match(/\w+/g) ?? [];
    commit = commitTree(root, merge(bases, head, commit), [head, commit], `Merge ${address}`);
  }
  const carryOver = (from: string) => ({ from, to: merge([head], from, commit) });
  const working = carryOver(snapshotWork(root, commit));
  const staged = carryOver(gitId(root, ['write-tree']));
  const changed = changedFiles(root, working.from, working.to);
  const backedUp = backUpReplaced(root, changed);
  applyMerge(root, changed, working, staged, { from: head, to: commit });
  return [`Merged the new commits from ${address}.`, ...backedUp];
}

/** Git refuses to pull over uncommitted or untracked files, and fails to commit if there are none. */
function commandsToPull(root: string, incoming: string): string[] {
  const working = snapshotWork(root, incoming);
  const tracked = readTree(root, gitId(root, ['write-tree']));
  const untracked = [...readTree(root, working).keys()].filter((name) => !tracked.has(name));
  const program = committingGit(root);
  const commands: string[] = [];
  if (untracked.length > 0) commands.push(`git add --force -- ${untracked.map(quotePath).join(' ')}`);
  if (changedFiles(root, 'HEAD', working).length > 0) commands.push(`${program} commit -am "My work"`);
  const isRelated = git(root, 'merge-base', 'HEAD', incoming) !== undefined;
  commands.push(`${program} pull --no-rebase --no-edit${isRelated ? '' : ' --allow-unrelated-histories'}`);
  return commands;
}

/** Undefined if the conflict needs the student. */
function resolveGenerated(root: string, { name, base, mine, theirs }: Conflict): TreeEntry | undefined {
  if (mine === undefined || theirs === undefined) return name === RECORD ? (mine ?? theirs) : undefined;
  const merged = mergeGenerated(root, name, {
    mine: readBlob(root, mine.id),
    base: base && readBlob(root, base.id),
    theirs: readBlob(root, theirs.id),
  });
  return merged && { mode: theirs.mode, id: writeBlob(root, merged) };
}
