/** Summarizes what the playground's nodes believe of each other. A mark always belongs to the node that believes. */
import type { Belief, NodeId } from '../../../src/gossip/types.ts';
import { sides } from '../run/place.ts';
import { PLACES } from './cluster.ts';
import { workingNodes, type PlaygroundState } from './state.ts';
import { median } from '../../../src/platform/median.ts';

export interface Side {
  /** Where it is in the picture. */
  readonly name: 'left' | 'right' | 'top' | 'bottom';
  /** Its working nodes. */
  readonly size: number;
  /** How many working nodes of the other side its median node considers dead. */
  readonly givenUp: number;
}

/** The members about which a node holds this belief. */
export function believedBy({ nodes }: PlaygroundState, node: NodeId, wanted: Belief): NodeId[] {
  return nodes[node]!.beliefs.flatMap((belief, member) => (belief === wanted ? [member] : []));
}

/** The working nodes that hold this belief about a member. */
export function believersOf(state: PlaygroundState, member: NodeId, wanted: Belief): NodeId[] {
  return workingNodes(state).filter((node) => state.nodes[node]!.beliefs[member] === wanted);
}

/** The working nodes that consider a working node dead. */
export function mistakenNodes(state: PlaygroundState): NodeId[] {
  const working = workingNodes(state);
  return working.filter((node) => working.some((member) => state.nodes[node]!.beliefs[member] === 'dead'));
}

/** The members whose reputation the picture is about: the latest to crash, or else all working ones. */
export function subjectsOf(state: PlaygroundState): readonly NodeId[] {
  if (state.topic === 'crash') return state.down.slice(-1);
  const isAboutNews = state.topic === 'spread' || state.topic === 'tool';
  return isAboutNews && state.lastCut === undefined ? [] : workingNodes(state);
}

/** By node, the gravest thing that it believes of a subject. */
export function marksOf(state: PlaygroundState): (Belief | undefined)[] {
  const subjects = subjectsOf(state);
  return state.nodes.map(({ beliefs }, node) => {
    if (state.down.includes(node)) return undefined;
    return (['dead', 'suspect'] as const).find((wanted) => subjects.some((member) => beliefs[member] === wanted));
  });
}

/** The sides of the latest cut, with the left or the top one first. Undefined if one has no working node. */
export function sidesOf(state: PlaygroundState): [Side, Side] | undefined {
  if (state.lastCut === undefined) return undefined;
  const [from, to] = state.lastCut;
  const isUpright = Math.abs(to.y - from.y) >= Math.abs(to.x - from.x);
  const position = (group: readonly NodeId[]): number =>
    group.reduce((sum, node) => sum + PLACES[node]![isUpright ? 'x' : 'y'], 0) / group.length;
  const [first = [], second = []] = sides(PLACES, from, to)!
    .sort((a, b) => position(a) - position(b))
    .map((group) => group.filter((node) => !state.down.includes(node)));
  if (first.length === 0 || second.length === 0) return undefined;
  const describe = (name: Side['name'], own: readonly NodeId[], others: readonly NodeId[]): Side => {
    const counts = own.map((node) => others.filter((other) => state.nodes[node]!.beliefs[other] === 'dead').length);
    return { name, size: own.length, givenUp: median(counts) };
  };
  return [describe(isUpright ? 'left' : 'top', first, second), describe(isUpright ? 'right' : 'bottom', second, first)];
}

/** Whether each side considers at least this share of the other dead. */
export function isEstranged(state: PlaygroundState, share: number): boolean {
  const both = sidesOf(state);
  if (both === undefined) return false;
  const [first, second] = both;
  return first.givenUp >= share * second.size && second.givenUp >= share * first.size;
}
