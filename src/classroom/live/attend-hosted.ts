import { createHash } from 'node:crypto';
import { hostname } from 'node:os';
import type { Attending, AttendSetup } from './attend.ts';
import type { Badge } from './badge.ts';
import { pollSeat, SEAT_PATH } from './hosted-client.ts';
import { PAGES } from './invitation.ts';
import { ticketFor } from './session.ts';

/** Joins from a copy that lacks the solutions for a whole node. The instructor's machine runs the node instead. */
export function attendHosted({ name, code, secret, wall, onNotice, onBeliefs }: AttendSetup): Attending {
  const seat = createHash('sha256').update([hostname(), code, name].join('\0')).digest('hex').slice(0, 24);
  const url = `http://${wall.host}:${wall.port + PAGES}${SEAT_PATH}?${ticketFor(secret)}`;
  let badge: Badge = { name };
  const stop = pollSeat(
    url,
    () => ({ seat, badge }),
    (answer) => {
      if (typeof answer === 'string') return onBeliefs({ others: 0, suspect: 0, dead: 0, isWallGone: true });
      onBeliefs(answer);
      onNotice({ question: answer.question });
    },
  );
  return {
    // The next poll joins again by itself.
    rejoin() {},
    wear(changes) {
      badge = { ...badge, ...changes };
    },
    leave: async () => stop(),
  };
}
