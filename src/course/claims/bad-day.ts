/** The runs that end the course: all settings together, through one day with several faults. */
import { capitalized } from '../../platform/text/sentence.ts';
import { counted } from '../../recording/story/moment.ts';
import { STORE_STEP } from '../content/course-steps.ts';
import type { Reading } from './claims.ts';
import { SEEDS } from './decision.ts';
import type { Figure } from './measures.ts';
import { flagsOf, type Tuning } from './tuning.ts';
import { joinClauses } from './measure-wording.ts';

const [ROUNDS, CRASH_ROUND, WRITE_ROUND] = [40, 5, 20];
const FAULTS = `--rounds ${ROUNDS} --loss 0.05 --kill 5@${CRASH_ROUND} --slow 3@10-25:600 --write 0=a@${WRITE_ROUND}`;

export const DAY_FAULTS =
  'the network drops 5% of all messages, one node crashes, another is slow for a while, and a ' +
  'client writes an update';
export const BAD_DAY = `Each run is one bad day: ${DAY_FAULTS}.`;
export const DAY_METHOD = `Each figure is the median of ${SEEDS.length} runs, and each mark is one run.`;

/** Enough for untuned settings to fail, and few enough for a run to take a fraction of a second. */
export const USUAL_NODES = 100;

export const DAY_READINGS: readonly Reading[] = (['allReached', 'allAware', 'falseDeaths', 'sent'] as const).map(
  (measure) => ({ measure, round: undefined }),
);

export interface Cluster extends Tuning {
  readonly nodes: number;
}

/** Less is better for each. Infinity means that the event did not happen within the day. */
export interface DayFigures {
  readonly spread: number;
  readonly detection: number;
  readonly wronglyDead: number;
  readonly messages: number;
}

export interface DayRow {
  readonly label: string;
  readonly cluster: Cluster;
  /** The `DAY_READINGS` of each finished run, in the order of the seeds. */
  readonly runs: readonly (readonly Figure[])[];
}

interface Column {
  readonly name: keyof DayFigures;
  readonly title: string;
  /** The title in two short lines. */
  readonly heading: readonly [string, string];
  /** A clause about two figures that differ. */
  compare(figure: number, baseline: number): string;
}

export const DAY_COLUMNS: readonly Column[] = [
  {
    name: 'spread',
    title: 'rounds to spread the update',
    heading: ['rounds to', 'spread'],
    compare: compareRounds('the update reached every node'),
  },
  {
    name: 'detection',
    title: 'rounds to detect the crash',
    heading: ['rounds to', 'detect'],
    compare: compareRounds('every node knew of the crash'),
  },
  {
    name: 'wronglyDead',
    title: 'live nodes declared dead',
    heading: ['false', 'deaths'],
    compare: (figure, baseline) =>
      `${counted(figure, 'live node')} ${figure === 1 ? 'was' : 'were'} declared dead instead of ${baseline}`,
  },
  {
    name: 'messages',
    title: 'messages per node and round',
    heading: ['messages per', 'node, round'],
    compare: (figure, baseline) => `each node sent ${counted(figure, 'message')} a round instead of ${baseline}`,
  },
];
export const MARKS_HEADING = ['runs without', 'a false death'] as const;

function compareRounds(event: string): Column['compare'] {
  return (figure, baseline) => {
    if (figure === Infinity) return `the day ended before ${event}`;
    const rounds = `${event} in ${counted(figure, 'round')}`;
    return `${rounds} instead of ${baseline === Infinity ? 'never' : baseline}`;
  };
}

/** The arguments of `play`, without a seed. */
export function dayArguments(cluster: Cluster): string[] {
  return [String(STORE_STEP.number), ...FAULTS.split(' '), '--nodes', String(cluster.nodes), ...flagsOf(cluster)];
}

export function dayRun(cluster: Cluster, seed: number): string[] {
  return [...dayArguments(cluster), '--seed', String(seed)];
}

export function isComplete({ runs }: DayRow): boolean {
  return runs.length === SEEDS.length;
}

function figuresOfRuns({ runs, cluster }: DayRow): DayFigures[] {
  const roundsSince = (start: number, round: Figure | undefined): number =>
    typeof round === 'number' ? round - start + 1 : Infinity;
  return runs.map(([reached, aware, wronglyDead, sent]) => ({
    spread: roundsSince(WRITE_ROUND, reached),
    detection: roundsSince(CRASH_ROUND, aware),
    wronglyDead: Number(wronglyDead),
    messages: Math.round((10 * Number(sent)) / cluster.nodes / ROUNDS) / 10,
  }));
}

/** Of an even number of runs, it takes the worse of the two in the middle. */
function median(row: DayRow, name: keyof DayFigures): number | undefined {
  const values = figuresOfRuns(row).map((figures) => figures[name]);
  return values.sort((a, b) => (a === b ? 0 : a - b))[values.length >> 1];
}

/** One for each of `DAY_COLUMNS`, from the runs so far. */
export function cellsOf(row: DayRow): string[] {
  return DAY_COLUMNS.map(({ name }) => median(row, name)).map((value) =>
    value === Infinity ? 'never' : String(value ?? ''),
  );
}

/** For each finished run, whether it declared no live node dead. */
export function marksOf(row: DayRow): boolean[] {
  return figuresOfRuns(row).map(({ wronglyDead }) => wronglyDead === 0);
}

/** The seed of a run with the median number of false deaths. */
export function typicalSeed(row: DayRow): number {
  const typical = median(row, 'wronglyDead');
  return SEEDS[figuresOfRuns(row).findIndex(({ wronglyDead }) => wronglyDead === typical)] ?? SEEDS[0]!;
}

/** What the settings of `row` bought and cost, as a sentence each. Both rows must be complete. */
export function compareDays(row: DayRow, baseline: DayRow): { readonly gain: string; readonly cost: string } {
  function sentence(differs: (figure: number, other: number) => boolean, otherwise: string): string {
    const clauses = DAY_COLUMNS.flatMap(({ name, compare }) => {
      const [figure, other] = [median(row, name)!, median(baseline, name)!];
      return differs(figure, other) ? compare(figure, other) : [];
    });
    if (clauses.length === 0) return otherwise;
    return `${capitalized(joinClauses(clauses))}.`;
  }
  return {
    gain: sentence((figure, other) => figure < other, 'No figure is better than with untuned settings.'),
    cost: sentence((figure, other) => figure > other, 'No figure is worse than with untuned settings.'),
  };
}
