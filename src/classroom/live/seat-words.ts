import type { NodeId, StoringNode } from '../../gossip/types.ts';
import { isWallGone, type Badge } from './badge.ts';
import type { Fault } from './blame.ts';
import type { Notice } from './notice.ts';
import type { RelayPlace } from './transports.ts';

/** What the process with somebody's code is told when it begins. */
export interface Birth {
  readonly id: NodeId;
  /** The file of step 08. */
  readonly code: string;
  readonly host: string;
  readonly wall: RelayPlace;
  readonly secret: string;
  readonly badge: Badge;
}

export type Order = { readonly birth: Birth } | { readonly wear: Partial<Badge> } | { readonly leave: true };

/** What it believes, in numbers. */
export interface Beliefs {
  readonly others: number;
  readonly suspect: number;
  readonly dead: number;
  /** The instructor's node has been declared dead. */
  readonly isWallGone: boolean;
}

export function beliefsOf(node: StoringNode): Beliefs {
  const beliefs = [...(node.beliefs?.values() ?? [])];
  const count = (wanted: string): number => beliefs.filter((belief) => belief === wanted).length;
  const others = node.readAll().filter(({ key }) => key.startsWith('member/')).length - 1;
  return { others, suspect: count('suspect'), dead: count('dead'), isWallGone: isWallGone(node) };
}

export type Said =
  | { readonly type: 'notice'; readonly notice: Notice }
  | ({ readonly type: 'beliefs' } & Beliefs)
  | ({ readonly type: 'fault' } & Fault);
