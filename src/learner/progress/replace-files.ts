/**
 * The learner's files, replaced. Nothing here uses git, and nothing is
 * overwritten before it has been copied to `.workshop/backups/`.
 */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { changeTogether, describeChanged, FileChanged } from '../../platform/fs/change-together.ts';
import { currentStarter } from '../../course/source/edition.ts';
import { solutionOf } from '../../course/content/material.ts';
import { replaceFile } from '../../platform/fs/replace-file.ts';
import { ALL_STEPS, isBefore, prerequisitesOf } from '../../course/content/course-steps.ts';
import { fileOf, type Step } from '../../course/content/step.ts';
import type { SubmissionRecord } from '../../course/content/submission-record.ts';
import { UsageError } from '../../platform/refusal.ts';
import { ABOUT } from './backup-folders.js';
import { backUp, dropBackup, type Reason } from './backups.ts';
import { addRecordToGit, catchUpHistory, trackChange } from './catch-up-history.ts';
import { keepPassesOfReplaced } from './folder-activity.ts';
import { loadProgress, moveTo, STATE_FILE } from './store.ts';
import { misnamedIn } from '../../course/source/diagnose.ts';
import { insteadOf } from '../../course/source/misplaced-files.ts';
import { editedTests } from '../../course/source/edited-tests.ts';
import { helpersOf } from '../../course/source/imported-files.ts';
import { bytesIfReadable } from '../../platform/fs/files.ts';

/** What was done: which step files changed, and where the old ones are. */
export interface Change {
  readonly changed: readonly Step[];
  /** Changed files that are not step files, relative to the root. */
  readonly others?: readonly string[];
  /** Relative to the root; absent when nothing had to change, or nothing was there to keep. */
  readonly backup?: string;
}

/** The contents that a decision to replace files was based on, by path. A missing or unreadable file has none. */
export type Basis = ReadonlyMap<string, Buffer | undefined>;

export interface ReplaceOptions {
  /** Files other than step files, relative to the root. */
  readonly otherFiles?: ReadonlyMap<string, Buffer>;
  /** Required if a question or a test run came between reading the files and replacing them. */
  readonly basis?: Basis | undefined;
  /** The origins of steps that come from another folder or from a backup. */
  readonly history?: SubmissionRecord;
  /** The step that the learner is at afterward. */
  readonly thenAt?: number | undefined;
}

/** Reads the files of `steps`, and the helpers that they import. */
export function readBasis(root: string, steps: readonly Step[]): Basis {
  const files = steps.flatMap((step) => [fileIn(root, step), ...helpersIfReadable(root, step)]);
  return new Map(files.map((file) => [file, bytesIfReadable(file)]));
}

export function refuseIfChanged(root: string, basis: Basis = new Map()): void {
  for (const [file, before] of basis) {
    const now = bytesIfReadable(file);
    const isSame = now === undefined || before === undefined ? now === before : now.equals(before);
    if (!isSame) throw new FileChanged(describeChanged(root, file));
  }
}

/** Puts the solutions of the steps before `step` into `steps/`, except for those in `kept`. */
export function catchUp(root: string, step: Step, now: Date, kept: readonly Step[] = [], basis?: Basis): Change {
  if (prerequisitesOf(step).length === 0) throw new UsageError(`there is nothing to catch up on before step ${step.number}`);
  const { found, progress } = loadProgress(join(root, STATE_FILE));
  // If they were only looking at that step, undo leads to the last one that they had begun.
  const at = found && progress.current !== step.number ? progress.current : undefined;
  const reason = { why: `catch-up to step ${step.number}`, at };
  const replaced = prerequisitesOf(step).filter((each) => !kept.includes(each));
  const change = replace(root, replaced, (earlier) => solutionOf(root, earlier), now, reason, { basis, thenAt: step.number });
  if (change.changed.length > 0) addRecordToGit(root);
  return change;
}

/** Puts steps back to where they started. A learner who was further on is then at the first of them. */
export function reset(root: string, steps: readonly Step[], now: Date, basis?: Basis): Change {
  const { found, progress } = loadProgress(join(root, STATE_FILE));
  const first = ALL_STEPS.find((step) => steps.includes(step))!.number;
  const at = found && isBefore(first, progress.current) ? progress.current : undefined;
  const starter = (step: Step): string => currentStarter(root, step);
  const change = replace(root, steps, starter, now, { why: 'reset', at }, { basis, thenAt: at && first });
  if (at !== undefined) moveTo(join(root, STATE_FILE), first);
  return change;
}

/** Replaces the test files that the learner has edited with the course's version. */
export function restoreTests(root: string, steps: readonly Step[], now: Date): Change {
  const originals = new Map<string, Buffer>();
  for (const { file, original } of steps.flatMap((step) => editedTests(root, step))) {
    if (original === undefined)
      throw new UsageError(`this copy has no original of ${file}; back it up, and copy it from your download`);
    originals.set(file, Buffer.from(original));
  }
  return replace(root, [], () => '', now, { why: 'reset --tests' }, { otherFiles: originals });
}

/** Puts other files in place, after a backup of those that differ: all of them, or none and a FileTrouble. */
export function replace(root: string, steps: readonly Step[], wanted: (step: Step) => string | Buffer, now: Date, reason: Reason, { otherFiles = new Map(), basis, thenAt, history }: ReplaceOptions = {}): Change {
  refuseIfChanged(root, basis);
  for (const step of steps) refuseMisnamed(root, step);
  const files = steps.map((step) => [step, wanted(step)] as const);
  const origins = history && catchUpHistory(root);
  function hasOtherOrigin(step: Step): boolean {
    const [next, current] = [history?.get(fileOf(step)), origins?.get(fileOf(step))];
    return next !== undefined && current !== undefined && (current.caughtUp !== next.caughtUp || current.attempt !== next.attempt);
  }
  const different = files.filter(([step, content]) => !isThere(root, step, content) || hasOtherOrigin(step));
  const others = [...otherFiles].filter(([name, bytes]) => bytesOf(join(root, name))?.equals(bytes) !== true).map(([name]) => name);
  if (different.length + others.length === 0) return { changed: [] };
  const changed = different.map(([step]) => step);
  const before = [...changed.map((step) => fileIn(root, step)), ...others.map((name) => join(root, name))].map((file) => ({ file, bytes: bytesOf(file) }));
  keepPassesOfReplaced(root, changed);
  let backup: string | undefined;
  function change(): void {
    backup = backUp(root, changed, now, reason, others);
    trackChange(root, changed, reason, backup, history, () => {
      for (const [step, content] of different) replaceFile(fileIn(root, step), content);
      for (const name of others) replaceFile(join(root, name), otherFiles.get(name)!);
    });
    // A save during the backup would be in neither place.
    refuseIfChanged(root, new Map([...before.map(({ file, bytes }) => [file, bytes] as const), ...(basis ?? [])]));
    if (thenAt !== undefined) moveTo(join(root, STATE_FILE), thenAt);
  }
  try {
    changeTogether(root, change, [join(root, STATE_FILE)]);
  } catch (error) {
    // A backup that is still complete belongs to a change that could not be taken back.
    if (backup !== undefined && !existsSync(join(root, backup, ABOUT))) dropBackup(root, backup);
    throw error;
  }
  return { changed, backup, others: others.length > 0 ? others : undefined };
}

/** A second file beside a misnamed one would hide the learner's work. A backup of a deleted file is no such case. */
export function refuseMisnamed(root: string, step: Step): void {
  const isBackup = /[~#]$|\.(bak|orig|old|save)$/i.test(insteadOf(join(root, 'steps'), step) ?? '');
  const misnamed = isBackup ? undefined : misnamedIn(join(root, 'steps'), step);
  if (misnamed !== undefined) throw new UsageError(`steps/${misnamed}`);
}

/** A text is there whatever its line ends are; bytes are there as they are. */
function isThere(root: string, step: Step, content: string | Buffer): boolean {
  const bytes = bytesOf(fileIn(root, step));
  return typeof content === 'string' ? bytes?.toString().replaceAll('\r\n', '\n') === content : bytes?.equals(content) === true;
}

function fileIn(root: string, step: Step): string {
  return join(root, 'steps', fileOf(step));
}

function bytesOf(file: string): Buffer | undefined {
  return existsSync(file) ? readFileSync(file) : undefined;
}

/** A locked file is reported when it is replaced. */
function helpersIfReadable(root: string, step: Step): string[] {
  try {
    return helpersOf(join(root, 'steps'), step);
  } catch {
    return [];
  }
}
