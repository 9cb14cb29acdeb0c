import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { starterOf } from '../../course/content/gaps.ts';
import { solutionIfGiven } from '../../course/content/material.ts';
import { fileOf, STEPS, type Step } from '../../course/content/steps.ts';
import { parseRecord, RECORD_FILE, serializeRecord } from '../../course/content/submission-record.ts';
import type { StepRecord, SubmissionRecord } from '../../course/content/submission-record.ts';
import { decode } from '../../platform/fs/decode.ts';
import { readIfThere } from '../../platform/fs/files.ts';
import { replaceFile } from '../../platform/fs/replace-file.ts';
import { backUp, BACKUPS, backupsIn, bytesIn, type Backup } from './backups.ts';
import { resumesAttempt } from './resumed-attempt.ts';
import { activeSteps, lookAt, standingsOf } from './standing.ts';
import { loadProgress, STATE_FILE } from './store.ts';

const OWN_WORK: StepRecord = { caughtUp: false };

/**
 * Works out which steps are currently caught up by replaying the backups, which every release has written.
 * Work imported from elsewhere brings its earlier history in `steps/submission.json`.
 */
export function catchUpHistory(root: string): SubmissionRecord {
  const backups = backupsIn(root);
  const imported = parseRecord(readIfThere(join(root, 'steps', RECORD_FILE)) ?? '');
  // A fresh clone of a learner's repository knows nothing about how its files came to be.
  if (backups.length === 0 && !existsSync(join(root, STATE_FILE))) return imported ?? new Map();
  return new Map(
    activeSteps(lookAt(root, 'steps')).map((step) => [
      fileOf(step),
      replay(root, step, backups, imported?.get(fileOf(step))),
    ]),
  );
}

export function isCaughtUp(root: string, step: Step): boolean {
  return catchUpHistory(root).get(fileOf(step))?.caughtUp === true;
}

/** The steps whose tests last passed on the files as they are now, without catching up. */
export function solvedSteps(root: string, code: string): number[] {
  const standings = standingsOf(lookAt(root, code), loadProgress(join(root, STATE_FILE)).progress.tested);
  const history = catchUpHistory(root);
  const solved = STEPS.filter((step, i) => standings[i] === 'done' && !history.get(fileOf(step))?.caughtUp);
  return solved.map(({ number }) => number);
}

/** Stores the history of steps just copied from another folder. It goes into their backup, so undo reverts it too. */
export function importHistory(root: string, from: string, steps: readonly Step[], now: Date, backup?: string): void {
  const history = catchUpHistory(from);
  const files = lookAt(root, 'steps');
  const recordOf = (step: Step): StepRecord =>
    history.get(fileOf(step)) ?? { caughtUp: files[step.number - 1]!.file === 'reference' };
  const text = serializeRecord(new Map(steps.map((step) => [fileOf(step), recordOf(step)])));
  if (backup !== undefined) replaceFile(join(root, backup, RECORD_FILE), text);

  // A step that was caught up in both folders was not replaced, so its attempt needs a backup of its own.
  const local = catchUpHistory(root);
  const remaining = steps.filter((step) => {
    const { attempt } = recordOf(step);
    return attempt !== undefined && attempt !== local.get(fileOf(step))?.attempt && !isStarter(root, step, attempt);
  });
  const extra = backUp(root, remaining, now, { why: 'update' });
  if (extra !== undefined) replaceFile(join(root, extra, RECORD_FILE), text);
}

function isStarter(root: string, step: Step, text: string): boolean {
  const solution = solutionIfGiven(root, step);
  return solution !== undefined && text.replaceAll('\r\n', '\n') === starterOf(solution, step.number);
}

function replay(root: string, step: Step, backups: readonly Backup[], initial: StepRecord = OWN_WORK): StepRecord {
  const stateInBackup = new Map<string, StepRecord>();
  let state = initial;
  for (const backup of backups.filter(({ steps }) => steps.includes(step))) {
    state = unlessResumed(root, step, state, join(BACKUPS, backup.name));
    stateInBackup.set(backup.name, state);
    // `why` is part of the stored backup format.
    const restored = backup.undid ?? /^undo to (.+)/.exec(backup.why)?.[1];
    if (restored !== undefined) {
      state = stateInBackup.get(restored) ?? OWN_WORK;
    } else if (backup.why === 'update') {
      const imported = parseRecord(readIfThere(join(root, BACKUPS, backup.name, RECORD_FILE)) ?? '');
      state = imported?.get(fileOf(step)) ?? state;
    } else if (backup.why === 'reset') {
      state = OWN_WORK;
    } else if (backup.why.startsWith('catch-up') && !state.caughtUp) {
      state = { caughtUp: true, attempt: decode(bytesIn(root, backup, step)) };
    }
  }
  return unlessResumed(root, step, state, 'steps');
}

/** Ends a catch-up if the step's file in `folder` continues the learner's own attempt. */
function unlessResumed(root: string, step: Step, state: StepRecord, folder: string): StepRecord {
  if (state.attempt === undefined) return state;
  try {
    const text = decode(readFileSync(join(root, folder, fileOf(step))));
    return resumesAttempt(root, step, text, state.attempt) ? OWN_WORK : state;
  } catch {
    // A missing file, or one that an editor is saving, says nothing about its origin.
    return state;
  }
}
