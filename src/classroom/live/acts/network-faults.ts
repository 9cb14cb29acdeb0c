import type { NodeId } from '../../../gossip/types.ts';
import { FAULT_DELAY_MS, FAULT_DURATION_MS } from '../notice.ts';
import type { Act, ActStatus } from './act.ts';

const FAULT_END_MS = FAULT_DELAY_MS + FAULT_DURATION_MS;

/** Picks the caption for before, during or after a network fault. `at` is in milliseconds. */
function faultStatus(at: number, [before, during, after]: readonly [string, string, string]): ActStatus {
  if (at >= FAULT_END_MS) return { say: after };
  const [say, until] = at < FAULT_DELAY_MS ? [before, FAULT_DELAY_MS] : [during, FAULT_END_MS];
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
      const isOver = at >= FAULT_END_MS;
      for (const { id, belief } of isOver ? [] : dots) if (belief === 'dead' && !wasDead.has(id)) dead.add(id);
      const status = faultStatus(at, [
        'The network is about to drop 30% of messages.',
        'Packet loss is 30%. Which nodes are suspected, and can they refute in time?',
        'Packet loss has ended. Which nodes are still suspected?',
      ]);
      return { ...status, right: isOver ? (dead.size === 0 ? 0 : dead.size * 2 < before.length ? 1 : 2) : undefined };
    };
  },
};

export const cut: Act = {
  question: 'The network is partitioned for 30 seconds. How many nodes on the other side get declared dead?',
  answers: ['none', 'some', 'all'],
  fault: (ids) => ({ cut: ids[Math.ceil(ids.length / 2)] ?? 0 }),
  begin({ farSide }) {
    let dead = 0;
    return ({ at, dots }) => {
      const isOver = at >= FAULT_END_MS;
      if (!isOver) dead = dots.filter(({ id, belief }) => belief === 'dead' && farSide.includes(id)).length;
      const status = faultStatus(at, [
        'The network is about to be partitioned.',
        'The network is partitioned, but no node has crashed. Which nodes get declared dead?',
        'The partition has healed. Which nodes are still considered dead?',
      ]);
      return { ...status, right: isOver ? (dead === 0 ? 0 : dead < farSide.length ? 1 : 2) : undefined };
    };
  },
};
