import type { Belief, NodeId } from '../../gossip/types.ts';

/** After how many seconds each has heard the rumor, in this order, of so many. */
export interface Curve {
  readonly times: readonly number[];
  readonly of: number;
}

export interface Dot {
  readonly id: NodeId;
  readonly name: string;
  /** What the wall's own node believes of it. */
  readonly belief: Belief | 'alive';
  /** Which steps are its owner's own code. */
  readonly steps?: string | undefined;
  readonly help?: boolean | undefined;
}
