import type { Belief, Message, NodeId, Update } from '../../gossip/types.ts';

/** Why a message did not arrive: packet loss, a partition, a crashed recipient, a full queue, or the recipient's `decode`. */
export type LossReason = 'loss' | 'cut' | 'crash' | 'queue' | 'rejected';

/** When something happened: in which round, and at which millisecond of simulated time. */
interface When {
  readonly round: number;
  readonly at: number;
}

/** What happened in a run, one thing at a time. Everything that is shown or measured is read off this. */
export type TraceEvent = When &
  (
    | { readonly type: 'round' }
    | { readonly type: 'wrote'; readonly node: NodeId; readonly update: Update }
    /** `bytes` is present if the run limits bandwidth. */
    | { readonly type: 'sent'; readonly from: NodeId; readonly to: NodeId; readonly message: Message; readonly bytes?: number | undefined }
    /** The network delivers a message that was just sent a second time. */
    | { readonly type: 'doubled'; readonly from: NodeId; readonly to: NodeId; readonly message: Message }
    /** `news` counts the updates in the message that the recipient did not have yet. */
    | { readonly type: 'delivered'; readonly from: NodeId; readonly to: NodeId; readonly message: Message; readonly news: number }
    | { readonly type: 'lost'; readonly from: NodeId; readonly to: NodeId; readonly message: Message; readonly reason: LossReason }
    /** `from` is absent when the node learned it from its own client, or worked it out. */
    | { readonly type: 'learned'; readonly node: NodeId; readonly from?: NodeId; readonly update: Update }
    | { readonly type: 'cooled'; readonly node: NodeId; readonly key: string }
    | { readonly type: 'timer'; readonly node: NodeId; readonly id: string }
    | { readonly type: 'believes'; readonly node: NodeId; readonly peer: NodeId; readonly belief: Belief | 'alive' }
    | { readonly type: 'crashed'; readonly node: NodeId }
    | { readonly type: 'recovered'; readonly node: NodeId }
    /** The node is up, begins anew, and knows nothing of what it knew. */
    | { readonly type: 'restarted'; readonly node: NodeId }
    /** Step 08: a node starts and asks to join, or it announces its leave and stops. */
    | { readonly type: 'joined' | 'left'; readonly node: NodeId }
    /** Step 08: a node has gained or lost its record of a member. It is reported at the end of the round. */
    | { readonly type: 'lists'; readonly node: NodeId; readonly peer: NodeId; readonly isListed: boolean }
  );

export type TraceListener = (event: TraceEvent) => void;

/** A trace event without its time, which whoever keeps the time adds. */
export type Happening<E = TraceEvent> = E extends TraceEvent ? Omit<E, 'round' | 'at'> : never;
