import type { NodeId } from '../gossip/types.ts';
import { isDown } from '../recording/reading.ts';
import type { Recording } from '../recording/recording.ts';

/** In which order nodes stand side by side: as they heard, or by their number. */
export const ORDERS = ['heard', 'number'] as const;
export type Order = (typeof ORDERS)[number];

export const ORDER_WORDS: Record<Order, string> = {
  heard: 'in the order reached',
  number: 'one column per node',
};

/** Beliefs spread in an order only when they are the news of a crash. Others come and go. */
export function orderFor({ view, frames }: Recording, wanted: Order, subject: NodeId | undefined): Order {
  if (view !== 'beliefs') return wanted;
  return subject !== undefined && frames.some((frame) => isDown(frame, subject)) ? wanted : 'number';
}

/** All nodes in that order: about the watched key, or about `subject`. Those that never hear come last. */
export function inOrder(film: Recording, order: Order, subject: NodeId | -1 = -1): NodeId[] {
  const { nodes } = film.scenario;
  const numbers = Array.from({ length: nodes }, (_, node) => node);
  if (order === 'number') return numbers;
  const first = firstHeard(film, subject);
  return [...first.keys(), ...numbers.filter((node) => !first.has(node))];
}

/** The round in which each node first heard something, in time order. */
export function firstHeard({ changes }: Recording, subject: NodeId | -1): Map<NodeId, number> {
  const { rounds, nodes, about } = changes;
  const first = new Map<NodeId, number>();
  for (let i = 0; i < nodes.length; i++) {
    if (about[i] === subject && !first.has(nodes[i]!)) first.set(nodes[i]!, rounds[i]!);
  }
  return first;
}

/** A stop on the way that a piece of news took. */
export interface Stop {
  readonly node: NodeId;
  readonly round: number;
}

/**
 * How `node` came to what it holds at the end of `round`, from the first who had it on; empty where it holds
 * nothing.
 */
export function wayTo({ changes }: Recording, node: NodeId, round: number, subject: NodeId | -1 = -1): Stop[] {
  const { rounds, nodes, froms, about } = changes;
  const way: Stop[] = [];
  let wanted: number = node;
  for (let i = nodes.length - 1; i >= 0 && wanted !== -1; i--) {
    if (nodes[i] !== wanted || about[i] !== subject || rounds[i]! > round) continue;
    way.unshift({ node: wanted, round: rounds[i]! });
    wanted = froms[i]!;
  }
  return way;
}

const MOST_STOPS = 6;

/** `in round 6, via 0 > 17 > 5`; of a long way the beginning and the end. */
export function wayWords(way: readonly Stop[]): string {
  const nodes = way.map(({ node }) => String(node));
  const shown = nodes.length <= MOST_STOPS ? nodes : [nodes[0]!, '...', ...nodes.slice(1 - MOST_STOPS)];
  return `in round ${way.at(-1)!.round}, via ${shown.join(' > ')}`;
}
