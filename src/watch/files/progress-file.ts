import { join, resolve } from 'node:path';
import { findStep } from '../../course/content/course-steps.ts';
import type { Step } from '../../course/content/step.ts';
import { ROOT } from '../../platform/fs/root.ts';
import { loadProgress, saveProgress, STATE_FILE, type Loaded } from '../../learner/progress/store.ts';
import type { Activity } from '../../learner/model/record/activity.ts';
import { incidentStorage } from '../../learner/model/record/incident-activity.ts';
import { activityIn, describeSaveProblem, keepPassingVersions } from '../../learner/progress/folder-activity.ts';
import type { WatchState } from '../session/state.ts';

export interface SaveResult {
  /** Why the file could not be written. */
  readonly problem?: string;
  /** The step that another command has moved to. Nothing was written. */
  readonly movedTo?: Step;
}

/** The saved progress and activity, which other commands may change from another terminal while watch mode runs. */
export class ProgressFile {
  readonly loaded: Loaded;
  readonly isWritable: boolean;
  readonly #activity = activityIn(ROOT);
  readonly incidents = incidentStorage(this.#activity);
  readonly #path = join(ROOT, STATE_FILE);
  /** The step that the file named when watch mode last read or wrote it. */
  #step: number;
  #saved: Pick<WatchState, 'progress' | 'activity'> | undefined;

  constructor(code: string) {
    this.loaded = loadProgress(this.#path);
    // Looking at the solutions must not move the learner's own place.
    this.isWritable = this.loaded.writable && resolve(ROOT, code) !== join(ROOT, 'solutions');
    this.#step = this.loaded.progress.current;
  }

  /** Reports each move by another command once. */
  movedElsewhere(): Step | undefined {
    if (!this.isWritable) return undefined;
    const { found, progress } = loadProgress(this.#path);
    if (!found || progress.current === this.#step) return undefined;
    this.#step = progress.current;
    return findStep(progress.current);
  }

  /** Includes what other commands and watch modes have stored. */
  get activity(): Activity {
    return this.#activity.read();
  }

  /** Does nothing if the state's parts are the objects that were saved last. */
  save({ progress, activity, saved, code }: WatchState): SaveResult {
    const isNew = progress !== this.#saved?.progress;
    if (!this.isWritable || (!isNew && activity === this.#saved?.activity)) return {};
    this.#activity.add(activity);
    if (code === 'steps') keepPassingVersions(ROOT, saved.files, progress.tested, this.#activity);
    const movedTo = this.movedElsewhere();
    if (movedTo !== undefined) return { movedTo };
    this.#saved = { progress, activity };
    const problem = isNew ? saveProgress(this.#path, progress) : undefined;
    if (isNew && problem === undefined) this.#step = progress.current;
    return { problem: problem ?? describeSaveProblem(this.#activity) };
  }

  /** Also writes what an earlier save could not, or what a concurrent one has overwritten. */
  saveAgain(state: WatchState): SaveResult {
    if (this.isWritable) this.#activity.save();
    this.#saved = undefined;
    return this.save(state);
  }
}
