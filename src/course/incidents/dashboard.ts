/** Chooses and computes the charts of an incident's dashboard. Each edition only draws them. */
import type { NodeId } from '../../gossip/types.ts';
import type { Metric, Metrics, NodeMetrics, Samples } from './metrics.ts';

export interface Chart {
  /** A response can quote the chart by this name. */
  readonly name: string;
  /** With the unit. */
  readonly label: string;
  /** One per second, from second 1. Undefined where nothing was measured. */
  readonly values: readonly (number | undefined)[];
  /** In a remedy's chart, the incident's own values. One of the two runs may be shorter. */
  readonly without?: Chart['values'] | undefined;
  /** The top of the scale, which starts at zero. */
  readonly top: number;
  /** The capacity of a link. */
  readonly limit?: number | undefined;
}

/** Charts on one time axis. */
export interface Dashboard {
  readonly charts: readonly Chart[];
  readonly seconds: number;
  /** The second in which the trouble begins. Undefined if it is there from the start. */
  readonly onset?: number | undefined;
  /** The second from which a remedy's run differs from the incident's. */
  readonly remedyAt?: number | undefined;
}

/** Rates are averaged over one sync interval, because all nodes sync in the same second. */
export const WINDOW_SECONDS = 5;
const MAX_VALUE_CHARTS = 3;

/** For the cluster, or for one node. What is zero in the whole cluster is left out of both. */
export function dashboardOf(metrics: Metrics, node?: NodeId): Dashboard {
  const cluster = allCharts(metrics, undefined);
  const all = node === undefined ? cluster : allCharts(metrics, node);
  const charts = all.filter((_, index) => peakOf(cluster[index]!.values) > 0);
  return { charts, seconds: metrics.dead.length, onset: metrics.onset };
}

/** A remedy's run over the incident's. A chart is left out only if it is zero in both. */
export function compareDashboards(incident: Metrics, remedy: Metrics, remedyAt: number): Dashboard {
  const [before, after] = [allCharts(incident, undefined), allCharts(remedy, undefined)];
  const labels = new Set([...before, ...after].toSorted(holdersFirst).map(({ label }) => label));
  const charts = [...labels].map((label): Chart => {
    const [old, now] = [before, after].map((each) => each.find((chart) => chart.label === label));
    const values = now?.values ?? remedy.dead.map(() => 0);
    const without = old?.values ?? incident.dead.map(() => 0);
    return { ...(now ?? old)!, values, without, top: Math.max(now?.top ?? 0, old?.top ?? 0) };
  });
  return {
    charts: charts.filter(({ values, without }) => peakOf([...values, ...without!]) > 0),
    seconds: Math.max(incident.dead.length, remedy.dead.length),
    remedyAt,
  };
}

function holdersFirst(a: Chart, b: Chart): number {
  return Number(b.name === 'holders') - Number(a.name === 'holders');
}

export function peakOf(values: Chart['values']): number {
  return Math.max(0, ...values.map((value) => value ?? 0));
}

export function formatValue(value: number | undefined): string {
  if (value === undefined) return '-';
  return String(value >= 100 ? Math.round(value) : Math.round(value * 10) / 10);
}

function allCharts({ nodes: all, dead, bandwidth }: Metrics, node: NodeId | undefined): Chart[] {
  const nodes = node === undefined ? all : [all[node]!];
  const isCluster = node === undefined;
  const total = (read: (each: NodeMetrics) => Samples | undefined): number[] =>
    dead.map((_, index) => nodes.reduce((sum, each) => sum + (read(each)?.[index] ?? 0), 0));
  const rate = (metric: Metric, divisor = 1): number[] =>
    smoothed(total(({ sums }) => sums[metric])).map((value) => value / divisor);
  const chart = (name: string, label: string, values: Chart['values'], least = 1): Chart => ({
    name,
    label,
    values,
    top: Math.max(least, peakOf(values)),
  });
  const perNode = isCluster ? ' per node' : '';
  const kilobytes = (metric: Metric): number[] => rate(metric, 1_000 * nodes.length);
  const traffic = chart('traffic', `kB/s to send${perNode}`, kilobytes('traffic'), bandwidth);
  const acks = rate('acks');
  const ackTimes = rate('ackTime').map((time, index) => (acks[index] === 0 ? undefined : time / acks[index]!));
  const updates = [...new Set(all.flatMap(({ holds }) => Object.keys(holds)))].slice(0, MAX_VALUE_CHARTS);
  const holders = updates.map((update) => {
    const values = total(({ holds }) => holds[update]);
    return chart('holders', `${isCluster ? 'nodes with' : 'holds'} ${update}`, values, nodes.length);
  });
  const writes = total(({ sums }) => sums.writes);
  // Only a link with a limit makes it worth asking what the traffic consists of.
  const load =
    bandwidth === undefined
      ? [traffic, chart('received', `messages/s in${perNode}`, rate('received', nodes.length))]
      : [
          chart('writes', 'client writes/s', writes),
          { ...traffic, label: `kB/s${perNode} (link: ${bandwidth})`, limit: bandwidth },
          chart('data', 'kB/s about writes', kilobytes('data'), traffic.top),
          chart('membership', 'kB/s about membership', kilobytes('membership'), traffic.top),
          chart('hot', `writes still hot${perNode}`, rate('hot', nodes.length)),
          chart('stale', `stale values${perNode}`, rate('stale', nodes.length)),
          chart('dropped', `messages/s dropped${perNode}`, rate('dropped', nodes.length)),
        ];
  const stopped = total((each) => each.stopped);
  return [
    ...holders,
    chart('stopped', isCluster ? 'nodes stopped' : 'stopped', stopped),
    ...load,
    chart('ack', 'ms until an ack', ackTimes, 1_000),
    chart('suspicions', 'suspicions raised/s', rate('suspicions')),
    chart('dead', `${isCluster ? 'nodes' : 'peers'} declared dead in 10 s`, isCluster ? dead : nodes[0]!.dead),
  ];
}

function smoothed(samples: Samples): number[] {
  return samples.map((_, index) => {
    const window = samples.slice(Math.max(0, index + 1 - WINDOW_SECONDS), index + 1);
    return window.reduce((sum, value) => sum + value, 0) / window.length;
  });
}
