import type { NodeId } from '../../../gossip/types.ts';
import type { Act } from './act.ts';
import { FAULT_ENDS, faultNow } from './fault-now.ts';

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
