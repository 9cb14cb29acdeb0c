import type { Frame, NodeState, Recording } from '../recording.ts';

/** What a symbol or a line means. Each front end picks its own shapes and colors. A number is a group of values. */
export type Role =
  | 'empty'
  | 'reached'
  | 'infective'
  | 'removed'
  | 'right'
  | 'wrong'
  | 'counted'
  | 'picked'
  | 'unaware'
  | 'aware'
  | 'suspect'
  | 'dead'
  | 'down'
  | number;

export interface Category {
  readonly label: string;
  readonly role: Role;
  /** A legend lists it only while a node is in it. */
  readonly isRare?: boolean;
}

export interface Series extends Category {
  /** Indexed by round. */
  readonly counts: readonly number[];
}

export interface Chart {
  readonly series: readonly Series[];
  /** The count that stands for 100%. Undefined if the series do not count nodes. */
  readonly outOf?: number;
  /** The share of nodes that theory predicts for each round. */
  readonly theory?: readonly number[];
}

/** One question about a run, and the data that answers it in every front end. */
export interface View {
  /** Which messages it counts and lists: all, or those that carry the watched key. */
  readonly messages: 'all' | 'watched';
  /** What else it needs recorded: picks per node, the causes of beliefs, or versions polled from opaque nodes. */
  readonly detail?: 'picks' | 'causes' | 'versions';
  /** The categories of live nodes. */
  readonly legend: (recording: Recording) => readonly Category[];
  readonly roleOf: (state: NodeState, frame: Frame, recording: Recording, node: number) => Role;
  readonly chart: (recording: Recording) => Chart;
  /** The running totals, as short phrases with the most important first. */
  readonly counts: (recording: Recording, frame: Frame) => string[];
  /** The outcome, in sentences without a final period. The first starts in lowercase. */
  readonly summary: (recording: Recording, last: Frame) => string[];
}

/** The top of a chart's axis. It is at least one per node, so that a single false positive does not fill the chart. */
export function topOf({ series, outOf }: Chart, { scenario }: Recording): number {
  return outOf ?? series.flatMap(({ counts }) => counts).reduce((top, count) => Math.max(top, count), scenario.nodes);
}

export function allTraffic(_recording: Recording, { total }: Frame): string[] {
  return [`${total.sent} sent`, `${total.lost} lost`];
}

/** For a view that counts only the messages with the watched key. Where there are others, it says so. */
export function describeSent({ view }: Recording, { sent, others }: Frame['total']): string {
  if (others === 0) return `${sent} sent`;
  return `${sent} of ${sent + others} messages carried the ${view === 'rumor' ? 'rumor' : 'key'}`;
}

export function watchedTraffic(recording: Recording, { total }: Frame): string[] {
  return [
    `${describeSent(recording, total)} (${(total.sent / recording.scenario.nodes).toFixed(2)} per node)`,
    ...(total.doubled === 0 ? [] : [`${total.doubled} duplicated`]),
    `${total.duplicates} redundant`,
    `${total.lost} lost`,
  ];
}
