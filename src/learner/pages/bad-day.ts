/** The end of the course: the learner's settings together, on their code, beside untuned ones. */
import {
  BAD_DAY,
  compareDays,
  DAY_METHOD,
  DAY_READINGS,
  dayRun,
  isComplete,
  typicalSeed,
  type Cluster,
  type DayRow,
} from '../../course/claims/bad-day.ts';
import { SEEDS } from '../../course/claims/decision.ts';
import type { Figure } from '../../course/claims/measures.ts';
import { phrasesOf, TUNED_NAMES, UNTUNED, type Tuning } from '../../course/claims/tuning.ts';
import { STORE_STEP } from '../../course/content/course-steps.ts';
import { ROUND } from '../../host/node/round.ts';
import { listText } from '../../platform/text/list.ts';
import { COUNT, ROUNDS, type Quantity } from '../../platform/text/read-number.ts';
import { baselineOf, dayRows, ownCluster } from '../model/day-rows.ts';
import { findingsOf } from '../model/findings.ts';
import { finishOf } from '../model/finish.ts';
import { describeWithheld, measuredCode } from '../model/measured-code.ts';
import { keyOf, noteDay, storedDays, type StoredDay } from '../model/record/day-activity.ts';
import { decidedTuning } from '../model/settings.ts';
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
  /** The cluster that the learner has changed theirs to, if any. */
  let tried: Cluster | undefined;
  let unfinished: StoredDay[] = [];
  let fault: string | undefined;

  function view() {
    const decided = decidedTuning(findingsOf(host.decisions(), host.activity(), host.files()));
    const own = ownCluster(decided);
    const latest = tried ?? own;
    const code = measuredCode(host, STORE_STEP);
    const wanted = [baselineOf(latest), latest, baselineOf(own), own];
    const rows = dayRows([...storedDays(host.activity()), ...unfinished], code.id, own, wanted);
    const rowsOf = (clusters: readonly Cluster[]): DayRow[] =>
      clusters.map((cluster) => rows.find((row) => keyOf(row.cluster) === keyOf(cluster))!);
    return { decided, code, rows, wanted: rowsOf(wanted) as [baseline: DayRow, latest: DayRow, ...DayRow[]] };
  }

  function start(): void {
    fault = undefined;
    unfinished = unfinished.filter((day) => day.code === measuredCode(host, STORE_STEP).id);
    const { code, rows, wanted } = view();
    const pending = [...new Set([...wanted, ...rows])].filter((row) => !isComplete(row));
    if (pending.length === 0) return;
    if (code.isReference && !host.hasSolution(STORE_STEP)) {
      fault = describeWithheld(STORE_STEP);
      return host.redraw();
    }
    // The two rows that are compared take turns, so that each has figures from the start. Those left early follow.
    const [compared, others] = [true, false].map((isFirst) =>
      pending.filter((row) => wanted.slice(0, 2).includes(row) === isFirst),
    );
    const runs = [compared!, others!].flatMap((group) =>
      SEEDS.flatMap((seed, index) =>
        group.filter((row) => index >= row.runs.length).map(({ cluster }) => ({ cluster, seed })),
      ),
    );
    const requests = runs.map(({ cluster, seed }) => ({ args: dayRun(cluster, seed), isReference: code.isReference }));
    host.work(async (signal) => {
      let done = 0;
      try {
        await host.measure(requests, DAY_READINGS, signal, (figures) => {
          if (!signal.aborted) addRun(code.id, runs[done++]!.cluster, figures);
        });
      } catch (error) {
        if (signal.aborted) return;
        const command = `node rumor play ${requests[done]!.args.join(' ')}`;
        fault = `A run failed: ${(error as Error).message} To watch it in a terminal: ${command}`;
      }
    });
  }

  function addRun(code: string, cluster: Cluster, figures: readonly Figure[]): void {
    const before = unfinished.find((day) => day.code === code && keyOf(day.cluster) === keyOf(cluster));
    const day = { code, cluster, runs: [...(before?.runs ?? []), figures] };
    unfinished = unfinished.filter((each) => each !== before);
    if (day.runs.length === SEEDS.length) host.addActivity(noteDay(host.activity(), day));
    else unfinished.push(day);
    host.redraw();
  }

  function change(values: readonly number[]): void {
    const entries = CHANGEABLE.map(({ name, scale = 1 }, index) => [name, Math.round(values[index]! * scale)]);
    tried = Object.fromEntries(entries) as Cluster;
    host.restart();
  }

  function blocks(): Block[] {
    const { decided, code, rows, wanted } = view();
    const [baseline, latest] = wanted;
    const watch: Action = {
      label: 'Watch a typical run',
      key: ['v', 'view a run'],
      run() {
        const seed = typicalSeed(view().wanted[1]);
        host.watch(dayRun(view().wanted[1].cluster, seed), `${view().wanted[1].label}: run ${seed} of the bad day.`);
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

  return { name: 'bad-day', title: finishOf(host.standings()).title, blocks, start };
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
