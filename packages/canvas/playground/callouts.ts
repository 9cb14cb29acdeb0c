/** The labels in the playground's picture. Each says something about the nodes that it points at. */
import type { NodeId } from '../../../src/gossip/types.ts';
import { capitalized } from '../../../src/platform/text/sentence.ts';
import { counted } from '../../../src/recording/story/moment.ts';
import { believersOf } from './beliefs.ts';
import { NODE_IDS } from './cluster.ts';
import { diedWithHolders, survivorsOf } from './outcome.ts';
import { holdersOf, missedBy } from './spread.ts';
import { workingNodes, type PlaygroundState } from './state.ts';

export interface Callout {
  /** Each gets a ring, and the label points at the first. */
  readonly nodes: readonly NodeId[];
  readonly title: string;
  readonly detail: string;
  /** The value whose color it has. */
  readonly value?: string;
}

/** More would hide the nodes. */
const MAX_CALLOUTS = 3;
/** Beyond this many, missed nodes stand out without rings. */
const MAX_RINGS = 6;

export function calloutsOf(state: PlaygroundState): Callout[] {
  if (state.viewer !== undefined || state.failure !== undefined) return [];
  if (state.topic === 'crash' && diedWithHolders(state) === undefined) return aboutCrash(state);
  // The picture is then about what the sides believe.
  if (state.topic === 'cut' || state.topic === 'loss') return [];
  return [...aboutWriters(state), ...aboutMissed(state)].slice(-MAX_CALLOUTS);
}

function aboutWriters(state: PlaygroundState): Callout[] {
  const { spread, defeat, writes, nodes, down } = state;
  const working = workingNodes(state).length;
  const callout = (node: NodeId, value: string, detail: string): Callout => ({
    nodes: [node],
    title: `Node ${node} started “${value}”`,
    detail: capitalized(detail),
    value,
  });
  if (defeat !== undefined) {
    const { winner, loser } = defeat;
    const reach = describeReach(holdersOf(winner, nodes, down).length, working);
    return [callout(winner.writer, winner.value, `It won: ${reach}`), callout(loser.writer, loser.value, 'It is lost')];
  }
  // A finished rumor makes way for a new one.
  const contenders = spread === undefined || (spread.isOver && writes.length > 0) ? [] : spread.contenders;
  const spreading = contenders.flatMap((write) => {
    const holders = holdersOf(write, nodes, down).length;
    if (holders === 0 && write.value !== diedWithHolders(state)) return [];
    return callout(write.writer, write.value, holders === 0 ? 'It is lost' : describeReach(holders, working));
  });
  const starting = writes.map(({ node, value }) =>
    callout(node, value, down.includes(node) ? 'It crashed with the news' : describeReach(1, working)),
  );
  return [...spreading.filter(({ nodes: [writer] }) => writes.every(({ node }) => node !== writer)), ...starting];
}

function describeReach(holders: number, working: number): string {
  if (holders === working) return `${working === NODE_IDS.length ? 'all' : 'all working'} nodes have it`;
  return `${holders} of ${working} nodes ${holders === 1 ? 'has' : 'have'} it`;
}

function aboutMissed(state: PlaygroundState): Callout[] {
  const { spread, writes, nodes, down } = state;
  // With two rumors left, each has its own count.
  if (spread?.isOver !== true || writes.length > 0 || survivorsOf(state).length > 1) return [];
  const missed = missedBy(spread.contenders, nodes, down);
  if (missed.length === 0 || missed.length === NODE_IDS.length - down.length) return [];
  const title = `${counted(missed.length, 'node')} never heard it`;
  return [{ nodes: missed.length > MAX_RINGS ? missed.slice(0, 1) : missed, title, detail: 'The gossip has stopped' }];
}

function aboutCrash(state: PlaygroundState): Callout[] {
  const node = state.down.at(-1);
  if (node === undefined) return [];
  const aware = believersOf(state, node, 'dead').length;
  const detail = `${aware} of ${workingNodes(state).length} nodes ${aware === 1 ? 'knows' : 'know'} that`;
  return [{ nodes: [node], title: `Node ${node} crashed`, detail }];
}
