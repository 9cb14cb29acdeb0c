/** Literal states of the playground. */
import type { NodeState, RoundInput } from '../../playground/cluster.ts';
import type { Spread } from '../../playground/spread.ts';
import { INITIAL_STATE, type PlaygroundState } from '../../playground/state.ts';
import type { Belief, Update } from '../../../../src/gossip/types.ts';

export const FEATURES = ['merge', 'decay', 'probes', 'suspicion', 'sync'] as const;

export const INPUT: RoundInput = {
  number: 1,
  seed: 1,
  fanout: 3,
  loss: 0,
  hasRepair: false,
  down: [],
  cut: undefined,
  writes: [],
};

export const write = (value: string, version: number, writer: number): Update => ({
  key: 'rumor',
  value,
  version,
  writer,
});

/** 64 quiet nodes. */
export function nodesWith(
  updateOf: (node: number) => Update | undefined,
  beliefOf: (node: number, member: number) => Belief | undefined = () => undefined,
): NodeState[] {
  const ids = Array.from({ length: 64 }, (_, id) => id);
  return ids.map((id) => ({ update: updateOf(id), isHot: false, beliefs: ids.map((member) => beliefOf(id, member)) }));
}

export function spreadWith(changes: Partial<Spread>): Spread {
  const settings = { fanout: 2, loss: 0, hasRepair: false, wasCut: false, crashed: 0, writes: 1 };
  const figures = { rounds: 6, messages: 700, missed: 0, repaired: 0, age: 9 };
  const story = { contenders: [], ownWrites: [], switches: [], repairedNodes: [], ignored: undefined };
  return { ...settings, ...figures, ...story, isOver: true, isScripted: false, ...changes };
}

export function stateWith(changes: Partial<PlaygroundState>): PlaygroundState {
  return { ...INITIAL_STATE, code: { features: FEATURES }, isTouched: true, topic: 'spread', ...changes };
}
