/** What has become of the playground's writes. It is read from the nodes, so it also holds for wrong code. */
import type { Update } from '../../../src/gossip/types.ts';
import { isSameWrite } from './cluster.ts';
import { holdersOf } from './spread.ts';
import { shownValues, workingNodes, type Defeat, type PlaygroundState } from './state.ts';

/** The contenders that a working node holds. */
export function survivorsOf({ spread, nodes, down }: PlaygroundState): Update[] {
  return spread?.contenders.filter((each) => holdersOf(each, nodes, down).length > 0) ?? [];
}

/** The value of the latest write, if only crashed nodes have it. */
export function diedWithHolders(state: PlaygroundState): string | undefined {
  const { lastWrite, writes, spread, nodes, down } = state;
  if (lastWrite === undefined || isShown(state, lastWrite.value)) return undefined;
  const pending = writes.find(({ node }) => node === lastWrite.node);
  if (pending !== undefined) return pending.isSent === true ? undefined : pending.value;
  const write = spread?.contenders.at(-1);
  if (write === undefined || spread!.switches.some(([from]) => isSameWrite(from, write))) return undefined;
  const isGone = holdersOf(write, nodes, down).length === 0 && holdersOf(write, nodes, []).length > 0;
  return isGone ? write.value : undefined;
}

/** A write that lost a conflict in the current spread, once a single one is left. */
export function defeatIn(state: PlaygroundState): Defeat | undefined {
  const [winner, rival] = survivorsOf(state);
  if (winner === undefined || rival !== undefined) return undefined;
  const { switches, contenders } = state.spread!;
  const hasSwitched = (from: Update, to: Update): boolean =>
    switches.some(([a, b]) => isSameWrite(a, from) && isSameWrite(b, to));
  const loser = contenders.findLast((each) => hasSwitched(each, winner) && !isShown(state, each.value));
  return loser && { winner, loser, wasByChance: hasSwitched(winner, loser) };
}

/** Values are reused, so a write is called lost only while no working node shows its value. */
function isShown(state: PlaygroundState, value: string): boolean {
  const shown = shownValues(state);
  return workingNodes(state).some((node) => shown[node] === value);
}
