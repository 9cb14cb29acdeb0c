/** A decision is an experiment in which the learner picks a setting, and twenty runs judge it. */
import { isMet, type Condition } from './claims.ts';
import type { Figure } from './measures.ts';

/** Each value runs on these seeds. */
export const SEEDS: readonly number[] = Array.from({ length: 20 }, (_, index) => index + 1);

export interface Decision {
  readonly title: string;
  readonly prompt: string;
  /** The arguments of its `play` command, without `flag`. */
  readonly run: readonly string[];
  readonly flag: string;
  readonly options: readonly Option[];
  /** The value that the lesson says meets every goal. */
  readonly answer: string;
  readonly goals: readonly Goal[];
  /** What the learner reads after meeting them. */
  readonly lesson: string;
}

export interface Option {
  readonly value: string;
  readonly label: string;
}

/** `condition` must hold in `needed` of the runs. */
export interface Goal {
  readonly label: string;
  readonly condition: Condition;
  readonly needed: number;
  readonly advice: string;
}

/** How one value does against one goal. */
export interface GoalRow {
  readonly goal: Goal;
  /** One for each finished run. */
  readonly marks: readonly boolean[];
  readonly count: number;
  /** Undefined until all runs have finished. */
  readonly isMet: boolean | undefined;
  /** For example, `No mistake in 14 of 20 runs`. */
  readonly sentence: string;
}

export interface Verdict {
  readonly isRight: boolean;
  readonly text: string;
}

/** The arguments of `play` for one of the runs. */
export function trialArguments({ run, flag }: Decision, value: string, seed: number): string[] {
  return [...run, flag, value, '--seed', String(seed)];
}

export function conditionsOf({ goals }: Decision): Condition[] {
  return goals.map(({ condition }) => condition);
}

/** The runs that have finished, for each value of a decision. Every front end presents this. */
export class Trials {
  readonly decision: Decision;
  readonly #figures = new Map<string, (readonly Figure[])[]>();

  constructor(decision: Decision) {
    this.decision = decision;
  }

  /** The options with at least one finished run. */
  get tried(): Option[] {
    return this.decision.options.filter(({ value }) => this.#figures.has(value));
  }

  pendingSeeds(value: string): number[] {
    return SEEDS.slice(this.#figures.get(value)?.length ?? 0);
  }

  /** `figures` are those of the first pending seed, one for each goal. */
  add(value: string, figures: readonly Figure[]): void {
    this.#figures.set(value, [...(this.#figures.get(value) ?? []), figures]);
  }

  rows(value: string): GoalRow[] {
    const runs = this.#figures.get(value) ?? [];
    return this.decision.goals.map((goal, index) => {
      const marks = runs.map((figures) => isMet(goal.condition, figures[index]!));
      const count = marks.filter(Boolean).length;
      const sentence = `${goal.label} in ${count} of ${runs.length} ${runs.length === 1 ? 'run' : 'runs'}`;
      return { goal, marks, count, sentence, isMet: runs.length < SEEDS.length ? undefined : count >= goal.needed };
    });
  }

  /** Undefined until all runs have finished. */
  verdict(value: string): Verdict | undefined {
    if (this.pendingSeeds(value).length > 0) return undefined;
    const missed = this.rows(value).filter((row) => !row.isMet);
    if (missed.length === 0) return { isRight: true, text: `You met the goals. ${this.decision.lesson}` };
    // Code that passes its tests may miss both goals, and their advice points in opposite directions.
    return { isRight: false, text: missed.length === 1 ? missed[0]!.goal.advice : 'This value misses several goals.' };
  }

  /** The runs that failed the goal with the most failures. */
  failedSeeds(value: string): number[] {
    const [worst] = this.rows(value).sort((a, b) => a.count - b.count);
    return SEEDS.filter((_, index) => worst!.marks[index] === false);
  }
}
