import type { Act } from './act.ts';
import { FAULT_ENDS, faultNow } from './fault-now.ts';

export const cut: Act = {
  question: 'The network is partitioned for 30 seconds. How many nodes on the other side get declared dead?',
  answers: ['none', 'some', 'all'],
  fault: (ids) => ({ cut: ids[Math.ceil(ids.length / 2)] ?? 0 }),
  begin({ beyond }) {
    let dead = 0;
    return ({ at, dots }) => {
      const isOver = at >= FAULT_ENDS;
      if (!isOver) dead = dots.filter(({ id, belief }) => belief === 'dead' && beyond.includes(id)).length;
      const now = faultNow(at, [
        'The network is about to be partitioned.',
        'The network is partitioned, but no node has crashed. Which nodes get declared dead?',
        'The partition has healed. Which nodes are still considered dead?',
      ]);
      return { ...now, right: isOver ? (dead === 0 ? 0 : dead < beyond.length ? 1 : 2) : undefined };
    };
  },
};
