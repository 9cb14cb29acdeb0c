/**
 * Merges a course commit into a student's commits, index and files. `git merge` needs a clean working tree and can
 * stop halfway, so all three results are computed first, and applied only if none needs a person.
 */
import { existsSync, readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { removeFile } from '../../../src/platform/fs/remove.js';
import { replaceFile } from '../../../src/platform/fs/replace-file.ts';
import {
  changedFiles,
  changeTree,
  commitTree,
  git,
  gitId,
  isAncestor,
  readBlob,
  readTree,
  renamesBetween,
  runGit,
  withIndex,
  writeBlob,
  type Files,
} from '../../../src/platform/process/git.js';
import { backUpContents, backUpReplaced, isRegularFile } from '../../../src/learner/progress/backup-folders.js';
import { backUpWork, snapshotWork } from '../../../src/update/git/back-up-work.js';
import {
  BACKED_UP,
  mayHoldAddedTests,
  MERGE_MESSAGE,
  MOVING_TESTS,
  PULL,
  quotePath,
  withCommands,
} from '../../../src/update/git/conflicts.js';
import { courseBase, courseBranch, isStepCode } from '../../../src/update/git/course-branch.js';
import { describeSplit, mergeFile } from './merge-file.ts';
import { withPublishedFiles } from './rewritten-course.ts';

const MAX_SEARCHED_COMMITS = 200;

/** The message gives the reason, and continues "nothing was changed, because". */
export class UpdateStopped extends Error {}

/** A tree or a commit, before and after a merge. */
interface Move {
  readonly from: string;
  readonly to: string;
}

interface MergedTree extends Move {
  readonly changes: Files;
  /** Files other than step code that could not be merged. The result has the course's version. */
  readonly conflicts: readonly string[];
  /** The incoming version of each step file that could not be merged. The result has the student's version. */
  readonly rejected: ReadonlyMap<string, Buffer>;
  readonly notes: readonly string[];
}

/** Returns sentences about the files that needed a decision. If it throws, nothing has changed. */
export function mergeCourse(root: string, incoming: string, onConflict: 'refuse' | 'take-course'): string[] {
  const head = gitId(root, ['rev-parse', 'HEAD']);
  const base = courseBase(root, incoming);
  const course = courseBranch(root);
  const merge = (tree: string): MergedTree =>
    mergeTree(root, tree, withPublishedFiles(root, base ?? closestCommit(root, incoming, tree)), incoming);
  const working = merge(snapshotWork(root, incoming));
  // An unknown repository may hold work from the student's other computer. A plain `undo` restores the later backups.
  const rejected = course?.isKnown ? undefined : backUpContents(root, working.rejected, 'update (incoming)');
  backUpWork(root);
  refuseFolderClash(root, working);
  if (working.conflicts.length > 0 && onConflict === 'refuse') {
    const committed = merge(head).conflicts;
    const reasons = working.conflicts.map((name) => describeConflict(root, name, incoming, committed.includes(name)));
    throw new UpdateStopped([...reasons, adviseOnConflicts(root, working.conflicts, incoming)].join('\n'));
  }
  const staged = merge(gitId(root, ['write-tree']));
  // The student's own repository would bring back a withdrawn commit that is merely dropped here.
  const canMove = head === base && (course?.own === undefined || isAncestor(root, head, incoming));
  const commit = canMove ? incoming : commitTree(root, merge(head).to, [head, incoming], MERGE_MESSAGE);
  const backedUp = backUpReplaced(root, working.changes.keys());
  applyMerge(root, [...working.changes.keys()], working, staged, { from: head, to: commit });
  const taken = working.conflicts.map(
    (name) => `Took the course's version of ${name}; node rumor undo restores yours.`,
  );
  if (working.conflicts.some((name) => mayHoldAddedTests(root, name))) taken.push(MOVING_TESTS);
  const offer = `The incoming version is backed up, in case it is yours. To use it, run node rumor undo ${rejected}`;
  return [...working.notes, ...(rejected === undefined ? [] : [offer]), ...taken, ...backedUp];
}

/** Taking the course's version of a test file would drop an instructor's tests, so theirs is renamed instead. */
function adviseOnConflicts(root: string, names: readonly string[], incoming: string): string {
  const tests = names.filter((name) => mayHoldAddedTests(root, name));
  const others = names.filter((name) => !tests.includes(name));
  const checkouts = others.map((name) => `git checkout ${incoming.slice(0, 12)} -- ${quotePath(name)}`);
  if (tests.length === 0) {
    return withCommands(`${BACKED_UP} Edit those lines to match, or use the course's version:`, checkouts, PULL);
  }
  const renames = tests.map((name) => {
    let copy = `${name}.mine`;
    for (let number = 2; existsSync(join(root, copy)); number++) copy = `${name}.${number}.mine`;
    return `git mv ${quotePath(name)} ${quotePath(copy)}`;
  });
  const advice = [
    'The commands below keep your tests in files that end in .mine, where they do not run or count.',
    'Before you publish or grade, move them into the new files, and delete the .mine files.',
    MOVING_TESTS,
  ];
  if (others.length > 0) advice.push(`The other files get the course's version. ${BACKED_UP}`);
  // Git renames only tracked files.
  const add = `git add -- ${tests.map(quotePath).join(' ')}`;
  return withCommands(advice.join('\n'), [add, ...renames, ...checkouts], PULL);
}

/** A committed change may be the course's own, from before a rewrite, so this only reports what git has recorded. */
function describeConflict(root: string, name: string, incoming: string, isCommitted: boolean): string {
  if (!isCommitted) return `you and the course edited the same lines of ${name}.`;
  const format = '--format=commit %h ("%s", by %an)';
  const commit = git(root, 'log', '-1', '--no-merges', format, 'HEAD', `^${incoming}`, '--', name)?.trim();
  return (
    `the course changed the same lines of ${name} as ${commit || 'a commit'} in your copy.\n` +
    'If that change is not yours, the course has since rewritten it.'
  );
}

/** Git guesses renames from similar contents, and a solution resembles its starter. Work never leaves `steps/`. */
export function followedRenames(root: string, from: string, to: string): Map<string, string> {
  const renames = [...renamesBetween(root, from, to)];
  return new Map(renames.filter(([before, after]) => before.startsWith('steps/') === after.startsWith('steps/')));
}

/** A repository made from a template has the files of a course commit, but none of the history. */
function closestCommit(root: string, incoming: string, tree: string): string {
  const commits = gitId(root, ['rev-list', `--max-count=${MAX_SEARCHED_COMMITS}`, incoming]).split('\n');
  const distances = commits.map((commit) => changedFiles(root, commit, tree).length);
  // A base that is too new would skip changes, so a tie goes to the older commit.
  return commits[distances.lastIndexOf(Math.min(...distances))]!;
}

function mergeTree(root: string, tree: string, before: string, incoming: string): MergedTree {
  const [local, bases, after] = [readTree(root, tree), readTree(root, before), readTree(root, incoming)];
  const changes: Files = new Map();
  const conflicts: string[] = [];
  const rejected = new Map<string, Buffer>();
  const notes: string[] = [];
  for (const [oldName, name] of followedRenames(root, before, incoming)) {
    if (!local.has(oldName) || local.has(name)) continue;
    changes.set(oldName, undefined).set(name, local.get(oldName));
    for (const files of [local, bases]) files.set(name, files.get(oldName)).delete(oldName);
  }
  for (const name of new Set([...bases.keys(), ...after.keys()])) {
    const [mine, base, theirs] = [local.get(name), bases.get(name), after.get(name)];
    if (base?.id === theirs?.id && base?.mode === theirs?.mode) continue;
    if (mine?.id === theirs?.id && mine?.mode === theirs?.mode) continue;
    if (mine === undefined || mine.id === base?.id || mine.id === theirs?.id) {
      if (mine === undefined && base !== undefined) notes.push(`Restored ${name}, which you had deleted.`);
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
      for (const [file, bytes] of merged) changes.set(file, { mode: theirs.mode, id: writeBlob(root, bytes) });
      notes.push(...describeSplit(merged));
    } else if (isStepCode(name)) {
      // The rest of `update` brings the course's code around the student's gaps.
      notes.push(`Kept your ${name}, where the course changed the same lines.`);
      rejected.set(name, readBlob(root, theirs.id));
    } else {
      changes.set(name, theirs);
      conflicts.push(name);
    }
  }
  return { from: tree, to: changeTree(root, tree, changes), changes, conflicts, rejected, notes };
}

/** Where one side has a file and the other a folder, git's tree silently keeps only one of them. */
function refuseFolderClash(root: string, { from, changes }: MergedTree): void {
  const files = new Map([...readTree(root, from), ...changes]);
  for (const [name, entry] of files) {
    for (let folder = posix.dirname(name); entry !== undefined && folder !== '.'; folder = posix.dirname(folder)) {
      if (files.get(folder) === undefined) continue;
      throw new UpdateStopped(`the course now also has ${folder}. Rename yours, and try again`);
    }
  }
}

/** The branch moves last, so that running the command again completes an interrupted update. */
export function applyMerge(root: string, changed: readonly string[], working: Move, staged: Move, head: Move): void {
  const read = (file: string): Buffer | undefined => (isRegularFile(file) ? readFileSync(file) : undefined);
  const originals = new Map(changed.map((name) => [join(root, name), read(join(root, name))]));
  // With a listener, Ctrl-C stops only git, which leaves this process to roll back.
  const keepRunning = (): void => {};
  process.on('SIGINT', keepRunning);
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
    throw error;
  } finally {
    process.off('SIGINT', keepRunning);
    git(root, 'update-index', '-q', '--refresh');
  }
}
