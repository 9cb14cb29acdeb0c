/** The IPC messages between `room` and the child process that runs the learner's node. */
import type { NodeId, StoringNode } from '../../../src/gossip/types.ts';
import { isProjectorDead, type Badge } from './badge.ts';
import type { CodeFault } from './blame-step.ts';
import type { News } from './notice.ts';
import type { RelayAddress } from './transports.ts';
import { MEMBER_KEY } from '../../../src/host/node/membership.ts';

export interface MemberConfig {
  readonly id: NodeId;
  /** The path of the step 08 file. */
  readonly code: string;
  readonly host: string;
  readonly projector: RelayAddress;
  readonly secret: string;
  readonly badge: Badge;
  readonly hasOwnPush?: boolean | undefined;
}

export type MemberCommand =
  | { readonly config: MemberConfig }
  | { readonly updateBadge: Partial<Badge> }
  | { readonly leave: true };

export interface PeerCounts {
  readonly others: number;
  readonly suspect: number;
  readonly dead: number;
  /** The instructor's node has been declared dead. */
  readonly isWallGone: boolean;
}

export function countPeers(node: StoringNode): PeerCounts {
  const beliefs = [...(node.beliefs?.values() ?? [])];
  const count = (wanted: string): number => beliefs.filter((belief) => belief === wanted).length;
  const others = node.readAll().filter(({ key }) => MEMBER_KEY.test(key)).length - 1;
  return { others, suspect: count('suspect'), dead: count('dead'), isWallGone: isProjectorDead(node) };
}

export type MemberReport =
  | { readonly type: 'news'; readonly news: News }
  | ({ readonly type: 'beliefs' } & PeerCounts)
  | ({ readonly type: 'fault' } & CodeFault);
