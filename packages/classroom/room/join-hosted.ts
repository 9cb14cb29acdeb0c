import { createHash } from 'node:crypto';
import { hostname } from 'node:os';
import type { RoomConnection, JoinOptions } from './join-room.ts';
import type { Badge } from './badge.ts';
import { pollSeat } from './hosted-client.ts';
import { originOf } from './invitation.ts';
import { ticketFor } from './join-client.ts';

/** Joins from a copy that lacks the solutions for a whole node. The instructor's machine runs the node instead. */
export function joinHosted({ name, code, secret, projector, onNews, onPeerCounts }: JoinOptions): RoomConnection {
  const seat = createHash('sha256').update([hostname(), code, name].join('\0')).digest('hex').slice(0, 24);
  let badge: Badge = { name };
  const stop = pollSeat(
    { origin: originOf(projector), ticket: ticketFor(secret) },
    () => ({ seat, badge }),
    (answer) => {
      if (typeof answer === 'string') return onPeerCounts({ others: 0, suspect: 0, dead: 0, isWallGone: true });
      onPeerCounts(answer);
      const { question, headline, lines } = answer;
      onNews({ question, headline, lines });
    },
  );
  return {
    // The next poll joins again by itself.
    rejoin() {},
    updateBadge(changes) {
      badge = { ...badge, ...changes };
    },
    leave: async () => stop(),
  };
}
