/** Finishes a `git pull` that stopped halfway. Until then, git refuses every later pull. */
import { join } from 'node:path';
import { replaceFile } from '../../../src/platform/fs/replace-file.ts';
import {
  changedFiles,
  changeTree,
  commitTree,
  git,
  gitId,
  pendingAutostash,
  readBlob,
  readTree,
  rebaseDetail,
  resolveRevision,
  runGit,
  unfinishedOperation,
  type Files,
} from '../../../src/platform/process/git.js';
import { UsageError } from '../../../src/platform/refusal.ts';
import { isRegularFile } from '../../../src/learner/progress/backup-folders.js';
import { backUpStash, backUpWork, snapshotWork } from '../../../src/update/git/back-up-work.js';
import {
  BACKED_UP,
  committingGit,
  describeManualConflicts,
  MARKER,
  MERGE_MESSAGE,
  quotePath,
  unmergedFiles,
  unrelatedOperation,
  withCommands,
  type UnmergedFile,
} from '../../../src/update/git/conflicts.js';
import { mergeCourse } from './merge-course.ts';
import { describeSplit, mergeFile, RECORD } from './merge-file.ts';
import { recoverStashes, restoreStash, settleStash } from './stashes.ts';

export type Report = (sentences: readonly string[]) => void;

/** Reports each action as it happens. Throws a {@link UsageError} with the commands for anything it cannot settle. */
export function finishPull(root: string, report: Report): void {
  const operation = unfinishedOperation(root);
  if (operation !== undefined || unmergedFiles(root).length > 0) {
    refuseLocked(root);
    const isPull = unrelatedOperation(root) === undefined;
    // `git add` marks a conflict as resolved even if the file still has its markers.
    if (isPull) for (const name of stagedWithMarkers(root)) git(root, 'update-index', '--unresolve', name);
    backUpWork(root);
    resolveRecord(root, report);
    if (!isPull) {
      const advice = `Your git ${operation} is unfinished, and was left as it is. Resolve any conflicts, then run:`;
      throw new UsageError(withCommands(advice, ['git add -u', `${committingGit(root)} ${operation} --continue`]));
    }
    const advice = describeManualConflicts(root);
    if (advice !== undefined) throw new UsageError(advice);
    if (operation === 'rebase') redoAsMerge(root, report);
    else resolveConflicts(root, report);
    if (operation === 'merge') commitMerge(root, report);
  }
  report(recoverStashes(root));
}

/** Takes git's locks without changing anything, so that a stale lock stops the update before it has begun. */
export function refuseLocked(root: string): void {
  runGit(root, ['update-ref', '--stdin'], { input: 'verify HEAD HEAD\n' });
  runGit(root, ['update-index', '--force-write-index']);
}

/** The workshop wrote both sides, so the student should never have to edit this conflict, whatever caused it. */
function resolveRecord(root: string, report: Report): void {
  const record = unmergedFiles(root).find(({ name, hasMarkers }) => name === RECORD && hasMarkers);
  if (record === undefined) return;
  keepBothSides(root, record);
  runGit(root, ['add', '--', RECORD]);
  report([`Resolved the conflict in ${RECORD}: kept the caught-up steps of both versions.`]);
}

/** The files whose staged version has a conflict marker, although neither side of the merge has one. */
function stagedWithMarkers(root: string): string[] {
  const search = (where: string): string[] =>
    (git(root, 'grep', '-lzIE', '-e', MARKER, where, '--') ?? '').split('\0').filter(Boolean);
  const committed = new Set([...search('HEAD'), ...search('MERGE_HEAD')]);
  return search('--cached').filter((name) => !committed.has(`HEAD:${name}`) && !committed.has(`MERGE_HEAD:${name}`));
}

function commitMerge(root: string, report: Report): void {
  const marked = stagedWithMarkers(root);
  if (marked.length > 0) {
    const advice = `Edit out the conflict markers in ${marked.join(', ')}, then run:`;
    throw new UsageError(withCommands(advice, [`git add -- ${marked.map(quotePath).join(' ')}`]));
  }
  // Only the files that the course changed belong in the commit. Anything else stays staged.
  const base = git(root, 'merge-base', 'HEAD', 'MERGE_HEAD')?.trim() ?? 'HEAD';
  const staged = readTree(root, gitId(root, ['write-tree']));
  const names = changedFiles(root, base, 'MERGE_HEAD');
  const tree = changeTree(root, 'HEAD', new Map(names.map((name) => [name, staged.get(name)])));
  const stash = pendingAutostash(root);
  const commit = commitTree(root, tree, ['HEAD', 'MERGE_HEAD'], MERGE_MESSAGE);
  runGit(root, ['update-ref', '-m', MERGE_MESSAGE, 'HEAD', commit]);
  runGit(root, ['merge', '--quit']);
  report(['Committed the merge that git pull began. You do not need to run git stash pop.']);
  if (stash !== undefined) report(restoreStash(root, stash));
}

/** A rebase could stop again at each of the student's commits, but a merge resolves every file once. */
function redoAsMerge(root: string, report: Report): void {
  const onto = rebaseDetail(root, 'onto')!;
  const original = rebaseDetail(root, 'orig-head')!;
  const edits = editsDuringRebase(root, onto, original);
  // Git refuses to abort over an untracked file, as when an editor has saved a renamed file under its old name.
  const replaced = [...readTree(root, original).keys()].filter((name) => isRegularFile(join(root, name)));
  runGit(root, ['update-index', '--add', '-z', '--stdin'], { input: replaced.join('\0') });
  runGit(root, ['rebase', '--abort']);
  try {
    // Refusing now would leave the student on the previous release, whose `update` may not know how to continue.
    report([`Replaced the unfinished rebase with a merge. ${BACKED_UP}`, ...mergeCourse(root, onto, 'take-course')]);
  } finally {
    report(restoreStash(root, edits, { isNewest: true }));
  }
}

/** Aborting discards whatever was written since the rebase stopped. Returns that as a commit on top of `onto`. */
function editsDuringRebase(root: string, onto: string, original: string): string {
  const committed = new Set(git(root, 'rev-list', '--objects', `${onto}..${original}`)?.match(/^\w+/gm));
  const marked = unmergedFiles(root).flatMap(({ name, hasMarkers }) => (hasMarkers ? [name] : []));
  const files = [...readTree(root, snapshotWork(root, original))];
  const edits: Files = new Map(files.filter(([name, entry]) => !committed.has(entry!.id) && !marked.includes(name)));
  return commitTree(root, changeTree(root, onto, edits), [onto], 'Edits during a rebase');
}

function resolveConflicts(root: string, report: Report): void {
  const files = unmergedFiles(root);
  for (const file of files) {
    const outcome = file.hasMarkers
      ? "kept your tests and the course's; node rumor undo restores the file with the markers"
      : 'kept the file as it is now';
    const notes = file.hasMarkers ? keepBothSides(root, file) : [];
    runGit(root, ['--literal-pathspecs', 'add', '--', file.name]);
    report([`Resolved the conflict in ${file.name}: ${outcome}.`, ...notes]);
  }
  // Git keeps a stash that it has applied with conflicts.
  const stash = unfinishedOperation(root) === undefined ? resolveRevision(root, 'refs/stash') : undefined;
  if (stash !== undefined && files.some(({ name, local }) => local === resolveRevision(root, `${stash}:./${name}`))) {
    backUpStash(root, stash);
    settleStash(root, stash);
  }
}

function keepBothSides(root: string, { name, base, local, incoming }: UnmergedFile): string[] {
  const read = (id?: string): Buffer => (id === undefined ? Buffer.alloc(0) : readBlob(root, id));
  const files = mergeFile(name, { mine: read(local), base: read(base), theirs: read(incoming) });
  if (files === undefined)
    throw new UsageError(withCommands(`Edit out the conflict markers in ${name}, then run:`, []));
  for (const [file, bytes] of files) replaceFile(join(root, file), bytes);
  return describeSplit(files);
}
