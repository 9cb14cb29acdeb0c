import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { fileOf, STEPS, type Step } from '../../course/content/steps.ts';
import { parseRecord, RECORD_FILE } from '../../course/content/submission-record.ts';
import type { StepRecord, SubmissionRecord } from '../../course/content/submission-record.ts';
import { decode } from '../../platform/fs/decode.ts';
import { readIfThere } from '../../platform/fs/files.ts';
import { backupsIn, bytesIn, type Backup } from './backups.ts';
import { lookAt, standingsOf } from './standing.ts';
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
  return new Map(STEPS.map((step) => [fileOf(step), replay(root, step, backups, imported?.get(fileOf(step)))]));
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

function replay(root: string, step: Step, backups: readonly Backup[], initial: StepRecord = OWN_WORK): StepRecord {
  const stateInBackup = new Map<string, StepRecord>();
  let state = initial;
  for (const backup of backups.filter(({ steps }) => steps.includes(step))) {
    stateInBackup.set(backup.name, state);
    // `why` is part of the stored backup format.
    const restored = backup.undid ?? /^undo to (.+)/.exec(backup.why)?.[1];
    if (restored !== undefined) {
      state = stateInBackup.get(restored) ?? OWN_WORK;
    } else if (backup.why === 'reset') {
      state = OWN_WORK;
    } else if (backup.why.startsWith('catch-up') && !state.caughtUp) {
      state = { caughtUp: true, attempt: decode(bytesIn(root, backup, step)) };
    }
  }
  return state;
}
