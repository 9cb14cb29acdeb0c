/** The state of a decision's page: the chosen value, its runs on the learner's code, and what to say about them. */
import * as v from 'valibot';
import { ruleOf, SEEDS, trialArguments, Trials, type Decision, type Option } from '../../course/claims/decision.ts';
import type { Figure } from '../../course/claims/measures.ts';
import { listOf, validEntries, type Shape } from '../../platform/schema.ts';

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

/** What is stored of a decision. Each value's runs come with an ID of the code that made them. */
export const DecisionRecord = v.object({
  value: v.string(),
  isTouched: v.boolean(),
  results: validEntries(v.object({ code: v.string(), runs: listOf(listOf(v.union([v.number(), v.string()]))) })),
});
export type DecisionRecord = Shape<typeof DecisionRecord>;

const OUTDATED = 'These runs are from your earlier code. They stay until the new ones have finished.';

export class DecisionPage {
  readonly decision: Decision;
  readonly trials: Trials;
  index = 0;
  /** The learner has chosen a value. The first one runs by itself, and is not judged until then. */
  isTouched = false;
  readonly #chosen = new Set<string>();
  #code = '';
  /** The code behind each value whose runs are complete. */
  readonly #codes = new Map<string, string>();
  #fault: { readonly seed: number; readonly text: string } | undefined;
  #replays = 0;

  constructor(decision: Decision, record?: DecisionRecord) {
    this.decision = decision;
    this.trials = new Trials(decision);
    this.index = Math.max(
      0,
      decision.options.findIndex(({ value }) => value === record?.value),
    );
    this.#chosen.add(this.option.value);
    this.addResults(record);
  }

  get record(): DecisionRecord {
    const results = [...this.#codes].map(([value, code]) => [value, { code, runs: this.trials.runsOf(value) }]);
    return { value: this.option.value, isTouched: this.isTouched, results: Object.fromEntries(results) };
  }

  /** Takes the stored values that have no runs here. A later version of the lesson may have other values or goals. */
  addResults(record: DecisionRecord | undefined): void {
    this.isTouched ||= record?.isTouched === true;
    for (const { value } of this.decision.options) {
      const { code = '', runs = [] } = record?.results[value] ?? {};
      const fits = runs.length === SEEDS.length && runs.every(({ length }) => length === this.decision.goals.length);
      if (!fits || this.trials.runsOf(value).length > 0) continue;
      this.trials.replace(value, runs);
      this.#codes.set(value, code);
      this.#chosen.add(value);
    }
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
    if (verdict === undefined) return { text: ruleOf(this.decision), tone: 'dim' };
    if (verdict.isRight) return { text: verdict.text, tone: 'good' };
    const [missed, ...others] = this.trials.rows(this.option.value).filter(({ isMet }) => !isMet);
    return {
      text:
        others.length > 0
          ? verdict.text
          : `${verdict.text} Of its runs, ${missed!.count} met that goal; ${missed!.goal.needed} must.`,
      tone: 'bad',
    };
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
    for (const value of this.#chosen) if (!this.#codes.has(value)) this.trials.replace(value, []);
  }

  /** Whether a value that has been chosen still lacks runs of the current code. */
  get isPending(): boolean {
    return [...this.#chosen].some((value) => !this.hasRuns(value));
  }

  hasRuns(value: string): boolean {
    return this.#codes.get(value) === this.#code;
  }

  #isOutdated(value: string): boolean {
    return this.#codes.has(value) && !this.hasRuns(value);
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
          if (signal.aborted) return;
          trials.add(value, figures);
          if (trials.pendingSeeds(value).length === 0) {
            this.trials.replace(value, trials.runsOf(value));
            this.#codes.set(value, this.#code);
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
    const { value, label } = this.option;
    const seeds = this.#fault === undefined ? this.trials.examples(value) : [this.#fault.seed];
    const seed = seeds[this.#replays++ % seeds.length]!;
    const caption = this.trials.describeRun(value, seed) || `Run ${seed}, with ${label}.`;
    return { args: trialArguments(this.decision, value, seed), caption };
  }
}
