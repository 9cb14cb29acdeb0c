/** Carries the files that an instructor has added or changed in an older copy over to this one. */
import { existsSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import * as v from 'valibot';
import { releaseFiles } from '../../../src/course/source/file-lists.ts';
import { isFile, PROVIDED_FILES } from '../../../src/course/source/imported-files.ts';
import { isBelow, readCourse } from '../../../src/course/files/course-file.ts';
import { changesLeftIn, checksumOf, isShipped, type LeftChange } from '../../../src/course/files/release-files.ts';
import { filesAt, KNOWN, trackedFiles } from '../../../src/course/files/repository-files.ts';
import { UNMERGED_FOLDER } from './unmerged-files.ts';
import { changeTogether } from '../../../src/platform/fs/change-together.ts';
import { checksum } from '../../../src/platform/fs/checksum.ts';
import { readIfThere } from '../../../src/platform/fs/files.ts';
import { JUNK_FILES } from '../../../src/platform/fs/junk.ts';
import { deleteFile, replaceFile } from '../../../src/platform/fs/replace-file.ts';
import { gitOutput } from '../../../src/platform/process/git-output.ts';
import { readJson } from '../../../src/platform/schema.ts';
import { mergeFile } from '../git/merge-file.ts';
import { keepDeclarations } from './keep-declarations.ts';
import { EARLIER_FILES } from '../../../src/course/files/earlier-declarations.ts';
import { currentPath } from '../../../src/course/files/moved-files.ts';

/** The checksums of the versions that were set aside, so that repeating an import does not reopen a conflict. */
const SET_ASIDE_FILE = '.workshop/set-aside.json';
/** Deleting anything else could break this copy, and the older one may just be incomplete. */
const DELETABLE = /^(docs|incidents|slides\/content)\//;
const STEP_TESTS = /^test\/(\d\d-|checks\/|support\/|setup\/)/;
const MAX_COMMITS = 500;

export interface CarriedFiles {
  /** Added, merged or deleted here. */
  readonly carried: readonly LeftChange[];
  /** Both copies have changed these. The older copy's version is in `UNMERGED_FOLDER`. */
  readonly conflicts: readonly string[];
  /** What is no part of the workshop, or needs a decision that only its owner can make. */
  readonly left: readonly LeftChange[];
  /** Files that are now excluded, because the older copy never handed them out. */
  readonly excluded: readonly string[];
}

/** Undefined if the older copy's release cannot be identified. */
export function carryOwnFiles(root: string, from: string): CarriedFiles | undefined {
  const found = changesLeftIn(from, root);
  if (found === undefined) return undefined;
  const course = readCourse(from);
  const [shipped, tracked] = [releaseFiles(from), trackedFiles(from)];
  const setAside = readJson(v.record(v.string(), v.string()), readIfThere(join(root, SET_ASIDE_FILE))) ?? {};
  const isOurs = (name: string): boolean =>
    tracked?.has(name) === true || isBelow(name, [...KNOWN, ...(course?.include ?? [])]);
  const [carried, left, conflicts] = [[] as LeftChange[], [] as LeftChange[], [] as string[]];

  function carry(change: LeftChange): void {
    const { kind, name } = change;
    if (kind === 'deleted') {
      if (!existsSync(join(root, name))) return;
      if (course === undefined || !DELETABLE.test(name) || !isShipped(root, name)) return void left.push(change);
      deleteFile(join(root, name));
      return void carried.push(change);
    }
    // Outside a course, an edit of a test is usually a learner's experiment.
    if (!isOurs(name) || (course === undefined && STEP_TESTS.test(name))) return void left.push(change);
    const mine = readFileSync(join(from, name));
    if (setAside[name] === checksum(mine)) return;
    if (EARLIER_FILES.includes(name)) {
      // `update` converts it next, and repeating the import must not undo what the instructor has changed since.
      replaceFile(join(root, name), mine);
      replaceFile(join(root, SET_ASIDE_FILE), JSON.stringify(Object.assign(setAside, { [name]: checksum(mine) })));
      return;
    }
    // An edit follows its file. An added file stays where it was, because `course.json` may name that place.
    const target = kind === 'edited' ? currentPath(root, name) : name;
    const merged = merge(root, from, { name, target }, mine, shipped.get(name));
    if (merged !== undefined) {
      if (checksum(merged) === checksumOf(root, target)) return;
      replaceFile(join(root, target), merged);
      carried.push({ kind, name: target });
    } else if (course === undefined) {
      left.push(change);
    } else {
      replaceFile(join(root, UNMERGED_FOLDER, target), mine);
      replaceFile(join(root, SET_ASIDE_FILE), JSON.stringify(Object.assign(setAside, { [name]: checksum(mine) })));
      conflicts.push(target);
    }
  }

  // Git lists an untracked folder as a whole. The learner's record has already brought the code in steps/.
  const changes = [...found, ...ignoredChanges(root, from, course?.include ?? [], found)]
    .flatMap((change) => {
      const folder = change.name.replace(/\/$/, '');
      const isFolder = change.kind === 'added' && !isFile(join(from, folder));
      const mayHaveOurs = isOurs(folder) || course?.include?.some((path) => isBelow(path, [folder])) === true;
      return isFolder && mayHaveOurs ? filesAt(from, [folder]).map((name) => ({ ...change, name })) : [change];
    })
    .filter(({ name }) => !name.startsWith('steps/') || PROVIDED_FILES.test(basename(name)));
  changeTogether(root, () => changes.forEach(carry));
  return { carried, conflicts, left, excluded: keepDeclarations(root, from) };
}

/** Git hides an ignored file from `changesLeftIn`, but it is the instructor's too. */
function ignoredChanges(
  root: string,
  from: string,
  include: readonly string[],
  found: readonly LeftChange[],
): LeftChange[] {
  const [shipped, tracked] = [releaseFiles(from), trackedFiles(from)];
  const listed = found.map(({ name }) => name.replace(/\/$/, ''));
  return filesAt(from, tracked === undefined ? include : [...KNOWN, ...include])
    .filter((name) => !shipped.has(name) && tracked?.has(name) !== true && !isBelow(name, listed))
    .filter((name) => !JUNK_FILES.test(basename(name)) && checksumOf(from, name) !== checksumOf(root, name))
    .map((name) => ({ kind: 'added', name }));
}

/**
 * Undefined for a conflict. The file is `name` in the older copy, and `target` here. `original` is its checksum in the
 * older copy's release.
 */
function merge(
  root: string,
  from: string,
  { name, target }: { readonly name: string; readonly target: string },
  mine: Buffer,
  original: string | undefined,
): Buffer | undefined {
  const here = checksumOf(root, target);
  // Without a file on either side, this is an addition.
  if (here === original || here === checksum(mine)) return mine;
  const base =
    original === undefined ? undefined : (versionIn(from, name, original) ?? versionIn(root, name, original));
  if (here === undefined || base === undefined) return undefined;
  return mergeFile(name, { mine, base, theirs: readFileSync(join(root, target)) })?.get(name);
}

/** A release lists only checksums, so the common version of a file comes from a Git history. */
function versionIn(root: string, name: string, sum: string): Buffer | undefined {
  if (trackedFiles(root) === undefined) return undefined;
  const commits = gitOutput(root, ['log', '--full-history', `-${MAX_COMMITS}`, '--format=%H', '--', name]) ?? '';
  for (const commit of commits.split('\n').filter(Boolean)) {
    const bytes = Buffer.from(gitOutput(root, ['show', `${commit}:./${name}`]) ?? '');
    if (checksum(bytes) === sum) return bytes;
  }
  return undefined;
}
