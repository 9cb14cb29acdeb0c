import type { Belief, NodeId } from '../../../src/gossip/types.ts';
import type { Role } from '../../../src/recording/views/roles.ts';

/** How the projector draws a member, and what the legend calls that. */
export const MEMBER_STATES = {
  alive: { label: 'alive', role: 'empty' },
  suspect: { label: 'suspected', role: 'suspect' },
  // The projector knows only what is believed. The laptop may well be running, so it gets no cross.
  dead: { label: 'declared dead', role: 'dead' },
  source: { label: '', role: 'hot' },
  knows: { label: 'has heard', role: 'hot' },
  told: { label: 'told someone new', role: 'hot' },
  redundant: { label: 'told nobody new', role: 'redundant' },
  sushi: { label: 'sushi', role: 1 },
  pizza: { label: 'pizza', role: 0 },
  unreached: { label: 'not reached', role: 'empty' },
  closed: { label: 'closed', role: 'down' },
  suspects: { label: 'suspects the laptop', role: 'suspect' },
  declares: { label: 'has declared it dead', role: 'aware' },
  reopened: { label: '', role: 'convinced' },
  convinced: { label: 'sees it alive again', role: 'convinced' },
  silent: { label: 'no report (?)', role: 'paused' },
} as const satisfies Record<string, { label: string; role: Role }>;

export type MemberState = keyof typeof MEMBER_STATES;

export interface Mark {
  readonly id: NodeId;
  readonly state: MemberState;
}

export interface Arrow {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly kind: 'rumor' | 'sync' | 'lost' | 'ping-req' | 'suspicion' | 'refutation';
  /** An earlier frame added it. */
  readonly isOld?: boolean;
}

export interface Picture {
  /** From left to right. Without `arrows`, these are the two halves of the class. */
  readonly columns: readonly (readonly Mark[])[];
  readonly arrows?: readonly Arrow[];
  /** What to write below each column. */
  readonly counts?: readonly string[];
  /** A partition separates the two halves. */
  readonly isSplit?: boolean;
}

/** What one press shows of a replay. */
export interface Frame extends Picture {
  readonly say: string;
}

/** Shown for a member whose name has not arrived yet, or was hidden by the instructor. */
export const ANONYMOUS = 'anonymous';

export interface Dot {
  readonly id: NodeId;
  readonly name: string;
  /** The member's status according to the projector node. */
  readonly belief: Belief | 'alive';
  /** The steps that the learner has finished without catching up. */
  readonly solved?: readonly number[];
  readonly help?: boolean | undefined;
}
