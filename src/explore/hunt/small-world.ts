import type { NodeId, Update } from '../../gossip/types.ts';
import type { Given } from './moment.ts';

/** What can go wrong, and how often at most. */
export interface Faults {
  /** A message is lost. */
  readonly lost: number;
  /** A message arrives after the next round has begun. */
  readonly late: number;
  /** A message arrives twice. */
  readonly twice: number;
  /** A node crashes when a round begins. */
  readonly crash: number;
  /** From some round on, every message to and from a node takes longer than a probe waits. */
  readonly slow: number;
}

/** A few nodes for a few rounds, and what may happen to them. */
export interface SmallWorld {
  readonly nodes: number;
  readonly rounds: number;
  readonly writes: readonly Write[];
  readonly faults?: Partial<Faults>;
  readonly given?: Partial<Given>;
}

export interface Write {
  readonly round: number;
  readonly node: NodeId;
  readonly update: Update;
}
