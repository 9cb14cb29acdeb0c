/** The state of a decision's page: the chosen value, its runs on the learner's code, and what to say about them. */
import { ruleOf, SEEDS, trialArguments, Trials, type Decision, type Option } from '../../course/claims/decision.ts';
import type { Figure } from '../../course/claims/measures.ts';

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

export class DecisionPage {
  readonly decision: Decision;
  trials: Trials;
  index = 0;
  /** The learner has chosen a value. The first one runs by itself, and is not judged until then. */
  isTouched = false;
  readonly #chosen = new Set<string>();
  #code: string | undefined;
  #fault: { readonly seed: number; readonly text: string } | undefined;
  #replays = 0;

  constructor(decision: Decision) {
    this.decision = decision;
    this.trials = new Trials(decision);
    this.#chosen.add(this.option.value);
  }

  get option(): Option {
    return this.decision.options[this.index]!;
  }

  get isWon(): boolean {
    return this.isTouched && this.trials.verdict(this.option.value)?.isRight === true;
  }

  /** The verdict on the chosen value, or why its runs stopped. Until then, it explains the table. */
  get message(): Message {
    if (this.#fault !== undefined) return { text: this.#fault.text, tone: 'bad' };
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

  /** `code` identifies the learner's files. Any change makes all runs out of date. */
  useCode(code: string): void {
    if (code === this.#code) return;
    this.#code = code;
    this.trials = new Trials(this.decision);
    this.#fault = undefined;
  }

  /** Whether a value that has been chosen still lacks runs. */
  get isPending(): boolean {
    return [...this.#chosen].some((value) => this.trials.pendingSeeds(value).length > 0);
  }

  /**
   * Completes the current value's runs, and then those of the values that the learner left early. Abort `signal`
   * before choosing another value or code.
   */
  async run(runner: TrialRunner, signal: AbortSignal, onChange: () => void): Promise<void> {
    this.#fault = undefined;
    for (const value of new Set([this.option.value, ...this.#chosen])) {
      const seeds = this.trials.pendingSeeds(value);
      if (seeds.length === 0 || signal.aborted) continue;
      try {
        await runner.measure(value, seeds, (figures) => {
          if (signal.aborted) return;
          this.trials.add(value, figures);
          onChange();
        });
      } catch (error) {
        // Another value's failure is explained when the learner returns to it.
        if (signal.aborted || value !== this.option.value) continue;
        const seed = this.trials.pendingSeeds(value)[0] ?? SEEDS.at(-1)!;
        const reason = await runner.explain(trialArguments(this.decision, value, seed), error);
        if (signal.aborted) return;
        this.#fault = { seed, text: `Run ${seed} failed: ${reason}` };
        return onChange();
      }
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
