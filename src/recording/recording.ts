/** What happened in a run, as plain data that can be sent between processes. Every front end presents this. */
import type { Message, NodeId, Update } from '../gossip/types.ts';
import type { LossReason } from '../host/node/trace.ts';
import type { Scenario, Write } from '../sim/scenario.ts';
import type { Probe, ProbeMessage } from './probes.ts';
import type { ClientReport } from '../sim/clients/clients.ts';
import type { ApplicationName } from '../sim/clients/workloads.ts';
import type { CardHistory } from './cards/card-log.ts';
import type { MemberCounts } from '../sim/members/census.ts';

export type ViewName = 'calls' | 'rumor' | 'values' | 'beliefs' | 'members' | 'replicas' | ApplicationName;

/** A mechanism that the recorded protocol has. Steps declare theirs. */
export type Feature = 'merge' | 'decay' | 'probes' | 'suspicion' | 'sync';

/** A cell describes one node. Its two lowest bits are the node's epidemic state. */
export const STATE_BITS = 0b11;
export const SUSCEPTIBLE = 0;
export const FRESH = 1;
export const INFECTIVE = 2;
export const REMOVED = 3;
export const CRASHED = 0b100;
/** The remaining bits are 0 for no value, or 1 + an index in `recording.values`. */
export const VALUE_SHIFT = 3;

export const BELIEF_CODES = { alive: 0, suspect: 1, dead: 2 } as const;

/** Stands for the watched key where news may also be about a node. */
export const WATCHED_KEY = -1;

/** What became of a message. A `plain` one arrived and carried no update. */
export const OUTCOMES = ['new', 'duplicate', 'plain', 'loss', 'cut', 'crash', 'queue', 'rejected'] as const;
export type Outcome = (typeof OUTCOMES)[number];

/** The numbers per message in `frame.messages`: from, to, index in `recording.kinds`, index in `OUTCOMES`. */
export const MESSAGE_SIZE = 4;

/** Counts of the messages that the view selects: all of them, or those that carry the watched key. */
export interface Counters {
  readonly sent: number;
  /** Delivered twice by the network. */
  readonly doubled: number;
  readonly news: number;
  readonly duplicates: number;
  readonly lost: number;
  /** Sent, but not selected by the view. */
  readonly others: number;
}

/** The watched key at the end of a round. Except for `crashed`, the counts cover live nodes only. */
export interface ValueCounts {
  readonly cells: Uint8Array | Uint32Array;
  readonly susceptible: number;
  readonly fresh: number;
  readonly infective: number;
  readonly removed: number;
  readonly crashed: number;
  /** The nodes that hold any value. */
  readonly knowing: number;
  /** The nodes that hold each of `recording.values`. */
  readonly holders: readonly number[];
  /** The index of the value that wins among the writes so far under last-writer-wins, or −1. */
  readonly latest: number;
  /** The nodes that are still spreading that value. */
  readonly spreading: number;
}

export interface BeliefCounts {
  /** For each of `recording.subjects`, the live nodes that suspect it and that consider it dead. */
  readonly opinions: readonly { readonly suspect: number; readonly dead: number }[];
  /** The pairs of live nodes in which the first considers the second dead. */
  readonly falsePositives: number;
  /** The part of them in which the first is one of `recording.faulty`. */
  readonly falsePositivesAtFaulty: number;
  /** The live nodes that a live node considers dead now. */
  readonly falselyDead: number;
  /** The nodes that have been declared dead while they were up, since the start. */
  readonly everFalselyDead: number;
}

export interface TrafficCounts {
  /** This round, and since the start. */
  readonly now: Counters;
  readonly total: Counters;
  /** The messages of each of `recording.kinds` that were sent in this round. */
  readonly kinds: readonly number[];
  /** A sample of the messages that arrived or were lost, and the number left out of it. */
  readonly messages: Int32Array;
  readonly unlisted: number;
  /** In the calls view: how often each node has been picked, and how many nodes sent in this round. */
  readonly called: Uint32Array;
  readonly callers: number;
}

/** The cluster at the end of one round. */
export interface Frame extends ValueCounts, BeliefCounts, TrafficCounts {
  readonly round: number;
  /** Recorded only for front ends that animate. */
  readonly motion?: Motion;
  /** Present from round 1 on, if the nodes run an application. */
  readonly clients?: ClientReport;
  /** Present if members join, leave or are forgotten. */
  readonly members?: MemberCounts | undefined;
}

/** What happened within a round. Times are milliseconds since its start. */
export interface Motion {
  readonly changes: { readonly at: number; readonly node: NodeId; readonly state: NodeState }[];
  readonly flights: Flight[];
  /** How many messages are missing from `flights`, because there were too many. */
  omitted: number;
}

export interface NodeState {
  readonly cell: number;
  /** The strongest belief that a live peer has about this node. */
  readonly seenAs: keyof typeof BELIEF_CODES;
  /** How many live peers consider it dead, in thirds of the cluster, rounded up. */
  readonly deadThirds: number;
  /** It has been declared dead while it was up. */
  readonly wasFalselyDead: boolean;
  readonly wasPicked: boolean;
}

export interface Flight {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly message: Message;
  /** The index in `recording.values` of the watched value that it carries, or −1. */
  readonly value: number;
  readonly probe: Probe | undefined;
  /** For feedback about the watched key, whether it says that the push was news. */
  readonly saysNews?: boolean;
  /** Negative if it was sent in an earlier round. */
  readonly depart: number;
  arrive: number;
  outcome: 'under way' | 'news' | 'known' | 'taken' | 'lost';
  loss: LossReason | undefined;
  /** What it taught its receiver: the watched value, or one of `BELIEF_CODES` about a node. */
  news: { readonly about: NodeId; readonly belief: number }[];
}

/** Each new value or belief, as parallel arrays in time order. */
export interface Changes {
  readonly rounds: Int32Array;
  /** Milliseconds since the start of the round. They are 0 unless motion is recorded. */
  readonly times: Int32Array;
  readonly nodes: Int32Array;
  /** The sender, or −1 for a local change. */
  readonly froms: Int32Array;
  /** One of `BELIEF_CODES`, or 1 + an index in `recording.values`. */
  readonly values: Int32Array;
  /** The subject of a belief, or −1 for the watched key. */
  readonly about: Int32Array;
}

/** A node stored an update of the watched key, `at` milliseconds into a round. */
export interface Stored {
  readonly round: number;
  readonly at: number;
  readonly node: NodeId;
  readonly update: Update;
}

export interface Refutation {
  readonly round: number;
  readonly node: NodeId;
  readonly incarnation: number;
  /** What the message that it answers said about the node. */
  readonly accusation?: 'suspect' | 'dead' | undefined;
}

/** The first time that `peer` was declared dead while it was up. */
export interface FalseDeath {
  readonly round: number;
  readonly node: NodeId;
  readonly peer: NodeId;
  /**
   * Why no refutation prevented it. Undefined if the protocol has none, or if `node` only heard of the death.
   * - `early`: the suspicion timeout had not expired.
   * - `unrefuted`: the peer had not refuted.
   * - `ignored`: the refutation had been delivered to `node`.
   * - `spreading`: it had not, but it was still hot on a live node.
   * - `cooled`: it had not, and no live node was spreading it anymore.
   */
  readonly cause?: 'early' | 'unrefuted' | 'ignored' | 'spreading' | 'cooled';
  /** The live nodes that had stored the refutation, or something newer. */
  readonly informed?: number;
}

/** A failure of the recorded code, which ends the run. */
export interface CodeFault {
  readonly sentence: string;
  readonly round: number;
  readonly node?: NodeId;
}

/** Why a run ended: the nodes converged, stopped sending, or went idle, or the rounds ran out. */
export type Ending = 'agreed' | 'silent' | 'quiet' | 'rounds';

/** The current faults of a real cluster, which no scenario describes. */
export interface ClusterState {
  readonly paused: readonly NodeId[];
  /** The node that the latest action was about. */
  readonly subject?: NodeId | undefined;
  /** One side of the partition, if there is one. */
  readonly partitioned?: readonly NodeId[] | undefined;
}

/** The figure that a step improves. */
export type Metric =
  | 'picks'
  | 'reach'
  | 'values'
  | 'messages'
  | 'awareness'
  | 'accused'
  | 'delivery'
  | 'falsePositives';

/** Marks a step's standard run, which ends on what the step has improved. */
export interface Gain {
  readonly metric: Metric;
  /** What the step adds, such as `suspicion`. */
  readonly mechanism: string;
  /** The figure of the previous step's code in the same scenario. Absent if the metric needs no comparison. */
  readonly baseline?: number;
  /** The median number of rounds in which the same code reaches every node, in clusters of other sizes. */
  readonly growth?: readonly { readonly nodes: number; readonly rounds: number }[] | undefined;
}

export interface Recording {
  readonly scenario: Scenario;
  readonly view: ViewName;
  readonly features: readonly Feature[];
  readonly title: string;
  /** The watched key, and its values in the order of writing. */
  readonly key: string;
  readonly values: readonly string[];
  /** The nodes that have crashed, or that any peer has doubted. */
  readonly subjects: readonly NodeId[];
  /** The nodes that the run is about: those that crash, restart, or are slow or isolated. */
  readonly followed: readonly NodeId[];
  /** The nodes whose own network connection has a fault. */
  readonly faulty: readonly NodeId[];
  /** The message types. */
  readonly kinds: readonly string[];
  /** Indexed by round. Frame 0 is the initial state. */
  readonly frames: readonly Frame[];
  readonly changes: Changes;
  /** In time order. Recorded only for a real cluster, because no scenario lists its writes. */
  readonly stored?: readonly Stored[];
  /** The writes to the watched key so far, if their nodes assign the versions. Read them with `writesOf`. */
  readonly assigned?: readonly Write[] | undefined;
  readonly refutations: readonly Refutation[];
  /** In time order. */
  readonly falseDeaths: readonly FalseDeath[];
  /** The failed probe behind each local entry in `changes`, by index. */
  readonly probes: ReadonlyMap<number, readonly ProbeMessage[]>;
  /** Recorded only for front ends that tell the story, and for a step that declares a card. */
  readonly cards?: CardHistory | undefined;
  readonly gain?: Gain | undefined;
  /** The same run in the view that scripts read as text, if the picture shows another. */
  readonly report?: Recording | undefined;
  /** Present if the nodes are real processes. */
  readonly cluster?: ClusterState | undefined;
  /** The reference solution ran in the gaps that the learner has not written. */
  readonly usesReference?: boolean;
  /** It is shown below a failing test, so it must not end on the picture of a success. */
  readonly isBelowFailure?: boolean | undefined;
  /** Set if this is one of the step's stress runs. It completes "when …". */
  readonly condition?: string | undefined;
  /** The learner has not begun the step, so all of the code is the reference solution's. */
  readonly isPreview?: boolean | undefined;
  /** More rounds are still being recorded. */
  readonly isGrowing?: boolean;
  /** The learner is to diagnose this run, so its story tells only the symptoms. */
  readonly hidesCauses?: boolean | undefined;
  /** Once the run has ended, the written keys on which live nodes differ. */
  readonly divergedKeys?: readonly string[];
  readonly ending?: Ending;
  readonly fault?: CodeFault;
}
