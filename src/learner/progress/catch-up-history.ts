/**
 * Tracks which steps are caught up. The record is kept in `steps/submission.json`, so it travels with the work in a
 * zip, a commit or a second clone. Folders from earlier releases have only backups, from which it is reconstructed.
 */
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { ALL_STEPS, indexOfStep } from '../../course/content/course-steps.ts';
import { fileOf, type Step } from '../../course/content/step.ts';
import { parseRecord, readRecord, RECORD_FILE, serializeRecord } from '../../course/content/submission-record.ts';
import type { StepRecord, SubmissionRecord } from '../../course/content/submission-record.ts';
import { resumesAttempt } from '../../course/source/detect-resumed-attempt.ts';
import { decode } from '../../platform/text/encoding.ts';
import { checksum } from '../../platform/fs/checksum.ts';
import { FileTrouble } from '../../platform/fs/file-errors.ts';
import { readIfThere } from '../../platform/fs/files.ts';
import { finishInterruptedChange } from '../../platform/fs/change-together.ts';
import { isDeferring, replaceFile } from '../../platform/fs/replace-file.ts';
import {
  BACKUPS,
  backupsIn,
  bytesIn,
  restoredBackup,
  aboutBackup,
  writeBackup,
  type Backup,
  type Reason,
} from './backups.ts';
import { standingsOf } from '../model/standing.ts';
import { stepsToKeep, lookAt } from './written-files.ts';
import { loadProgress, STATE_FILE } from './store.ts';
import { releasedSolutions } from '../../course/source/edition.ts';
import { readUnlessLocked } from '../../course/source/imported-files.ts';

const OWN_WORK: StepRecord = { caughtUp: false };
/** In a backup, the record as it was before the change, which undo restores. */
const PREVIOUS_RECORD = 'record-before.json';

/** The current record. It is empty in a folder that the workshop has never run in. */
export function catchUpHistory(root: string): SubmissionRecord {
  const { steps: stored, tracked } = readRecord(readIfThere(join(root, 'steps', RECORD_FILE))) ?? {};
  const backups = tracked ? [] : backupsIn(root).filter(({ declined }) => declined === undefined);
  if (stored === undefined && backups.length === 0 && !existsSync(join(root, STATE_FILE))) return new Map();

  const files = lookAt(root, 'steps');
  function recordOf(step: Step): StepRecord {
    const { file } = files[indexOfStep(step.number)]!;
    // Git or an editor may have restored the starter.
    if (file === 'starter') return OWN_WORK;
    const changes = backups.filter(({ steps }) => steps.includes(step));
    const initial = stored?.get(fileOf(step)) ?? OWN_WORK;
    return unlessResumed(root, step, replay(root, step, changes, initial), 'steps');
  }
  return new Map(stepsToKeep(files).map((step) => [fileOf(step), recordOf(step)]));
}

/** The steps whose tests last passed on the files as they are now, without catching up. */
export function solvedSteps(root: string, code: string): number[] {
  const standings = standingsOf(lookAt(root, code), loadProgress(join(root, STATE_FILE)).progress.tested, ALL_STEPS);
  return ALL_STEPS.filter((_, index) => standings[index] === 'done').map(({ number }) => number);
}

/** Writes the current record to `steps/`, once the learner has started. A read-only folder is not an error here. */
export function syncHistory(root: string): void {
  const isUntouched = lookAt(root, 'steps').every(({ file }) => file === 'starter' || file === 'missing');
  if (isUntouched && !existsSync(join(root, 'steps', RECORD_FILE))) return;
  try {
    // Watch mode may have been open while another command was killed.
    finishInterruptedChange(root);
    saveHistory(root, catchUpHistory(root));
  } catch (error) {
    if (!(error instanceof FileTrouble)) throw error;
  }
}

/** Records that `write` replaces the files of `steps`. `backup` is the folder that has their previous versions. */
export function trackChange(
  root: string,
  steps: readonly Step[],
  reason: Reason,
  backup: string | undefined,
  imported: SubmissionRecord | undefined,
  write: () => void,
): void {
  const files = lookAt(root, 'steps');
  const before = new Map(catchUpHistory(root));
  for (const step of stepsToKeep(files)) {
    if (!before.has(fileOf(step))) before.set(fileOf(step), OWN_WORK);
  }
  const after = new Map(before);
  for (const step of steps) {
    const state = before.get(fileOf(step)) ?? OWN_WORK;
    const attempt = (): string | undefined => readUnlessLocked(join(root, 'steps', fileOf(step)));
    after.set(fileOf(step), imported?.get(fileOf(step)) ?? advance(state, reason, attempt));
  }
  if (backup !== undefined) replaceFile(join(root, backup, PREVIOUS_RECORD), serializeRecord(before));
  // Git or the grader may read a change that was interrupted, so no solution is ever on disk without its record.
  saveHistory(root, new Map([...before, ...[...after].filter(([, { caughtUp }]) => caughtUp)]));
  write();
  saveHistory(root, after);
}

/** `git commit -a` skips untracked files, and a commit without the record loses the points for replaced attempts. */
export function addRecordToGit(root: string): void {
  if (!existsSync(join(root, '.git'))) return;
  const git = (...args: string[]): number | null =>
    spawnSync('git', [...args, '--', `steps/${RECORD_FILE}`], { cwd: root, stdio: 'ignore' }).status;
  // A missing or failing Git is not an error: the learner may hand in a zip.
  if (git('ls-files', '--error-unmatch') !== 0) git('add');
}

export function importHistory(root: string, imported: SubmissionRecord): void {
  saveHistory(root, new Map([...catchUpHistory(root), ...imported]));
}

/** Gives a renumbered step the history that `from` recorded under its former file. */
export function moveHistory(root: string, from: string, formerFile: string, step: Step): void {
  const storedIn = (folder: string): SubmissionRecord =>
    parseRecord(readIfThere(join(folder, 'steps', RECORD_FILE)) ?? '') ?? new Map();
  const record = storedIn(from).get(formerFile);
  if (record === undefined) return;
  // Saving the usual way would drop the entries of other renumbered steps, which have yet to be moved.
  const moved = new Map([...storedIn(root), [fileOf(step), record]]);
  moved.delete(formerFile);
  replaceFile(
    join(root, 'steps', RECORD_FILE),
    serializeRecord(moved, { tracked: true, solutions: releasedSolutions(root) }),
  );
}

/** Keeps the files that an import did not take, with their origins, as a backup. Returns its name. */
export function keepDeclined(
  root: string,
  contents: ReadonlyMap<string, Buffer>,
  origins: SubmissionRecord,
  now: Date,
): string | undefined {
  const described = JSON.stringify([[...contents].map(([path, bytes]) => [path, checksum(bytes)]), [...origins]]);
  const declined = checksum(Buffer.from(described));
  const earlier = backupsIn(root).find((backup) => backup.declined === declined);
  if (earlier !== undefined) return earlier.name;
  const folder = writeBackup(root, contents, now, { why: 'import', declined }, true);
  if (folder !== undefined) replaceFile(join(root, folder, PREVIOUS_RECORD), serializeRecord(origins));
  return folder?.slice(BACKUPS.length + 1);
}

/** The origins of the step files in a backup. */
export function historyInBackup(root: string, { name, steps }: Backup): SubmissionRecord {
  return new Map(steps.map((step) => [fileOf(step), recordIn(root, name, step)]));
}

function saveHistory(root: string, record: SubmissionRecord): void {
  const file = join(root, 'steps', RECORD_FILE);
  const entries = ALL_STEPS.map(fileOf).flatMap((name) =>
    record.has(name) ? [[name, record.get(name)!] as const] : [],
  );
  // An instructor's own step is unknown while it is left out, and may come back.
  const isOfAbsentStep = (name: string): boolean =>
    !ALL_STEPS.some((step) => fileOf(step) === name) && existsSync(join(root, 'steps', name));
  const absent = [...(parseRecord(readUnlessLocked(file)) ?? [])].filter(([name]) => isOfAbsentStep(name));
  const text = serializeRecord(new Map([...entries, ...absent]), { tracked: true, solutions: releasedSolutions(root) });
  if (entries.length > 0 && (isDeferring() || readUnlessLocked(file) !== text)) replaceFile(file, text);
}

function advance(state: StepRecord, { why }: Reason, attempt: () => string | undefined): StepRecord {
  if (why === 'reset') return OWN_WORK;
  if (why.startsWith('catch-up') && !state.caughtUp) return { caughtUp: true, attempt: attempt() };
  return state;
}

/** A step's record as it was when the backup `name` was made. */
function recordIn(root: string, name: string, step: Step): StepRecord {
  const hasCopy = aboutBackup(root, name).files.includes(`steps/${RECORD_FILE}`);
  const stored = parseRecord(readIfThere(join(root, BACKUPS, name, hasCopy ? RECORD_FILE : PREVIOUS_RECORD)) ?? '');
  if (stored !== undefined) return stored.get(fileOf(step)) ?? OWN_WORK;
  const changes = backupsIn(root).filter(({ steps }) => steps.includes(step));
  const earlier = changes.slice(
    0,
    Math.max(
      0,
      changes.findIndex((backup) => backup.name === name),
    ),
  );
  return unlessResumed(root, step, replay(root, step, earlier, OWN_WORK), join(BACKUPS, name));
}

/** Reconstructs a step's record from the backups that hold its file, oldest first. */
function replay(root: string, step: Step, changes: readonly Backup[], initial: StepRecord): StepRecord {
  const stateInBackup = new Map<string, StepRecord>();
  let state = initial;
  for (const backup of changes) {
    state = unlessResumed(root, step, state, join(BACKUPS, backup.name));
    stateInBackup.set(backup.name, state);
    const restored = restoredBackup(backup);
    if (restored !== undefined) {
      state = stateInBackup.get(restored) ?? OWN_WORK;
    } else if (backup.why === 'update') {
      const imported = parseRecord(readIfThere(join(root, BACKUPS, backup.name, RECORD_FILE)) ?? '');
      state = imported?.get(fileOf(step)) ?? state;
    } else {
      state = advance(state, backup, () => decode(bytesIn(root, backup, step)));
    }
  }
  return state;
}

/** Ends a catch-up if the step's file in `folder` continues the learner's own attempt. */
function unlessResumed(root: string, step: Step, state: StepRecord, folder: string): StepRecord {
  if (state.attempt === undefined) return state;
  const text = readUnlessLocked(join(root, folder, fileOf(step)));
  return text !== undefined && resumesAttempt(root, step, text, state.attempt) ? OWN_WORK : state;
}
