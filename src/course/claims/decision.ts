/** A decision is an experiment in which the learner picks a setting, and twenty runs judge it. */
import { capitalized } from '../../platform/text/sentence.ts';
import { labelOf } from '../content/step.ts';
import { isMet, type Condition } from './claims.ts';
import { formatAmount, joinClauses, wordingOf } from './measure-wording.ts';
import type { Figure } from './measures.ts';
import { listText } from '../../platform/text/list.ts';

/** Each value runs on these seeds. */
export const SEEDS: readonly number[] = Array.from({ length: 20 }, (_, index) => index + 1);

const UNKNOWN = 'n/a';

export interface Decision {
  /** Results are stored under it. No other decision of the course has it. */
  readonly id: string;
  readonly title: string;
  /** The situation and the question. */
  readonly prompt: string;
  /** What the words in the question and the goals mean. Empty if they need no explanation. */
  readonly terms: string;
  /** It is not on the way to the takeaway. */
  readonly isOptional?: boolean;
  /** The settings and faults that every run shares. Empty if the lesson does not state them. */
  readonly setup: string;
  /** The arguments of its `play` command, without `flag`. */
  readonly run: readonly string[];
  readonly flag: string;
  readonly options: readonly Option[];
  /** The value that the lesson says meets every goal. */
  readonly answer: string;
  readonly goals: readonly Goal[];
  /** Why that value meets them. */
  readonly lesson: string;
}

export interface Option {
  /** What follows the flag, which may include further flags. */
  readonly value: string;
  /** For a table's row, such as `5 rounds`. */
  readonly label: string;
  /** For a sentence, such as `a sync every 5 rounds`. */
  readonly phrase: string;
}

/** `condition` must hold in `needed` of the runs. With 0, its column only shows what no value can achieve. */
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
  /** The mean of the runs' figures, such as `2.4`. */
  readonly average: string;
}

export interface Verdict {
  readonly isRight: boolean;
  readonly text: string;
}

/** The figures of every run, by option and then by seed, or why the code failed. */
export type RecordedTrials =
  | { readonly figures: readonly (readonly (readonly Figure[])[])[] }
  | { readonly fault: string };

/** A decision's name in a list, such as `02 The fanout`. */
export function settingOf({ run, title }: Decision): string {
  return `${labelOf(Number(run[0]))} ${capitalized(title.replace(/^decide /, ''))}`;
}

/** What the figure beside a goal's marks counts. */
export function unitOf({ condition: { measure } }: Goal): string {
  return wordingOf(measure).unit;
}

export function isGoal({ needed }: Goal): boolean {
  return needed > 0;
}

export function isDecision(experiment: Pick<Decision, 'title'>): experiment is Decision {
  return 'goals' in experiment;
}

/** The arguments of `play` for one of the runs. */
export function trialArguments({ run, flag }: Decision, value: string, seed: number): string[] {
  return [...run, flag, ...value.split(' '), '--seed', String(seed)];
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

  runsOf(value: string): readonly (readonly Figure[])[] {
    return this.#figures.get(value) ?? [];
  }

  replace(value: string, runs: readonly (readonly Figure[])[]): void {
    if (runs.length === 0) this.#figures.delete(value);
    else this.#figures.set(value, [...runs]);
  }

  /** Infinity if in some run, the measured event never happened. */
  mean(value: string, goal: number): number {
    const mean = SEEDS.reduce((sum, seed) => sum + Number(this.#run(value, seed)[goal]), 0) / SEEDS.length;
    return Number.isNaN(mean) ? Infinity : mean;
  }

  rows(value: string): GoalRow[] {
    const runs = this.#figures.get(value) ?? [];
    return this.decision.goals.map((goal, index) => {
      const marks = runs.map((figures) => isMet(goal.condition, figures[index]!));
      const count = marks.filter(Boolean).length;
      const isComplete = runs.length === SEEDS.length;
      const average = this.#average(value, index);
      return { goal, marks, count, average, isMet: isComplete ? count >= goal.needed : undefined };
    });
  }

  /** Undefined until all runs have finished. */
  verdict(value: string): Verdict | undefined {
    if (this.pendingSeeds(value).length > 0) return undefined;
    const missed = this.rows(value).filter((row) => !row.isMet);
    if (missed.length === 0) return { isRight: true, text: `This meets the goals. ${this.decision.lesson}` };
    // Code that passes its tests may miss both goals, and their advice points in opposite directions.
    const advice = missed.length === 1 ? missed[0]!.goal.advice : 'This value misses more than one goal.';
    return { isRight: false, text: [advice, ...missed.map(describeTally)].join(' ') };
  }

  /** The seeds of the runs that lost if the value loses, and else of those that won. The median run comes first. */
  examples(value: string): number[] {
    const rows = this.rows(value);
    const missed = rows.findIndex((row) => row.isMet === false);
    const figureOf = (seed: number): number => Number(this.#run(value, seed)[Math.max(0, missed)]) || 0;
    const seeds = SEEDS.filter((_, index) =>
      missed === -1 ? rows.every(({ goal, marks }) => marks[index] || !isGoal(goal)) : !rows[missed]!.marks[index],
    ).sort((a, b) => figureOf(a) - figureOf(b));
    const middle = Math.floor(seeds.length / 2);
    return seeds.length === 0 ? [...SEEDS] : [...seeds.slice(middle), ...seeds.slice(0, middle)];
  }

  /** Says by how much a run lost, or else what it achieved. It is empty until the run has finished. */
  describeRun(value: string, seed: number): string {
    const results = this.#run(value, seed)
      .map((figure, index) => ({ figure, goal: this.decision.goals[index]! }))
      .filter(({ goal }) => isGoal(goal));
    const lost = results.filter(({ figure, goal }) => !isMet(goal.condition, figure));
    const clauses = (lost.length > 0 ? lost : results).map(({ figure, goal }) => describeFigure(goal, figure));
    const { phrase } = this.decision.options.find((option) => option.value === value)!;
    return clauses.length === 0 ? '' : `In this run with ${phrase}, ${joinClauses(clauses)}.`;
  }

  #run(value: string, seed: number): readonly Figure[] {
    return this.#figures.get(value)?.[SEEDS.indexOf(seed)] ?? [];
  }

  /** A median would be 0 for most values, and hide that failures keep getting rarer. */
  #average(value: string, goal: number): string {
    if (this.pendingSeeds(value).length > 0) return '…';
    const mean = this.mean(value, goal);
    return mean === Infinity ? UNKNOWN : formatAmount(mean);
  }
}

/** Explains the marks in a table of runs. */
export function ruleOf({ goals }: Decision): string {
  const needed = listText([...new Set(goals.filter(isGoal).map((goal) => goal.needed))], 'or');
  return `Each large dot is a run that met the goal. A goal must be met in ${needed} of ${SEEDS.length} runs.`;
}

/** How many runs met a goal, and how many must. */
export function describeTally({ goal, count }: GoalRow): string {
  const tally = `“${goal.label}” held in ${count} of ${SEEDS.length} runs`;
  return isGoal(goal) ? `${tally}, and needs ${goal.needed}.` : `${tally}, but is not a goal.`;
}

/** A sentence with a value's average for each of these goals, by index. Its runs must have finished. */
export function describeAverages(trials: Trials, { value, phrase }: Option, goals: readonly number[]): string {
  const clauses = goals.map((index) => {
    const goal = trials.decision.goals[index]!;
    const mean = trials.mean(value, index);
    if (mean < Infinity) return wordingOf(goal.condition.measure).state(mean);
    const failed = trials.runsOf(value).flatMap((run) => (Number.isNaN(Number(run[index])) ? run[index]! : []));
    return `${describeFigure(goal, failed[0]!)} in ${failed.length} of ${SEEDS.length} runs`;
  });
  return `With ${phrase}, ${joinClauses(clauses)}.`;
}

function describeFigure({ condition, label }: Goal, figure: Figure): string {
  const { state, never } = wordingOf(condition.measure);
  if (typeof figure !== 'number') return never ?? `the result for “${label}” was ${figure}`;
  const limit = limitOf(condition);
  return limit > 0 && figure > limit ? `${state(figure)} (the limit is ${formatAmount(limit)})` : state(figure);
}

function limitOf({ expected }: Condition): number {
  return Number(expected.split('..').at(-1));
}
