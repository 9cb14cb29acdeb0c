import { join, resolve } from 'node:path';
import { ALL_STEPS, type Step } from '../../course/content/steps.ts';
import { ROOT } from '../../platform/fs/root.ts';
import { loadProgress, saveProgress, STATE_FILE, type Loaded } from '../../learner/progress/store.ts';
import type { Progress } from '../../learner/progress/state-format.ts';

export interface SaveResult {
  /** Why the file could not be written. */
  readonly problem?: string;
  /** The step that another command has moved to. Nothing was written. */
  readonly movedTo?: Step;
}

/** The saved progress, which commands such as `catch-up` may change from another terminal while watch mode runs. */
export class ProgressFile {
  readonly loaded: Loaded;
  readonly isWritable: boolean;
  readonly #path = join(ROOT, STATE_FILE);
  /** The step that the file named when watch mode last read or wrote it. */
  #step: number;
  #saved: Progress | undefined;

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
    return ALL_STEPS[progress.current - 1];
  }

  /** Does nothing if `progress` is the object that was saved last. */
  save(progress: Progress): SaveResult {
    if (!this.isWritable || progress === this.#saved) return {};
    const movedTo = this.movedElsewhere();
    if (movedTo !== undefined) return { movedTo };
    this.#saved = progress;
    const problem = saveProgress(this.#path, progress);
    if (problem === undefined) this.#step = progress.current;
    return { problem };
  }
}
