import type { NodeId } from '../../gossip/types.ts';
import type { Flight, Frame, NodeState, Recording } from '../recording.ts';
import type { Role } from './roles.ts';
import type { Split } from '../camps.ts';

export interface Category {
  readonly label: string;
  readonly role: Role;
  /** A legend lists it only while a node is in it. */
  readonly isRare?: boolean;
  /** Replaces the label where a legend has room to explain it. */
  readonly meaning?: string;
}

/** The one count that matters in a round. */
export interface KeyCount {
  /** What it counts, such as `nodes that have heard the rumor`. It is the same in every round with the same subject. */
  readonly label: string;
  readonly count: number;
  readonly outOf?: number;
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

/** The round that a view describes. */
export interface Context {
  readonly recording: Recording;
  readonly frame: Frame;
  /** The node that the beliefs are about, if they are about one. */
  readonly subject: NodeId | undefined;
  /** The cluster stays split, and each node shows its camp. */
  readonly split?: Split | undefined;
}

export interface MessageLook extends Category {
  /** A faint message is context for the view's subject. */
  readonly isFaint: boolean;
  /** Messages that only make sense together have the same thread. */
  readonly thread: number;
}

export interface SceneMessage extends MessageLook {
  readonly flight: Flight;
  /** It was sent to or by the selected node. */
  readonly isSelected: boolean;
}

/** A node found something out in `round`, from a peer or by itself. */
export interface Link {
  readonly from: NodeId | undefined;
  readonly to: NodeId;
  readonly round: number;
  readonly role: Role;
}

/** What happened in a run. The links of a tree are in time order, with at most one to each node. */
export interface Outcome {
  readonly kind: 'tree' | 'crossing';
  readonly title: string;
  readonly links: readonly Link[];
}

/** One question about a run, and the data that answers it in every front end. */
export interface View {
  /** Which messages it counts and lists: all, or those that carry the watched key. */
  readonly messages: 'all' | 'watched';
  /** What else it needs recorded: picks per node, the causes of beliefs, or versions polled from opaque nodes. */
  readonly detail?: 'picks' | 'causes' | 'versions';
  /** The categories of live nodes. */
  readonly legend: (context: Context) => readonly Category[];
  /** The node that the run is about, if the view follows one. */
  readonly subject?: (recording: Recording, frame: Frame) => NodeId | undefined;
  readonly split?: (recording: Recording, frame: Frame) => Split | undefined;
  /** Returns the role of a live node. `belief` is the code of what it believes about the subject. */
  readonly classify: (context: Context) => (state: NodeState, node: NodeId, belief: number) => Role;
  /** Returns how a message of the round is drawn, or undefined to leave it out. */
  readonly describeMessages: (
    flights: readonly Flight[],
    context: Context,
  ) => (flight: Flight) => MessageLook | undefined;
  readonly outcome?: (context: Context) => Outcome | undefined;
  readonly keyCount: (context: Context) => KeyCount;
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

/** Says which messages the count covers, if it leaves any out. */
export function describeLost({ sent, lost, others }: Frame['total']): string {
  return others === 0 ? `${lost} lost` : `${lost} of the ${sent} lost`;
}

export function watchedTraffic(recording: Recording, { total }: Frame): string[] {
  return [
    `${describeSent(recording, total)} (${(total.sent / recording.scenario.nodes).toFixed(2)} per node)`,
    ...(total.doubled === 0 ? [] : [`${total.doubled} duplicated`]),
    `${total.duplicates} redundant`,
    describeLost(total),
  ];
}
