/** The state of a decision's page: the chosen value, its runs on the learner's code, and what to say about them. */
import { ruleOf, SEEDS, trialArguments, Trials, type Decision, type Option } from '../../course/claims/decision.ts';
import type { Figure } from '../../course/claims/measures.ts';
import { NO_ACTIVITY, write, type Activity, type Change } from './record/activity.ts';
import { describeRuns, haveSameOrigin, noteRuns, storedRuns, type Runs } from './record/decision-activity.ts';

/** How an edition runs the learner's code. */
export interface TrialRunner {
  /** Reports the runs in order, and rejects if the code fails in one. */
  measure(value: string, seeds: readonly number[], onRun: (figures: readonly Figure[]) => void): Promise<void>;
  /** Says why the run with these arguments of `play` fails. Its recording knows the node, the round and the line. */
  explain(args: readonly string[], error: unknown): Promise<string>;
}

export interface Message {
  readonly text: string;
  readonly tone: 'good' | 'bad' | 'dim';
}

const OUTDATED =
  'Your code or this decision has changed, so the runs are being repeated. The old ones stay until then.';

export class DecisionPage {
  readonly decision: Decision;
  readonly trials: Trials;
  index = 0;
  /** The learner has chosen a value. The first one runs by itself, and is not judged until then. */
  isTouched = false;
  readonly #chosen = new Set<string>();
  #code = '';
  /** The complete runs that the table shows, by value. */
  readonly #results = new Map<string, Runs>();
  /** What `takeChange` has yet to return. */
  #unsaved = { hasChoice: false, runs: new Map<string, Runs>() };
  #activity = NO_ACTIVITY;
  #fault: { readonly seed: number; readonly text: string } | undefined;
  #replays = 0;

  constructor(decision: Decision, activity: Activity = NO_ACTIVITY) {
    this.decision = decision;
    this.trials = new Trials(decision);
    this.useActivity(activity);
    this.#chosen.add(this.option.value);
  }

  /** Shows the runs that are stored, which another tab or a transfer may have added to. */
  useActivity(activity: Activity): void {
    if (activity === this.#activity) return;
    this.#activity = activity;
    const choice = activity.choices[this.decision.id]?.value;
    const index = this.decision.options.findIndex(({ value }) => value === choice);
    if (!this.isTouched && index !== -1) this.select(index);
    this.#unsaved.hasChoice &&= this.option.value !== choice;
    this.#showStoredRuns();
  }

  /** Runs that measured other goals cannot be shown. Among the rest, those of the current code come first. */
  #showStoredRuns(): void {
    for (const { value } of this.decision.options) {
      if (this.hasRuns(value)) continue;
      const wanted = this.#currentRuns(value);
      const fitting = storedRuns(this.#activity, this.decision, value).filter(
        ({ runs, measures = wanted.measures }) =>
          measures === wanted.measures &&
          runs.length === SEEDS.length &&
          runs.every(({ length }) => length === this.decision.goals.length),
      );
      const fallback = this.trials.runsOf(value).length === 0 ? fitting[0] : undefined;
      const result = fitting.find((each) => haveSameOrigin(each, wanted)) ?? fallback;
      if (result === undefined) continue;
      this.trials.replace(value, result.runs);
      this.#results.set(value, result);
      this.#chosen.add(value);
    }
  }

  #currentRuns(value: string, runs: Runs['runs'] = []): Runs {
    return describeRuns(this.decision, value, this.#code, runs);
  }

  /** The choice and the runs that were made on this page since the last call. */
  takeChange(activity: Activity): Change {
    const { hasChoice, runs } = this.#unsaved;
    this.#unsaved = { hasChoice: false, runs: new Map() };
    const choice = hasChoice ? write(activity, 'choices', { [this.decision.id]: { value: this.option.value } }) : {};
    return { ...choice, ...noteRuns(activity, this.decision, runs) };
  }

  /** What has changed since the runs in the table, or since stored runs that can no longer be shown at all. */
  get changeSinceRuns(): 'code' | 'decision' | undefined {
    const outdated = [...this.#results].filter(([value]) => !this.hasRuns(value));
    const isOfOtherScenario = ([value, { scenario }]: [string, Runs]): boolean =>
      scenario !== this.#currentRuns(value).scenario;
    if (outdated.length > 0) return outdated.some(isOfOtherScenario) ? 'decision' : 'code';
    const hasStored = this.decision.options.some(({ value }) => storedRuns(this.#activity, this.decision, value)[0]);
    return this.#results.size === 0 && hasStored ? 'decision' : undefined;
  }

  get option(): Option {
    return this.decision.options[this.index]!;
  }

  get isWon(): boolean {
    const { value } = this.option;
    return this.isTouched && !this.#isOutdated(value) && this.trials.verdict(value)?.isRight === true;
  }

  /** The verdict on the chosen value, or why its runs stopped. Until then, it explains the table. */
  get message(): Message {
    if (this.#fault !== undefined) return { text: this.#fault.text, tone: 'bad' };
    if (this.#isOutdated(this.option.value)) return { text: OUTDATED, tone: 'dim' };
    const verdict = this.isTouched ? this.trials.verdict(this.option.value) : undefined;
    if (verdict === undefined)
      return { text: `Choose a value that meets the goals. ${ruleOf(this.decision)}`, tone: 'dim' };
    return { text: verdict.text, tone: verdict.isRight ? 'good' : 'bad' };
  }

  /** What `nextReplay` shows. */
  get replayLabel(): string {
    const hasLost = this.#fault !== undefined || this.trials.verdict(this.option.value)?.isRight === false;
    return hasLost ? 'a failed run' : 'a run';
  }

  /** Returns false if there is no such value. */
  select(index: number): boolean {
    if (this.decision.options[index] === undefined) return false;
    this.index = index;
    this.isTouched = true;
    this.#unsaved.hasChoice = true;
    this.#chosen.add(this.option.value);
    this.#replays = 0;
    this.#fault = undefined;
    return true;
  }

  /** `code` identifies the learner's files. After a change, finished runs stay until they have been repeated. */
  useCode(code: string): void {
    if (code === this.#code) return;
    this.#code = code;
    this.#fault = undefined;
    for (const value of this.#chosen) if (!this.#results.has(value)) this.trials.replace(value, []);
    this.#showStoredRuns();
  }

  /** Whether a value that has been chosen still lacks runs of the current code. */
  get isPending(): boolean {
    return [...this.#chosen].some((value) => !this.hasRuns(value));
  }

  hasRuns(value: string): boolean {
    const result = this.#results.get(value);
    return result !== undefined && haveSameOrigin(result, this.#currentRuns(value));
  }

  #isOutdated(value: string): boolean {
    return this.#results.has(value) && !this.hasRuns(value);
  }

  /**
   * Completes the current value's runs, and then those of the values that the learner left early. Abort `signal`
   * before choosing another value or code.
   */
  async run(runner: TrialRunner, signal: AbortSignal, onChange: () => void): Promise<void> {
    this.#fault = undefined;
    const values = new Set([this.option.value, ...this.#chosen]);
    for (const value of values) {
      if (this.hasRuns(value) || signal.aborted) continue;
      const trials = this.#isOutdated(value) ? new Trials(this.decision) : this.trials;
      try {
        await runner.measure(value, trials.pendingSeeds(value), (figures) => {
          // Another tab may have finished the same runs meanwhile.
          if (signal.aborted || this.hasRuns(value)) return;
          trials.add(value, figures);
          if (trials.pendingSeeds(value).length === 0) {
            this.trials.replace(value, trials.runsOf(value));
            this.#results.set(value, this.#currentRuns(value, trials.runsOf(value)));
            this.#unsaved.runs.set(value, this.#results.get(value)!);
          }
          onChange();
        });
      } catch (error) {
        // Another value's failure is explained when the learner returns to it.
        if (signal.aborted || value !== this.option.value) continue;
        const seed = trials.pendingSeeds(value)[0] ?? SEEDS.at(-1)!;
        const reason = await runner.explain(trialArguments(this.decision, value, seed), error);
        if (signal.aborted) return;
        this.#fault = { seed, text: `Run ${seed} failed: ${reason}` };
        return onChange();
      }
      // A trade-off has two sides, and the way to the winner has shown only one.
      const beyond = this.isWon ? this.decision.options[this.index + 1]?.value : undefined;
      if (beyond !== undefined) for (const set of [values, this.#chosen]) set.add(beyond);
    }
  }

  /** Each call gives another of the runs that explain the verdict. */
  nextReplay(): { readonly args: readonly string[]; readonly caption: string } {
    const { value, phrase } = this.option;
    const seeds = this.#fault === undefined ? this.trials.examples(value) : [this.#fault.seed];
    const seed = seeds[this.#replays++ % seeds.length]!;
    const caption = this.trials.describeRun(value, seed) || `This is run ${seed} with ${phrase}.`;
    return { args: trialArguments(this.decision, value, seed), caption };
  }
}
