/** The end of the course: the learner's settings together, on their code, beside untuned ones. */
import {
  BAD_DAY,
  compareDays,
  DAY_METHOD,
  dayRun,
  isComplete,
  typicalSeed,
  type Cluster,
  type DayRow,
} from '../../course/claims/bad-day.ts';
import { phrasesOf, TUNED_NAMES, UNTUNED, type Tuning } from '../../course/claims/tuning.ts';
import { ROUND } from '../../host/node/round.ts';
import { listText } from '../../platform/text/list.ts';
import { COUNT, ROUNDS, type Quantity } from '../../platform/text/read-number.ts';
import { finishOf } from '../model/finish.ts';
import { DayRuns } from './day-runs.ts';
import type { Action, Block, Field, OpenPage } from './page.ts';

interface Changeable {
  readonly name: keyof Cluster;
  readonly label: string;
  readonly quantity: Quantity;
  readonly range: readonly [min: number, max: number];
  /** The setting's value for each unit that the learner types. */
  readonly scale?: number;
}

const CHANGEABLE: readonly Changeable[] = [
  { name: 'nodes', label: 'Nodes', quantity: COUNT, range: [10, 300] },
  { name: 'fanout', label: 'Fanout', quantity: COUNT, range: [1, 9] },
  { name: 'k', label: 'Redundant pushes (k)', quantity: COUNT, range: [1, 9] },
  { name: 'proxies', label: 'Proxies', quantity: COUNT, range: [0, 9] },
  {
    name: 'suspicionTimeout',
    label: 'Suspicion timeout in rounds',
    quantity: { ...ROUNDS, isWhole: false },
    range: [1, 30],
    scale: ROUND,
  },
  { name: 'repairEvery', label: 'Rounds between syncs', quantity: ROUNDS, range: [1, 30] },
];

export const badDayPage: OpenPage = (host) => {
  const runs = new DayRuns(host);

  function change(values: readonly number[]): void {
    const entries = CHANGEABLE.map(({ name, scale = 1 }, index) => [name, Math.round(values[index]! * scale)]);
    runs.tried = Object.fromEntries(entries) as Cluster;
    host.restart();
  }

  function blocks(): Block[] {
    const { decided, code, rows, baseline, latest } = runs.view();
    const { fault } = runs;
    const watch: Action = {
      label: 'Watch a typical run',
      key: ['v', 'view a run'],
      run() {
        // More runs may have finished since the button was drawn.
        const row = runs.view().latest;
        const seed = typicalSeed(row);
        host.watch(dayRun(row.cluster, seed), `${row.label}: run ${seed} of the bad day.`);
      },
    };
    const isShown = isComplete(baseline) && isComplete(latest);
    return [
      { kind: 'text', text: BAD_DAY, isExtra: isShown },
      { kind: 'days', rows, baseline, latest },
      ...(fault === undefined ? [] : [{ kind: 'text', text: fault, tone: 'warning' } as const]),
      ...(isShown ? [conclusion(latest, baseline, decided)] : []),
      { kind: 'settings', fields: CHANGEABLE.map((each) => fieldOf(each, latest.cluster)), change },
      { kind: 'footnote', text: describeSettings(decided) },
      { kind: 'footnote', text: `${DAY_METHOD} They ran on ${code.name}.` },
      { kind: 'buttons', actions: code.isReference ? [] : [watch] },
    ];
  }

  return { name: 'bad-day', title: finishOf(host.standings()).title, blocks, start: () => runs.start() };
};

function conclusion(latest: DayRow, baseline: DayRow, decided: Partial<Tuning>): Block {
  if (latest !== baseline) {
    const { gain, cost } = compareDays(latest, baseline);
    return { kind: 'list', items: [`Gain: ${gain}`, `Cost: ${cost}`] };
  }
  const reason =
    Object.keys(decided).length === 0 ? 'You have not decided a setting yet' : 'These settings are the untuned ones';
  return { kind: 'list', items: [`No comparison: ${reason}. Change one to see what it gains and costs.`] };
}

function fieldOf({ name, label, quantity, range: [min, max], scale = 1 }: Changeable, cluster: Cluster): Field {
  const example = cluster[name] / scale;
  const isAllowed = (value: number): boolean =>
    value === example || (value >= min && value <= max && (quantity.isWhole !== true || Number.isInteger(value)));
  const refusal = `Enter a ${quantity.isWhole === true ? 'whole ' : ''}number from ${min} to ${max}.`;
  return { label, quantity, example, refuse: (value) => (isAllowed(value) ? undefined : refusal) };
}

function describeSettings(decided: Partial<Tuning>): string {
  const untuned = `Untuned means ${listText(phrasesOf(UNTUNED))}.`;
  const count = Object.keys(decided).length;
  if (count === 0) return untuned;
  const rest = count < TUNED_NAMES.length ? ' The others are undecided, and stay untuned.' : '';
  return `You chose ${listText(phrasesOf(decided))}.${rest} ${untuned}`;
}
