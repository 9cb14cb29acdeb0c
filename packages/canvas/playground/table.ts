/** The playground's results as a table. A column appears only once it has something to say. */
import { percent } from '../../../src/platform/text/brief.ts';
import type { Row } from '../../../src/learner/model/record/playground-row.ts';
import type { Code, PlaygroundState } from './state.ts';
import { listText } from '../../../src/platform/text/list.ts';
import { counted } from '../../../src/recording/story/moment.ts';

export interface Table {
  readonly headings: readonly string[];
  /** The latest comes first. */
  readonly rows: readonly {
    readonly cells: readonly string[];
    readonly isRunning: boolean;
    readonly isCompared: boolean;
  }[];
  /** Says whether the latest result can be compared with an earlier one. */
  readonly comparison: string | undefined;
  /** Says when the count of messages ends. */
  readonly counting: string;
}

/** The heading of the last column, whose cells go below the figures. */
export const NOTES = 'Notes';

/** A rumor that starts by itself gets no row while it runs. */
export function tableOf({ rows, spread, isTouched, code }: PlaygroundState): Table {
  const running = isTouched && spread?.isOver === false && spread.rounds > 0 ? spread : undefined;
  const all = [...(running ? [running] : []), ...rows.toReversed()];
  const [latest, ...earlier] = rows.filter(({ isUnfinished }) => isUnfinished !== true).toReversed();
  const partner = earlier.find((row) => row.step === latest!.step && differencesOf(latest!, row).length === 1);
  const noteOf = (row: Row): string => describeRow(row, row === running ? undefined : otherCodeOf(row, code));
  const figure = (row: Row, value: number): string => (row.isUnfinished === true ? '–' : value.toLocaleString('en'));
  const columns: [heading: string, isShown: boolean, cell: (row: Row) => string][] = [
    ['Fanout', code.ignoresFanout !== true, (row) => String(row.fanout)],
    ['Rounds', true, (row) => figure(row, row.rounds)],
    ['Messages', true, (row) => figure(row, row.messages)],
    ['Missed', true, (row) => (row === running ? '…' : figure(row, row.missed))],
    [NOTES, all.some((row) => noteOf(row) !== ''), noteOf],
  ];
  const shown = all.length === 0 ? [] : columns.filter(([, isShown]) => isShown);
  return {
    headings: shown.map(([heading]) => heading),
    rows: all.map((row) => ({
      cells: shown.map(([, , cell]) => cell(row)),
      isRunning: row === running,
      isCompared: partner !== undefined && (row === partner || row === latest),
    })),
    comparison: earlier.length === 0 ? undefined : describePair(latest!, partner ?? earlier[0]!),
    counting: code.features.includes('decay')
      ? 'Messages include replies, until the gossip stops.'
      : 'Messages are counted until the last node is reached.',
  };
}

const FACTORS = {
  fanout: 'the fanout',
  writes: 'the number of rumors',
  loss: 'the loss',
  wasCut: 'the cut',
  crashed: 'the crashes',
  hasRepair: 'repair',
  code: 'the code',
} as const;

function differencesOf(one: Row, other: Row): string[] {
  const factors = Object.keys(FACTORS) as (keyof typeof FACTORS)[];
  return factors.filter((name) => one[name] !== other[name]).map((name) => FACTORS[name]);
}

function describePair(latest: Row, other: Row): string {
  if (latest.step !== other.step) return 'The last two results are from different steps, so they are not a fair pair.';
  const differences = differencesOf(latest, other);
  if (differences.length === 0) return 'The last two results differ only by chance.';
  if (differences.join() === FACTORS.fanout && !showsCostOfFanout(latest, other)) {
    return 'The bold rows differ only in the fanout, but too little to show its cost. Try a higher one.';
  }
  if (differences.length === 1) return `The bold rows differ only in ${differences[0]}.`;
  return `The last two results differ in ${listText(differences)}, so they are not a fair pair.`;
}

/** Two runs with the same settings can differ by this factor. */
const CHANCE = 1.1;

function showsCostOfFanout(one: Row, other: Row): boolean {
  const [low, high] = one.fanout < other.fanout ? [one, other] : [other, one];
  return high.messages > low.messages * CHANCE;
}

/** Names the code that a row ran on, unless it is the current code. */
function otherCodeOf(row: Row, { id, step }: Code): string | undefined {
  if (row.step !== undefined && row.step !== step) return `the code of step ${String(row.step).padStart(2, '0')}`;
  return row.code === id ? undefined : 'earlier code';
}

/** Empty for a single rumor of the visitor's, on the current code and a healthy network. */
function describeRow(row: Row, otherCode: string | undefined): string {
  if (row.isUnfinished === true) return 'Unfinished, because the page was closed';
  const subject = subjectOf(row);
  const circumstances = circumstancesOf(row);
  if (otherCode !== undefined) circumstances.unshift(otherCode);
  if (circumstances.length === 0) return subject ?? '';
  return subject === undefined ? `With ${listText(circumstances)}` : `${subject}, with ${listText(circumstances)}`;
}

/** Names a rumor that the visitor did not start for this row. */
function subjectOf({ isOpening, writes }: Row): string | undefined {
  if (isOpening === true) return 'The opening rumor';
  return writes === 0 ? 'An earlier rumor' : undefined;
}

function circumstancesOf({ writes, loss, wasCut, crashed, hasRepair, repaired }: Row): string[] {
  return [
    writes > 1 && `${writes} rumors`,
    loss > 0 && `${percent(loss)} loss`,
    wasCut && 'a cut',
    crashed > 0 && counted(crashed, 'crashed node'),
    hasRepair && (repaired === 0 ? 'repair' : `repair, which reached ${counted(repaired, 'node')}`),
  ].filter((each) => each !== false);
}
