/** The evidence of an incident, and its wording in both editions. */
import type { NodeId, Update } from '../../gossip/types.ts';
import { dashboardOf, formatValue, WINDOW_SECONDS } from './dashboard.ts';
import type { Metrics } from './metrics.ts';
import { median } from '../../platform/median.ts';

export interface Evidence {
  readonly log: readonly LogEntry[];
  /** By node. */
  readonly counters: readonly Counters[];
  readonly holdings: readonly Holding[];
  readonly metrics: Metrics;
}

export interface LogEntry {
  /** In milliseconds. */
  readonly at: number;
  readonly node: NodeId;
  readonly text: string;
  /** The overview of all nodes leaves it out. */
  readonly isDebug: boolean;
}

/** The running nodes that hold the same update for a key, at the end of the run. */
export interface Holding {
  readonly key: string;
  readonly text: string;
  readonly nodes: readonly NodeId[];
}

/** The meaning of each counter, by the name that heads its column. */
export const COUNTERS = {
  suspicions: 'peers that it suspected after its own probes',
  refutations: 'suspicions of itself that it refuted',
  ack: 'median ms from its ping to the ack',
  sent: 'messages that it sent',
  received: 'messages that it received',
  traffic: `kB/s that it tried to send in the last ${WINDOW_SECONDS} s`,
  dropped: 'messages that its full send queue dropped',
  writes: 'writes that began on it',
  downtime: 'seconds that it was stopped',
} as const;

export type Counter = keyof typeof COUNTERS;
export type Counters = Readonly<Record<Counter, number>>;

export const COUNTER_NAMES = Object.keys(COUNTERS) as readonly Counter[];

export interface Order {
  readonly by: Counter | 'node';
  readonly isAscending: boolean;
}

export const BY_NODE: Order = { by: 'node', isAscending: true };

export interface Table {
  readonly headings: readonly string[];
  readonly rows: readonly (readonly string[])[];
}

const MAX_VALUE_LENGTH = 20;
const MAX_LISTED_NODES = 6;

export function describeValue(value: string): string {
  if (value === '') return 'tombstone';
  return value.length > MAX_VALUE_LENGTH ? `${value.length} bytes` : JSON.stringify(value);
}

export function describeUpdate({ key, value, version, writer }: Update): string {
  // A membership update names the member as its writer, whichever node made it.
  const source = key.startsWith('member/') ? '' : `, writer ${writer}`;
  return `${key} = ${describeValue(value)} (version ${version}${source})`;
}

/** The counters that are not zero on every node. */
export function activeCounters({ counters }: Evidence): Counter[] {
  return COUNTER_NAMES.filter((name) => counters.some((each) => each[name] !== 0));
}

/** Names the counters that the table leaves out. */
export function describeZeros(evidence: Evidence): string {
  const active = activeCounters(evidence);
  const zeros = COUNTER_NAMES.filter((name) => !active.includes(name));
  return zeros.length === 0 ? '' : `Zero on every node: ${zeros.join(', ')}.`;
}

/** Its first row has the medians. */
export function counterTable(evidence: Evidence, { by, isAscending }: Order): Table {
  const { counters } = evidence;
  const names = activeCounters(evidence);
  const valueOf = (node: NodeId): number => (by === 'node' ? node : counters[node]![by]);
  const nodes = [...counters.keys()].sort((a, b) => (isAscending ? 1 : -1) * (valueOf(a) - valueOf(b)));
  const medians = names.map((name) => median(counters.map((each) => each[name])));
  const rows = nodes.map((node) => [node, ...names.map((name) => counters[node]![name])]);
  return { headings: ['node', ...names], rows: [['median', ...medians], ...rows].map((row) => row.map(String)) };
}

/** The whole log of one node or of `all`, or else an overview without routine events. */
export function logLines({ log }: Evidence, scope: NodeId | 'all' | 'overview'): string[] {
  return log
    .filter(({ node, isDebug }) => (scope === 'overview' ? !isDebug : scope === 'all' || scope === node))
    .map(({ at, node, text }) => `${(at / 1000).toFixed(2).padStart(6)} s  node ${node}: ${text}`);
}

/** What one node holds, or which nodes hold what. Membership keys come last. */
export function keyLines({ holdings, counters }: Evidence, node?: NodeId): string[] {
  const isMembership = ({ key }: Holding): number => Number(key.startsWith('member/'));
  const sorted = holdings.toSorted(
    (a, b) => isMembership(a) - isMembership(b) || a.key.localeCompare(b.key, 'en', { numeric: true }),
  );
  if (node !== undefined) return sorted.filter(({ nodes }) => nodes.includes(node)).map(({ text }) => text);
  return sorted.map(({ text, nodes }) => {
    if (nodes.length > MAX_LISTED_NODES) return `${text} on ${nodes.length} of ${counters.length} nodes`;
    return `${text} on ${nodes.length === 1 ? 'node' : 'nodes'} ${nodes.join(', ')}`;
  });
}

/**
 * Replaces `{node}`, counters such as `{sent}`, `{median sent}`, `{min sent}`, `{max sent}` and `{total sent}`, and the
 * cluster's charts such as `{early data}` and `{final data}`.
 */
export function fillIn(text: string, { counters, metrics }: Evidence, node: NodeId | undefined): string {
  return text.replaceAll(
    /\{(?:(median|min|max|total|early|final) )?(\w+)\}/g,
    (field, summary: string | undefined, name: string) => {
      if (name === 'node') return String(node);
      if (summary === 'early' || summary === 'final') {
        const { charts, seconds, onset = 1 } = dashboardOf(metrics);
        const second = summary === 'early' ? onset - 1 : seconds;
        return formatValue(charts.find((each) => each.name === name)?.values[second - 1]);
      }
      if (!Object.hasOwn(COUNTERS, name)) return field;
      const values = counters.map((each) => each[name as Counter]);
      if (summary === undefined) return String(values[node ?? 0]);
      if (summary === 'total') return String(values.reduce((sum, value) => sum + value, 0));
      return String(summary === 'median' ? median(values) : Math[summary as 'min' | 'max'](...values));
    },
  );
}
