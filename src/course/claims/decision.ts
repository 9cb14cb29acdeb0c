/** A decision is an experiment in which the learner picks a setting, and twenty runs judge it. */
import { capitalized } from '../../platform/text/sentence.ts';
import { counted } from '../../recording/story/moment.ts';
import { labelOf } from '../content/step.ts';
import { isMet, type Condition } from './claims.ts';
import type { Figure, Measure } from './measures.ts';

/** Each value runs on these seeds. */
export const SEEDS: readonly number[] = Array.from({ length: 20 }, (_, index) => index + 1);

/** What a run did, for the measures that the lessons' goals use. */
const PHRASES: Partial<Record<Measure, (amount: number) => string>> = {
  missed: (amount) => `missed ${counted(amount, 'node')}`,
  sent: (amount) => `took ${counted(amount, 'message')}`,
  falseDeaths: (amount) => `made ${counted(amount, 'mistake')}`,
  allAware: (amount) => `took until round ${amount}`,
  allReached: (amount) => `took until round ${amount}`,
  sentPerRound: (amount) => `sent ${counted(amount, 'message')} per round`,
  syncs: (amount) => `took ${counted(amount, 'sync')}`,
  bytes: (amount) => `sent ${counted(amount, 'byte')} per node and round`,
  allKnown: (amount) => `healed in round ${amount}`,
  unjoined: (amount) => `left ${counted(amount, 'newcomer')} outside`,
  lostAfterRestart: (amount) => (amount === 0 ? 'survived the restart' : 'lost a write to the restart'),
  lostWhenInformed: (amount) => (amount === 0 ? 'survived the skew' : 'lost a write to the fast clock'),
};

/** What their figures count. */
const NOUNS: Partial<Record<Measure, string>> = {
  missed: 'missed nodes',
  sent: 'messages',
  falseDeaths: 'false deaths',
  allAware: 'crash known by round',
  allReached: 'all reached by round',
  sentPerRound: 'messages per round',
  bytes: 'bytes per node and round',
  allKnown: 'healed by round',
  unjoined: 'newcomers left outside',
  lostAfterRestart: 'writes lost after a restart',
  lostWhenInformed: 'writes lost to a fast clock',
  lostWhenConcurrent: 'concurrent writes lost',
};

/** The same in a word or two, for a column's heading. */
const UNITS: Partial<Record<Measure, string>> = {
  falseDeaths: 'mistakes',
  allAware: 'round',
  allReached: 'round',
  allKnown: 'round',
  sentPerRound: 'sent',
  unjoined: 'left out',
  lostAfterRestart: 'writes lost',
  lostWhenInformed: 'writes lost',
  lostWhenConcurrent: 'writes lost',
};

const UNKNOWN = 'n/a';

export interface Decision {
  /** Results are stored under it. No other decision of the course has it. */
  readonly id: string;
  readonly title: string;
  readonly prompt: string;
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
  /** What the learner reads after meeting them. */
  readonly lesson: string;
  /** Compares two values. `{value}` and each goal's `{measure}` stand for a pair, such as `13 to 6`. */
  readonly price: string | undefined;
}

export interface Option {
  /** What follows the flag, which may include further flags. */
  readonly value: string;
  readonly label: string;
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
  /** For example, `14 runs met it; 17 must`. */
  readonly tally: string;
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

export function nounOf(measure: Measure): string {
  return NOUNS[measure] ?? measure;
}

/** What the figure beside a goal's marks counts. */
export function unitOf({ condition: { measure } }: Goal): string {
  return UNITS[measure] ?? measure;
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
      const demand = isGoal(goal) ? `; ${goal.needed} must` : ', which is not a goal';
      const tally = `${counted(count, 'run')} met it${demand}`;
      return { goal, marks, count, tally, average, isMet: isComplete ? count >= goal.needed : undefined };
    });
  }

  /** Undefined until all runs have finished. */
  verdict(value: string): Verdict | undefined {
    if (this.pendingSeeds(value).length > 0) return undefined;
    const missed = this.rows(value).filter((row) => !row.isMet);
    if (missed.length === 0) return { isRight: true, text: `This meets the goals. ${this.decision.lesson}` };
    // Code that passes its tests may miss both goals, and their advice points in opposite directions.
    return {
      isRight: false,
      text: missed.length === 1 ? missed[0]!.goal.advice : 'This value misses more than one goal.',
    };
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
    const phrases = (lost.length > 0 ? lost : results).map(({ figure, goal: { condition, label } }) => {
      const phrase = typeof figure === 'number' ? PHRASES[condition.measure]?.(figure) : undefined;
      if (phrase === undefined) return `${lost.length > 0 ? 'missed' : 'met'} the goal “${label}” (${figure})`;
      const limit = limitOf(condition);
      const excess = Number(figure) - limit;
      return limit > 0 && excess > 0 ? `${phrase}, ${formatAmount(excess)} over the limit` : phrase;
    });
    const { label } = this.decision.options.find((option) => option.value === value)!;
    return phrases.length === 0 ? '' : `With “${label}”, this run ${phrases.join(' and ')}.`;
  }

  /** Compares the first value whose runs have finished with the winner, or else with the last such value. */
  describePrice(): string | undefined {
    const { price, goals } = this.decision;
    const hasAverages = ({ value }: Option): boolean =>
      this.rows(value).every(({ isMet, average }) => isMet !== undefined && average !== UNKNOWN);
    const [first, ...others] = this.tried.filter(hasAverages);
    const other = others.find(({ value }) => this.verdict(value)!.isRight) ?? others.at(-1);
    if (first === undefined || other === undefined) return undefined;
    return price?.replace(/\{(\w+)\}/g, (_, name: string) => {
      const goal = goals.findIndex(({ condition }) => condition.measure === name);
      return [first, other].map(({ value, label }) => (goal === -1 ? label : this.#average(value, goal))).join(' to ');
    });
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
  const needed = [...new Set(goals.filter(isGoal).map((goal) => goal.needed))].join(' and ');
  return `Figures are averages, and any mark is one run. The goals must hold in ${needed} of ${SEEDS.length} runs.`;
}

export function describeRow({ goal, tally, average }: GoalRow): string {
  return `${goal.label}: ${tally}. Average, ${nounOf(goal.condition.measure)}: ${average}.`;
}

function limitOf({ expected }: Condition): number {
  return Number(expected.split('..').at(-1));
}

function formatAmount(amount: number): string {
  return amount.toLocaleString('en-US', amount < 10 ? { maximumSignificantDigits: 2 } : { maximumFractionDigits: 0 });
}
