import type { NodeId } from '../../../../src/gossip/types.ts';
import type { Report, Source } from '../bulletin.ts';
import type { NetworkFault } from '../notice.ts';
import type { Dot, Frame, MemberState } from '../view-types.ts';

/** An act is a live demonstration with the whole class. Learners guess the outcome before it starts. */
export interface Act {
  /** It states what is needed to work out the answer, which must not depend on luck or on the size of the class. */
  readonly question: string;
  /** The answers must cover every possible outcome. */
  readonly answers: readonly [a: string, b: string, c: string];
  /** The network fault to inject. `ids` holds the members' IDs in ascending order. */
  readonly fault?: (ids: readonly NodeId[]) => NetworkFault;
  /** When the projector node writes the rumor, in milliseconds after the start. */
  readonly rumorAt?: number;
  /** Starts the demonstration. The returned function is polled for its status until that is over. */
  begin(initial: InitialState): (snapshot: Snapshot) => ActStatus;
}

export type NameOf = (id: NodeId) => string;

export interface InitialState {
  /** The members that take part: all but those that were already dead when the poll opened. */
  readonly dots: readonly Dot[];
  readonly projector: NodeId;
  readonly fault: NetworkFault | undefined;
  /** The simulated member whose laptop was closed. Undefined if a volunteer has to close a real one. */
  readonly closed: NodeId | undefined;
  readonly nameOf: NameOf;
}

export interface ReceivedReport extends Report {
  /** When it arrived, in milliseconds since the demonstration started. */
  readonly at: number;
  /** The node has restarted since then, and forgotten its part. */
  readonly hasRestarted?: boolean;
}

/** What the projector knows at one point in time. */
export interface Snapshot {
  /** Milliseconds since the demonstration started. */
  readonly at: number;
  readonly dots: readonly Dot[];
  readonly selected?: NodeId | undefined;
  /** How the rumor first reached each member. */
  readonly heard: ReadonlyMap<NodeId, Source>;
  /** The latest report of each member, and of the projector node. */
  readonly reports: ReadonlyMap<NodeId, ReceivedReport>;
}

export interface ActStatus {
  /** The caption: what is happening, and what to watch for. */
  readonly say: string;
  /** Seconds left in the current phase. */
  readonly left?: number | undefined;
  readonly isOver: boolean;
  /** The members that the captions count, and the picture therefore shows. */
  readonly members: readonly NodeId[];
  /** The member whose failure the others should report on. */
  readonly subject?: NodeId | undefined;
  readonly shouldReopen?: boolean;
  /** A member that should write a lunch plan now. */
  readonly write?: { readonly by: NodeId; readonly plan: string } | undefined;
  /** Where this is undefined, a dot shows what the projector node believes. */
  stateOf?(id: NodeId): MemberState | undefined;
  /** What a member's own screen says. */
  partOf?(id: NodeId): string[];
  /** It may be called early, if the instructor skips ahead, and again after a name is hidden. */
  conclude(): Outcome;
}

export interface Outcome {
  readonly say: string;
  /** The index of the correct answer, unless the reports do not settle it. */
  readonly right?: number | undefined;
  readonly replay: readonly Frame[];
  stateOf?(id: NodeId): MemberState | undefined;
  partOf?(id: NodeId): string[];
}

const SILENT_AFTER_MS = 4_000;

export function isReporting(id: NodeId, { at, reports }: Snapshot): boolean {
  return at - (reports.get(id)?.at ?? -Infinity) < SILENT_AFTER_MS;
}
