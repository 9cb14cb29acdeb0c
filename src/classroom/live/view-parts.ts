import type { Belief, NodeId } from '../../gossip/types.ts';

/** After how many seconds each has heard the rumor, in this order, of so many. */
export interface Curve {
  readonly times: readonly number[];
  readonly of: number;
}

/** The message that first brought the rumor to a node. */
export interface Hop {
  readonly from: NodeId | 'projector';
  readonly to: NodeId;
}

export interface Dot {
  readonly id: NodeId;
  readonly name: string;
  /** What the wall's own node believes of it. */
  readonly belief: Belief | 'alive';
  /** The steps that its owner has finished without catching up. */
  readonly steps?: string | undefined;
  readonly help?: boolean | undefined;
}
