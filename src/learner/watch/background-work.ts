import { resolve } from 'node:path';
import { ROOT } from '../../platform/fs/root.ts';
import { ALL_STEPS, standardScenario, type Step } from '../../course/content/steps.ts';
import type { Recording } from '../../recording/recording.ts';
import { openQuickSearcher, runFullSearch } from '../../explore/hunt/watch-mode-search.ts';
import { filmWorthShowing } from '../../runner/playback/show-run.ts';
import { fillOpenGaps } from '../../runner/playback/fill-open-gaps.ts';
import { isDone, type StepOutcome, type TestOutcome } from '../../runner/tests/outcome.ts';
import type { TestRunner } from '../../runner/tests/runner.ts';
import { findFaultyGap } from '../../runner/tests/find-faulty-gap.ts';
import { firstFailure } from '../../runner/tests/render-outcome.ts';
import { syncHistory } from '../progress/catch-up-history.ts';
import { standingsOf } from '../progress/standing.ts';
import type { Recordings } from './recordings.ts';
import { compareRecordings, runBefore } from './step-comparison.ts';
import { isGreen, type LoopEvent, type LoopState } from './state.ts';
import { checkTypes } from './type-check.ts';

/** How long a frame of the picture stays, in milliseconds. */
const FRAME = 220;

export interface AnswersOptions {
  /** The folder of the code, relative to the root: `steps`. */
  readonly code: string;
  readonly plain: boolean;
  readonly runner: TestRunner;
  readonly recordings: Recordings;
  readonly state: () => LoopState;
  readonly dispatch: (event: LoopEvent) => void;
  /** Hears the verdict. Where it answers true, what else there is to say of this step is of no use. */
  readonly onVerdict: (step: Step, outcome: StepOutcome) => boolean;
}

/** What a save is answered with: the verdict first, then the types, the picture, and how the other steps stand. */
export class Answers {
  readonly #options: AnswersOptions;
  /** Counts the saves: an answer to an older one is worth nothing. */
  #save = 0;
  #running: Promise<void> = Promise.resolve();
  #types: { cancel(): void } | undefined;
  #animation: NodeJS.Timeout | undefined;
  readonly #hunter = openQuickSearcher();

  constructor(options: AnswersOptions) {
    this.#options = options;
  }

  /** Answers a save. An answer that is still under way is for an older one, and is ended. */
  to(step: Step, changed: readonly string[]): void {
    const { runner, recordings, dispatch } = this.#options;
    const save = ++this.#save;
    recordings.forget();
    runner.cancel();
    this.#types?.cancel();
    for (const file of changed) runner.invalidate(file);
    this.#running = this.#running
      .then(() => this.#answer(step, save))
      .catch((error: unknown) => dispatch({ type: 'notice', text: `The tests could not be run: ${String(error)}` }));
  }

  /** Finds the gap that causes the current failure, once the tests that are running have finished. */
  locate(step: Step): void {
    const { runner, code, state } = this.#options;
    const save = this.#save;
    const tryCode = async (source: string): Promise<StepOutcome | undefined> =>
      save === this.#save ? runner.run(step, { source, untilFailure: true }) : undefined;
    this.#running = this.#running
      .then(() => findFaultyGap(ROOT, code, step, state().outcome!, tryCode))
      .catch(() => undefined)
      .then((gap) => void this.#tell(save, { type: 'located', gap }));
  }

  /** Ends all at once. */
  abandon(): void {
    this.#types?.cancel();
    this.#options.runner.abandon();
    this.#hunter.close();
  }

  async #answer(step: Step, save: number): Promise<void> {
    if (save !== this.#save) return;
    const { runner, plain, onVerdict } = this.#options;
    const outcome = await runner.run(step, {
      onFailure: (test: TestOutcome) => this.#tell(save, { type: 'failing', test }),
      // What is said stays said: the plain form waits until all is known.
      onPass: (passed: StepOutcome) => plain || this.#tell(save, { type: 'tested', outcome: passed }),
      onTodo: plain ? undefined : (waiting) => this.#tell(save, { type: 'tested', outcome: waiting }),
      onBusy: () => this.#tell(save, { type: 'busy' }),
    });
    if (!this.#tell(save, { type: 'tested', outcome })) return;
    if (this.#options.code === 'steps') syncHistory(ROOT);
    if (onVerdict(step, outcome)) return;
    this.#types = checkTypes(ROOT, step, ({ first, count }) => this.#tell(save, { type: 'checked', first, count }));
    // The picture follows the verdict: nobody waits for it, and the next save need not either.
    void this.#record(step, save);
    if (firstFailure(outcome) !== undefined || isDone(outcome)) void this.#drawSmallWorld(step, save);
    this.#running = this.#running.then(() => this.#survey(save)).catch(() => undefined);
  }

  /** Tests the other steps whose files are others than when they were last tested. The next save ends it. */
  async #survey(save: number): Promise<void> {
    for (const step of ALL_STEPS) {
      const { files, progress } = this.#options.state();
      if (save !== this.#save) return;
      if (standingsOf(files, progress.tested, ALL_STEPS)[step.number - 1] !== 'unknown') continue;
      const outcome = await this.#options.runner.run(step);
      if (!this.#tell(save, { type: 'surveyed', step: step.number, of: files[step.number - 1]!.fingerprint, passed: isDone(outcome) })) return;
    }
  }

  async #record(step: Step, save: number): Promise<void> {
    const { recordings, code, plain } = this.#options;
    const request = { step: step.number, code: resolve(ROOT, code), scenario: standardScenario(step), trace: false };
    const recording = await recordings.of(request, () => this.#tell(save, { type: 'busy' }));
    if (!this.#tell(save, { type: 'recorded', film: filmWorthShowing(recording), fault: recording.fault })) return;
    clearInterval(this.#animation);
    // The plain form tells the whole run at once.
    if (!plain) this.#animation = setInterval(() => this.#tick(), FRAME);
    if (recording.film !== undefined && isGreen(this.#options.state())) await this.#playBefore(step, save, recording.film);
  }

  /** In the smallest world, a mistake is a few arrows, where the large one has forty nodes. */
  async #drawSmallWorld(step: Step, save: number): Promise<void> {
    const lines = await this.#hunter.find({ step, code: this.#codeOf(step), width: widthNow() });
    if (lines !== undefined) this.#tell(save, { type: 'small world', lines, open: false });
  }

  /** Looks further than after a save, and says how far. */
  async lookInSmallWorlds(step: Step): Promise<void> {
    const save = this.#save;
    this.#tell(save, { type: 'notice', text: 'Searching small clusters for a counterexample (takes a few seconds) …' });
    const isRed = (): boolean => {
      const { outcome } = this.#options.state();
      return outcome !== undefined && firstFailure(outcome) !== undefined;
    };
    const lines = await runFullSearch({ step, code: this.#codeOf(step), width: widthNow(), hasFailingTest: isRed });
    this.#tell(save, { type: 'small world', lines, open: true });
  }

  /** The folder of the code, with the reference in what is still open. */
  #codeOf(step: Step): string {
    const code = resolve(ROOT, this.#options.code);
    return fillOpenGaps(code, step)?.folder ?? code;
  }

  /** The same run through the step before shows what this one is good for. */
  async #playBefore(step: Step, save: number, now: Recording): Promise<void> {
    const request = runBefore(step, resolve(ROOT, this.#options.code));
    const before = request && (await this.#options.recordings.of(request)).film;
    const compared = before && compareRecordings(step, before, now);
    if (compared !== undefined) this.#tell(save, { type: 'shown beside', compared });
  }

  #tick(): void {
    const { film, position } = this.#options.state();
    if (film === undefined || position >= film.frames.length - 1) clearInterval(this.#animation);
    else this.#options.dispatch({ type: 'tick' });
  }

  /** False when there has been another save since: then it is not told. */
  #tell(save: number, event: LoopEvent): boolean {
    if (save !== this.#save) return false;
    this.#options.dispatch(event);
    return true;
  }
}

/** How wide a drawing may be. */
function widthNow(): number {
  return Math.min(80, process.stdout.columns ?? 80);
}
