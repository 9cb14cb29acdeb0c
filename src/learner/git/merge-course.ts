/**
 * Merges a course commit into a student's commits, index and files. `git merge` needs a clean working tree and can
 * stop halfway, so all three results are computed first, and applied only if none needs a person.
 */
import { readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { removeFile } from '../../platform/fs/remove.js';
import { replaceFile } from '../../platform/fs/replace-file.ts';
import {
  changeTree,
  commitTree,
  git,
  GitError,
  gitFields,
  gitId,
  isAncestor,
  readBlob,
  readTree,
  renamesBetween,
  runGit,
  withIndex,
  type Files,
} from '../../platform/process/git.js';
import { UsageError } from '../../terminal/usage.ts';
import { backUpContents } from '../progress/backup-folders.js';
import { backUpWork, isRegularFile, snapshotWork } from './back-up-work.js';
import { BACKED_UP, isStepCode, PULL, quotePath, withCommands } from './conflicts.js';
import { courseBase } from './course-branch.js';
import { describeSplit, mergeFile } from './merge-file.ts';

export const MERGE_MESSAGE = 'Merge the course update';
const MAX_SEARCHED_COMMITS = 200;

interface CourseChange {
  readonly incoming: string;
  readonly before: Files;
  readonly after: Files;
  readonly renames: ReadonlyMap<string, string>;
}

interface MergedTree {
  readonly from: string;
  readonly to: string;
  readonly changes: Files;
  /** Files other than step code that could not be merged. The result has the course's version. */
  readonly conflicts: readonly string[];
  readonly notes: readonly string[];
}

/** Returns sentences about the files that needed a decision. If it throws, nothing has changed. */
export function mergeCourse(root: string, incoming: string, onConflict: 'refuse' | 'take-course'): string[] {
  backUpWork(root);
  const head = gitId(root, ['rev-parse', 'HEAD']);
  const onDisk = snapshotWork(root, incoming);
  const base = courseBase(root, incoming) ?? closestCommit(root, incoming, onDisk);
  const change = {
    incoming,
    before: readTree(root, base),
    after: readTree(root, incoming),
    renames: followedRenames(root, base, incoming),
  };
  const working = mergeTree(root, onDisk, change);
  refuseFolderClash(root, working);
  if (working.conflicts.length > 0 && onConflict === 'refuse') {
    const advice =
      `nothing was changed, because you and the course edited the same lines of ${working.conflicts.join(', ')}.\n` +
      `${BACKED_UP} Take your edit out, or use the course's version:`;
    const commands = working.conflicts.map((name) => `git checkout ${incoming.slice(0, 12)} -- ${quotePath(name)}`);
    throw new UsageError(withCommands(advice, commands, PULL));
  }
  const staged = mergeTree(root, gitId(root, ['write-tree']), change);
  const commit =
    head === base ? incoming : commitTree(root, mergeTree(root, head, change).to, [head, incoming], MERGE_MESSAGE);
  const withdrawn = backUpWithdrawn(root, base, incoming, working.changes);
  apply(root, working, staged, { from: head, to: commit });
  const replaced = working.conflicts.map(
    (name) => `Took the course's version of ${name}; node rumor undo restores yours.`,
  );
  return [...working.notes, ...replaced, ...withdrawn];
}

/**
 * A fetched commit that the remote no longer has is usually one that the instructor amended. But it is the student's
 * own work if the remote used to be their fork, and `backUpWork` skips whatever was fetched.
 */
function backUpWithdrawn(root: string, base: string, incoming: string, changes: Files): string[] {
  if (isAncestor(root, base, incoming)) return [];
  const withdrawn = readTree(root, base);
  const common = readTree(root, git(root, 'merge-base', base, incoming)?.trim());
  const names = [...changes.keys()].filter(
    (name) => isStepCode(name) && withdrawn.get(name)?.id !== common.get(name)?.id && isRegularFile(join(root, name)),
  );
  if (names.length === 0) return [];
  const backup = backUpContents(root, new Map(names.map((name) => [name, readFileSync(join(root, name))])), 'update');
  return [
    `Removed changes to ${names.join(', ')} that came from commits which the course does not have.`,
    `If those changes were yours, run node rumor undo ${backup}`,
  ];
}

/** Git guesses renames from similar contents, and a solution resembles its starter. Work never leaves `steps/`. */
export function followedRenames(root: string, from: string, to: string): Map<string, string> {
  const renames = [...renamesBetween(root, from, to)];
  return new Map(renames.filter(([before, after]) => before.startsWith('steps/') === after.startsWith('steps/')));
}

/** A repository made from a template has the files of a course commit, but none of the history. */
function closestCommit(root: string, incoming: string, tree: string): string {
  const commits = gitId(root, ['rev-list', `--max-count=${MAX_SEARCHED_COMMITS}`, incoming]).split('\n');
  const distances = commits.map(
    (commit) => gitFields(root, 'diff-tree', '-r', '-z', '--name-only', commit, tree).length,
  );
  // A base that is too new would skip changes, so a tie goes to the older commit.
  return commits[distances.lastIndexOf(Math.min(...distances))]!;
}

function mergeTree(root: string, tree: string, { incoming, before, after, renames }: CourseChange): MergedTree {
  const [local, bases] = [readTree(root, tree), new Map(before)];
  const changes: Files = new Map();
  const conflicts: string[] = [];
  const notes: string[] = [];
  for (const [oldName, name] of renames) {
    if (!local.has(oldName) || local.has(name)) continue;
    changes.set(oldName, undefined).set(name, local.get(oldName));
    for (const files of [local, bases]) files.set(name, files.get(oldName)).delete(oldName);
  }
  for (const name of new Set([...bases.keys(), ...after.keys()])) {
    const [mine, base, theirs] = [local.get(name), bases.get(name), after.get(name)];
    if (base?.id === theirs?.id && base?.mode === theirs?.mode) continue;
    if (mine === undefined || mine.id === base?.id || mine.id === theirs?.id) {
      changes.set(name, theirs);
      continue;
    }
    if (theirs === undefined) {
      notes.push(`The course no longer has ${name}. Your edited version stays.`);
      continue;
    }
    const merged = mergeFile(name, {
      mine: readBlob(root, mine.id),
      base: base && readBlob(root, base.id),
      theirs: readBlob(root, theirs.id),
    });
    if (merged !== undefined) {
      for (const [file, input] of merged) {
        changes.set(file, { mode: theirs.mode, id: gitId(root, ['hash-object', '-w', '--stdin'], { input }) });
      }
      notes.push(...describeSplit(merged));
    } else if (isStepCode(name)) {
      // The rest of `update` brings the course's code around the student's gaps.
      notes.push(`Kept your ${name}, where the course changed the same lines.`);
      // If the remote is the student's own, the other version is their work from another computer.
      notes.push(`To see the other version, run git show ${quotePath(`${incoming.slice(0, 12)}:${name}`)}`);
    } else {
      changes.set(name, theirs);
      conflicts.push(name);
    }
  }
  return { from: tree, to: changeTree(root, tree, changes), changes, conflicts, notes };
}

/** Where one side has a file and the other a folder, git's tree silently keeps only one of them. */
function refuseFolderClash(root: string, { from, changes }: MergedTree): void {
  const files = new Map([...readTree(root, from), ...changes]);
  for (const [name, entry] of files) {
    for (let folder = posix.dirname(name); entry !== undefined && folder !== '.'; folder = posix.dirname(folder)) {
      if (files.get(folder) === undefined) continue;
      throw new UsageError(
        `nothing was changed, because the course now also has ${folder}. Rename yours, and try again`,
      );
    }
  }
}

/** The branch moves last, so that running the command again completes an interrupted update. */
function apply(root: string, working: MergedTree, staged: MergedTree, head: Pick<MergedTree, 'from' | 'to'>): void {
  const read = (file: string): Buffer | undefined => (isRegularFile(file) ? readFileSync(file) : undefined);
  const originals = new Map([...working.changes.keys()].map((name) => [join(root, name), read(join(root, name))]));
  try {
    withIndex(root, working.from, (index) => {
      // With fresh file times in the index, git refuses to replace a file that was saved since the snapshot.
      runGit(root, ['update-index', '-q', '--refresh'], { index });
      runGit(root, ['read-tree', '-m', '-u', working.from, working.to], { index });
    });
    runGit(root, ['read-tree', '-m', '-i', staged.from, staged.to]);
    runGit(root, ['update-ref', '-m', PULL, 'HEAD', head.to, head.from]);
  } catch (error) {
    git(root, 'read-tree', '-m', '-i', staged.to, staged.from);
    for (const [file, bytes] of originals) {
      if (bytes === undefined && isRegularFile(file)) removeFile(file);
      if (bytes !== undefined && read(file)?.equals(bytes) !== true) replaceFile(file, bytes);
    }
    throw error instanceof GitError
      ? new UsageError(`nothing was changed, because git failed: ${error.message}`)
      : error;
  } finally {
    git(root, 'update-index', '-q', '--refresh');
  }
}
