/** Finishes a `git pull` that stopped at a conflict. Until then, git refuses every later pull. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { diff3Merge } from 'node-diff3';
import { tryTransform } from '../../course/source/esbuild.ts';
import { replaceFile } from '../../platform/fs/replace-file.ts';
import { testFileBeside, writeWithBackup } from '../../platform/fs/write-with-backup.ts';
import {
  describeManualConflicts,
  git,
  MARKER,
  PULL,
  quotePath,
  unfinishedOperation,
  unmergedFiles,
  unrelatedOperation,
  withCommands,
  type UnmergedFile,
} from '../../platform/process/git-conflicts.js';
import { UsageError } from '../../terminal/usage.ts';

/** Holds each file as git left it, in case the learner had begun to resolve the conflict. */
const CONFLICT_BACKUPS = '.workshop/conflicts';

/** Reports each action as it happens. Throws a {@link UsageError} with the commands for anything it cannot settle. */
export function finishPull(root: string, report: (sentence: string) => void): void {
  // A downloaded copy may be inside an unrelated repository.
  if (!git(root, 'ls-files', '--', 'steps')) return;
  const unrelated = unrelatedOperation(root);
  if (unrelated !== undefined) {
    const advice = `Your git ${unrelated} is unfinished, and was left as it is. Resolve any conflicts, then run:`;
    report(withCommands(advice, ['git add -u', `git ${unrelated} --continue`]));
    return;
  }
  const isMerging = unfinishedOperation(root) === 'merge';
  // `git add` marks a conflict as resolved even if the file still has its markers.
  if (isMerging) for (const name of stagedWithMarkers(root)) git(root, 'update-index', '--unresolve', name);
  resolveConflicts(root, report);
  if (!isMerging) return;
  commitMerge(root, report);
  // The commit restores the work that --autostash put aside, which can conflict as well.
  resolveConflicts(root, report);
}

/** The files whose staged version has a conflict marker, although neither side of the merge has one. */
function stagedWithMarkers(root: string): string[] {
  const search = (where: string): string[] =>
    (git(root, 'grep', '-lzIE', '-e', MARKER, where, '--') ?? '').split('\0').filter(Boolean);
  const committed = new Set([...search('HEAD'), ...search('MERGE_HEAD')]);
  return search('--cached').filter((name) => !committed.has(`HEAD:${name}`) && !committed.has(`MERGE_HEAD:${name}`));
}

function commitMerge(root: string, report: (sentence: string) => void): void {
  const marked = stagedWithMarkers(root);
  if (marked.length > 0) {
    const advice = `Edit out the conflict markers in ${marked.join(', ')}, then run:`;
    throw new UsageError(withCommands(advice, [`git add -- ${marked.map(quotePath).join(' ')}`]));
  }
  const stash = git(root, 'rev-parse', '--verify', 'MERGE_AUTOSTASH');
  if (git(root, 'commit', '--no-edit') === undefined) {
    throw new UsageError(withCommands('The merge is not committed yet. To finish it, run:', ['git commit --no-edit']));
  }
  // Git restores none of the stashed work if one of its files has been edited since the pull.
  const isStashed = stash !== undefined && git(root, 'rev-parse', '--verify', 'refs/stash') === stash;
  if (isStashed && unmergedFiles(root).length === 0) {
    const advice =
      "The merge is committed, but your work from before the pull is still in git's stash, " +
      'because you have edited the same files since. To get it back, run:';
    throw new UsageError(withCommands(advice, ['git commit -am "Save my edits"', 'git stash pop']));
  }
  report('Committed the merge that git pull began. You do not need to run git stash pop.');
}

function resolveConflicts(root: string, report: (sentence: string) => void): void {
  const advice = describeManualConflicts(root);
  if (advice !== undefined) throw new UsageError(advice);
  for (const file of unmergedFiles(root)) {
    const outcome = file.hasMarkers ? keepBothSides(root, file) : 'kept the file as it is now';
    if (git(root, '--literal-pathspecs', 'add', '--', file.name) === undefined) {
      const command = `git add -- ${quotePath(file.name)}`;
      throw new UsageError(withCommands(`Git still lists a conflict in ${file.name}. To clear it, run:`, [command]));
    }
    report(`Resolved the conflict in ${file.name}: ${outcome}.`);
  }
}

function keepBothSides(root: string, { name, base, local, incoming }: UnmergedFile): string {
  function read(blob?: string): string {
    const text = blob === undefined ? '' : git(root, 'cat-file', 'blob', blob);
    if (text === undefined) throw new UsageError(`git cannot read the versions of ${name}; run git status`);
    return text;
  }
  const [mine, before, theirs] = [read(local), read(base), read(incoming)];
  const file = join(root, name);
  writeWithBackup(join(root, CONFLICT_BACKUPS, name), readFileSync(file));
  const backup = `The file with the markers is in ${CONFLICT_BACKUPS}`;
  const merged = mergeTests(mine, before, theirs);
  if (merged !== undefined) {
    replaceFile(file, merged);
    return `it has your tests and the course's. ${backup}`;
  }
  const ownFile = testFileBeside(name, 'mine', mine);
  replaceFile(join(root, ownFile), mine);
  replaceFile(file, theirs);
  return `it is now the course's version, and yours is ${ownFile}. ${backup}`;
}

/** Keeps the lines that both sides added in the same place. Undefined if their changes cannot share one file. */
export function mergeTests(mine: string, before: string, theirs: string): string | undefined {
  const linesOf = (text: string): string[] => text.trimEnd().split(/\r?\n/);
  const lines: string[] = [];
  for (const { ok, conflict } of diff3Merge(linesOf(mine), linesOf(before), linesOf(theirs))) {
    if (conflict !== undefined && conflict.o.length > 0) return undefined;
    // With the learner's lines last, the course's next addition has a line of its own to follow.
    lines.push(...(ok ?? [...conflict!.b, ...conflict!.a]));
  }
  const text = `${lines.join('\n')}\n`;
  // Both sides may have declared the same name. esbuild reports that for imports only in JavaScript.
  const { code } = tryTransform(text, { tsconfigRaw: { compilerOptions: { verbatimModuleSyntax: true } } });
  return code !== undefined && tryTransform(code, { loader: 'js' }).code !== undefined ? text : undefined;
}

/** Git refuses to pull a file that would replace an untracked one, as when the course adds examples to a step. */
export function describeBlockedPull(root: string): string | undefined {
  const added = git(root, 'diff', '--name-only', '--relative', '--diff-filter=A', '-z', 'HEAD...@{upstream}');
  const names = (added ?? '').split('\0').filter((name) => name !== '' && existsSync(join(root, name)));
  const untracked = names.filter((name) => git(root, 'ls-files', '--', name) === '');
  if (untracked.length === 0) return undefined;
  return withCommands(`git pull is blocked, because the course now also has ${untracked.join(', ')}. Run:`, [
    `git add -- ${untracked.map(quotePath).join(' ')}`,
    PULL,
  ]);
}
