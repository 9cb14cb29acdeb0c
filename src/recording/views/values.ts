import { isFinal, latestHolders, liveNodes, valueIn } from '../reading.ts';
import type { Frame, Recording } from '../recording.ts';
import { describeOpaque, describeSpread } from './messages.ts';
import { valueTree } from './outcomes.ts';
import { allTraffic, watchedTraffic, type Category, type Series, type View } from './view.ts';
import { valueText } from '../../host/node/notation.ts';

/** Front ends have symbols for this many values, and one more for all other values together. */
const VALUE_SYMBOLS = 7;
/** With more values than this, a legend leaves out those that no node holds. */
const FEW_VALUES = 4;
const NO_VALUE: Category = { label: 'no value', role: 'empty', meaning: 'has no value' };
const WRONG_VALUE: Category = { label: 'wrong value', role: 'wrong', meaning: 'holds a value that should have lost' };

/** The last frame below a failing test marks the nodes that hold a losing value. */
function isJudged(recording: Recording, frame: Frame): boolean {
  return recording.isBelowFailure === true && isFinal(recording, frame);
}

/** Do the replicas converge, and on which value? */
export const VALUES_VIEW: View = {
  messages: 'watched',
  legend({ recording, frame }) {
    const groups = valueGroups(recording);
    if (!isJudged(recording, frame)) return [NO_VALUE, ...groups];
    const winner = groups.filter(({ value }) => value === frame.latest);
    return [NO_VALUE, WRONG_VALUE, ...winner.map((group) => ({ ...group, label: `${group.label} (right)` }))];
  },
  classify({ recording, frame }) {
    const isWrong = (held: number): boolean => isJudged(recording, frame) && held !== -1 && held !== frame.latest;
    return ({ cell }) => (isWrong(valueIn(cell)) ? 'wrong' : (groupOf(recording, valueIn(cell)) ?? 'empty'));
  },
  describeMessages(flights, context) {
    return describeSpread(flights, context, (index) => {
      const { recording } = context;
      const { value, role = VALUE_SYMBOLS } = valueGroups(recording).find((each) => each.value === index) ?? {};
      return {
        label: value === undefined ? 'other values' : valueText(recording.values[value]!, recording.values),
        role,
      };
    });
  },
  outcome: (context) => valueTree(context, (value) => groupOf(context.recording, value)!),
  keyCount: ({ recording, frame }) => ({
    label: 'nodes that hold the most common value',
    count: frame.holders.reduce((most, count) => Math.max(most, count), 0),
    outOf: liveNodes(recording, frame),
  }),
  chart: (recording) => ({ series: valueGroups(recording), outOf: recording.scenario.nodes }),
  counts: watchedTraffic,
  summary: (recording, last) => [convergence(recording, last), watchedTraffic(recording, last).join(', ')],
};

/** The same for a protocol whose messages are opaque, so that none of them can be called redundant. */
export const REPLICAS_VIEW: View = {
  messages: 'all',
  detail: 'versions',
  legend({ recording, frame: { latest } }) {
    const outdated = valueGroups(recording).filter(({ value }) => value !== latest);
    const winner: Category[] =
      latest === -1
        ? []
        : [{ label: `${recording.values[latest]}, wins`, role: 'right', meaning: 'holds the newest value' }];
    return [...outdated, ...winner, NO_VALUE];
  },
  classify({ recording, frame: { latest } }) {
    return ({ cell }) =>
      latest !== -1 && valueIn(cell) === latest ? 'right' : (groupOf(recording, valueIn(cell)) ?? 'empty');
  },
  describeMessages: describeOpaque('right'),
  keyCount: ({ recording, frame }) => ({
    label: 'nodes that hold the newest value',
    count: latestHolders(frame),
    outOf: liveNodes(recording, frame),
  }),
  chart: ({ frames, scenario }) => ({
    series: [{ label: 'hold the winning update', role: 'right', counts: frames.map(latestHolders) }],
    outOf: scenario.nodes,
  }),
  counts: allTraffic,
  summary: (recording, last) => [describeWinner(recording, last), allTraffic(recording, last).join(', ')],
};

/** The values that share a symbol. */
export interface ValueGroup extends Series {
  readonly role: number;
  /** An index in `recording.values`. Undefined for the group of all other values. */
  readonly value?: number;
}

const GROUPS = new WeakMap<Recording, ValueGroup[]>();

/** When symbols run short, they go to the values that are held at the end, and then to the most recent ones. */
export function valueGroups(recording: Recording): ValueGroup[] {
  const known = GROUPS.get(recording);
  if (known !== undefined) return known;
  const { values, frames, view } = recording;
  const { holders } = frames.at(-1)!;
  const ranked = [...values.keys()].sort((a, b) => (holders[b] ?? 0) - (holders[a] ?? 0) || b - a);
  const named = ranked.slice(0, VALUE_SYMBOLS).sort((a, b) => a - b);
  const isRare = values.length > FEW_VALUES;
  const groups = named.map((value, role): ValueGroup => {
    const label = view === 'replicas' ? values[value]! : `holds ${valueText(values[value]!, recording.values)}`;
    return { label, role, value, isRare, counts: frames.map((frame) => frame.holders[value] ?? 0) };
  });
  if (values.length > VALUE_SYMBOLS) {
    const counts = frames.map(({ knowing }, round) =>
      groups.reduce((rest, each) => rest - each.counts[round]!, knowing),
    );
    groups.push({ label: 'other values', role: VALUE_SYMBOLS, isRare, counts });
  }
  GROUPS.set(recording, groups);
  return groups;
}

/** The role of an index in `recording.values`, or undefined for −1. */
export function groupOf(recording: Recording, held: number): number | undefined {
  return held === -1 ? undefined : (valueGroups(recording).find(({ value }) => value === held)?.role ?? VALUE_SYMBOLS);
}

/** For example, `5 hold "left", 4 hold "right", 1 holds nothing`. */
export function describeHolders(recording: Recording, frame: Frame): string {
  const held = recording.values.map((value, i) => ({
    name: valueText(value, recording.values),
    count: frame.holders[i] ?? 0,
  }));
  const parts = held.filter(({ count }) => count > 0);
  if (parts.length > VALUE_SYMBOLS + 1) {
    const rest = parts.sort((a, b) => b.count - a.count).splice(VALUE_SYMBOLS);
    parts.push({ name: `${rest.length} other values`, count: rest.reduce((sum, { count }) => sum + count, 0) });
  }
  const empty = liveNodes(recording, frame) - frame.knowing;
  if (empty > 0) parts.push({ name: 'nothing', count: empty });
  return parts.map(({ name, count }) => `${count} ${count === 1 ? 'holds' : 'hold'} ${name}`).join(', ');
}

export function describeWinner(recording: Recording, frame: Frame): string {
  const { key, values } = recording;
  if (frame.latest === -1) return `"${key}" has not been written yet`;
  const share = `${latestHolders(frame)} of ${liveNodes(recording, frame)}`;
  return `${share} hold the winner for "${key}", ${values[frame.latest]}`;
}

function convergence(recording: Recording, last: Frame): string {
  const { key, values, divergedKeys = [] } = recording;
  const live = liveNodes(recording, last);
  const common = last.knowing === 0 ? undefined : values[last.holders.indexOf(last.knowing)];
  const isDeleted = common === '' || (last.knowing === 0 && live > 0 && values[last.latest] === '');
  const holders = describeHolders(recording, last);
  if (!isDeleted) {
    if (last.knowing === 0) return `no live replica holds a value for "${key}"`;
    if (common === undefined || last.knowing < live) return `not converged: ${holders}`;
    if (divergedKeys.includes(key)) return `not converged: ${holders}, but with different versions or writers`;
  }
  if (divergedKeys.length > 0) return `for "${key}", ${holders}`;
  const tombstones = isDeleted ? ` (${last.knowing} of ${live} hold its tombstone)` : '';
  const outcome = isDeleted ? 'the delete' : valueText(common!, values);
  return `all ${last.crashed > 0 ? `${live} live ` : ''}replicas converged on ${outcome}${tombstones}`;
}
