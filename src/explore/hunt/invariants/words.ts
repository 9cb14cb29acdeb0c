import type { NodeId } from '../../../gossip/types.ts';
import { beliefIn } from './last-writer-wins.ts';
import type { Given, Moment } from '../moment.ts';

/** `no node`, `node 1`, `nodes 1 and 2`. */
export function nodes(ids: readonly NodeId[]): string {
  if (ids.length === 0) return 'no node';
  return `${ids.length === 1 ? 'node' : 'nodes'} ${listOf(ids.map(String))}`;
}

export function listOf(words: readonly string[]): string {
  if (words.length < 2) return words[0] ?? 'nothing';
  return `${words.slice(0, -1).join(', ')} and ${words.at(-1)}`;
}

/** The others that a node does not believe dead. */
export function livingFor({ node, view }: Moment, { members }: Given): NodeId[] {
  return members.filter((member) => member !== node && beliefIn(view, member) !== 'dead');
}
