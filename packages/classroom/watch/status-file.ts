/**
 * Watch mode leaves its status in a local file, and `room` forwards it if the learner has joined a class.
 * That is a process of its own, so losing the room cannot disturb it.
 */
import { join, resolve } from 'node:path';
import { StepStatus } from '../../../src/course/content/step-status.ts';
import { readIfThere } from '../../../src/platform/fs/files.ts';
import { replaceFile } from '../../../src/platform/fs/replace-file.ts';
import { truePath } from '../../../src/platform/fs/true-path.js';
import { isRunning } from '../../../src/platform/process/is-running.ts';
import { isDone } from '../../../src/runner/tests/outcome.ts';
import { statusAt, StatusTracker, type TrackedStatus } from '../../../src/runner/tests/status-tracker.ts';
import { hintGap, type WatchState } from '../../../src/watch/session/state.ts';
import { readValue } from '../../../src/platform/schema.ts';
import { indexOfStep } from '../../../src/course/content/course-steps.ts';

const STATUS_FILE = '.workshop/status.json';

interface SavedStatus extends TrackedStatus {
  readonly pid: number;
  readonly code: string;
}

export class StatusWriter {
  readonly #root: string;
  readonly #tracker = new StatusTracker();

  constructor(root: string) {
    this.#root = root;
  }

  write(state: WatchState, now: number = Date.now()): void {
    const { outcome } = state.tests;
    if (outcome === undefined) return;
    const written = state.saved.files[indexOfStep(outcome.step)];
    try {
      const tested = {
        outcome,
        gap: hintGap(state),
        revision: written?.fingerprint ?? '',
        isStarter: written?.file === 'starter',
        isCaughtUp: isDone(outcome) && (written?.file === 'reference' || written?.isCaughtUp === true),
      };
      const code = truePath(resolve(this.#root, state.code));
      const saved: SavedStatus = { pid: process.pid, code, ...this.#tracker.track(tested, now) };
      replaceFile(join(this.#root, STATUS_FILE), JSON.stringify(saved));
    } catch {
      // The board is optional, and watch mode already reports a folder that it cannot write to.
    }
  }
}

/** Returns undefined unless watch mode is running on the folder `code`. */
export function readStatus(root: string, code: string, now: number = Date.now()): StepStatus | undefined {
  try {
    const saved = JSON.parse(readIfThere(join(root, STATUS_FILE)) ?? '') as SavedStatus;
    if (saved.code !== truePath(code) || !isRunning(saved.pid)) return undefined;
    return readValue(StepStatus, statusAt(saved, now));
  } catch {
    return undefined;
  }
}
