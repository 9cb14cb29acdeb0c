import type { Act } from './act.ts';
import { FAULT_ENDS, faultNow } from './fault-now.ts';

export const cut: Act = {
  question: 'The network is cut in two for 30 seconds. How many of the other half are believed dead during the cut?',
  answers: ['nobody', 'some', 'all'],
  fault: (ids) => ({ cut: ids[Math.ceil(ids.length / 2)] ?? 0 }),
  begin({ beyond }) {
    let dead = 0;
    return ({ at, dots }) => {
      const isOver = at >= FAULT_ENDS;
      if (!isOver) dead = dots.filter(({ id, belief }) => belief === 'dead' && beyond.includes(id)).length;
      const now = faultNow(at, [
        'The network is about to be cut in two.',
        'Cut in two, and nobody has died. Whom does the wall believe dead?',
        'Together again. Who is still believed dead?',
      ]);
      return { ...now, right: isOver ? (dead === 0 ? 0 : dead < beyond.length ? 1 : 2) : undefined };
    };
  },
};
