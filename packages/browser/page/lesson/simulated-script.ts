import type { Fault, LinkFault, Scenario, Write } from '../../../../src/sim/scenario.ts';
import { numberVersions } from '../../../../src/sim/scenario.ts';
import { readScript } from '../../../../src/cluster/script.ts';

/** The simulator models a paused process as a crash that keeps its state. */
const FAILURES = { kill: 'crash', leave: 'leave', stop: 'crash', go: 'recover', start: 'restart' } as const;

/** The simulator's equivalent of a `cluster --script`, for places that cannot start processes. */
export function simulatedScript(script: string, rounds: number, nodes: number): Pick<Scenario, 'writes' | 'faults'> {
  const ids = Array.from({ length: nodes }, (_, id) => id);
  const actions = readScript(script, rounds, nodes);
  const writes: Omit<Write, 'version'>[] = [];
  const faults: Fault[] = [];
  for (const [index, action] of actions.entries()) {
    const at = action.round;
    const endedBy = (...kinds: string[]): Pick<LinkFault, 'until'> => {
      const end = actions.slice(index + 1).find((later) => kinds.includes(later.do));
      return end === undefined ? {} : { until: end.round };
    };
    if (action.do === 'write') {
      writes.push({ round: at, node: action.id, key: 'rumor', value: action.value });
    } else if (action.do === 'cut') {
      const from = ids.slice(action.first, action.last + 1);
      const to = ids.filter((id) => !from.includes(id));
      faults.push({ type: 'link', from, to, loss: 1, at, ...endedBy('heal', 'cut') });
    } else if (action.do === 'loss') {
      if (action.share === 0) continue;
      faults.push({ type: 'link', from: 'all', to: 'all', loss: action.share, at, ...endedBy('loss') });
    } else if (action.do !== 'heal') {
      faults.push({ type: FAILURES[action.do], node: action.id, at });
    }
  }
  return { writes: numberVersions(writes), faults };
}
