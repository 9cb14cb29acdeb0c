import type { NodeId } from '../../../gossip/types.ts';
import { FAULT_BEGINS, FAULT_LASTS } from '../notice.ts';
import type { Act, Now } from './act.ts';

const FAULT_ENDS = FAULT_BEGINS + FAULT_LASTS;

/** What is said before a fault of the network, during it and afterwards; `at` is in milliseconds. */
function faultNow(at: number, [before, during, after]: readonly [string, string, string]): Now {
  if (at >= FAULT_ENDS) return { say: after };
  const [say, until] = at < FAULT_BEGINS ? [before, FAULT_BEGINS] : [during, FAULT_ENDS];
  return { say, left: Math.ceil((until - at) / 1_000) };
}

export const loss: Act = {
  question: 'The network drops 30% of messages for 30 seconds. How many of you get declared dead?',
  answers: ['none', 'fewer than half', 'half or more'],
  fault: () => ({ loss: 0.3 }),
  begin({ dots: before }) {
    const dead = new Set<NodeId>();
    const wasDead = new Set(before.flatMap(({ id, belief }) => (belief === 'dead' ? [id] : [])));
    return ({ at, dots }) => {
      const isOver = at >= FAULT_ENDS;
      for (const { id, belief } of isOver ? [] : dots) if (belief === 'dead' && !wasDead.has(id)) dead.add(id);
      const now = faultNow(at, [
        'The network is about to drop 30% of messages.',
        'Packet loss is 30%. Which nodes are suspected, and can they refute in time?',
        'Packet loss has ended. Which nodes are still suspected?',
      ]);
      return { ...now, right: isOver ? (dead.size === 0 ? 0 : dead.size * 2 < before.length ? 1 : 2) : undefined };
    };
  },
};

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
