import type { NodeId } from '../../../../src/gossip/types.ts';
import { beliefIn } from './last-writer-wins.ts';
import type { NodeConfig, Snapshot } from '../node-snapshot.ts';
import { listText } from '../../../../src/platform/text/list.ts';

/** `no node`, `node 1`, `nodes 1 and 2`. */
export function formatNodes(ids: readonly NodeId[]): string {
  if (ids.length === 0) return 'no node';
  return `${ids.length === 1 ? 'node' : 'nodes'} ${formatList(ids.map(String))}`;
}

export function formatList(words: readonly string[]): string {
  return listText(words) || 'nothing';
}

/** The peers that the node does not consider dead. */
export function livePeers({ node, view }: Snapshot, { members }: NodeConfig): NodeId[] {
  return members.filter((member) => member !== node && beliefIn(view, member) !== 'dead');
}
