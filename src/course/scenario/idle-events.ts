/** Finds the faults and writes that a run would skip, because their node is not in a state to receive them. */
import type { NodeId } from '../../gossip/types.ts';
import { newcomersOf, type Scenario } from '../../sim/scenario.ts';

type State = 'running' | 'crashed' | 'left' | 'absent';

const REASONS: Readonly<Record<State, string>> = {
  running: 'is running',
  crashed: 'has crashed',
  left: 'has left',
  absent: 'has not joined',
};

/** Each event's flag, the state that it needs if any, and the state that it leads to. */
const EVENTS = {
  crash: { flag: 'kill', needs: 'running', leadsTo: 'crashed' },
  recover: { flag: 'revive', needs: 'crashed', leadsTo: 'running' },
  restart: { flag: 'restart', needs: undefined, leadsTo: 'running' },
  join: { flag: 'join', needs: undefined, leadsTo: 'running' },
  leave: { flag: 'leave', needs: 'running', leadsTo: 'left' },
  forget: { flag: 'forget', needs: 'running', leadsTo: 'running' },
  write: { flag: 'write', needs: 'running', leadsTo: 'running' },
} as const;

/** One sentence for each flag that has such an event. `isTyped` says whether the command line has a flag. */
export function describeIdleEvents(scenario: Scenario, isTyped: (flag: string) => boolean): string[] {
  const { faults, writes } = scenario;
  const failures = faults.filter((fault) => fault.type !== 'link');
  const events = [...failures, ...writes.map(({ node, round }) => ({ type: 'write' as const, node, at: round }))];
  const inOrder = events.toSorted((a, b) => a.at - b.at);
  const states = new Map<NodeId, State>([...newcomersOf(scenario)].map((node) => [node, 'absent']));
  const sentences = new Map<string, string>();
  for (const { type, node, at } of inOrder) {
    const { flag, needs, leadsTo } = EVENTS[type];
    const state = states.get(node) ?? 'running';
    if (needs === undefined || needs === state) states.set(node, leadsTo);
    else if (isTyped(flag) && !sentences.has(flag)) {
      const advice = type === 'recover' && state === 'left' ? ' To bring it back, use --join.' : '';
      sentences.set(
        flag,
        `--${flag} has no effect on node ${node} in round ${at}, when it ${REASONS[state]}.${advice}`,
      );
    }
  }
  return [...sentences.values()];
}
