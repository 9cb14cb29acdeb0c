/** Puts zones and marks into the labels of the network. */
import type { NodeId } from '../../../gossip/types.ts';
import type { Placement } from '../../../recording/views/placement.ts';
import type { Key } from '../../../view/glyphs.ts';

export function isMarked({ marks }: Placement, node: NodeId): boolean {
  return marks.some(({ nodes }) => nodes.includes(node));
}

/** A node's label, such as `B4*`, and then that label without its number. */
export function labelsOf({ zones, marks }: Placement, node: NodeId): string[] {
  const zone = zones[node] ?? '';
  const symbols = marks.flatMap(({ nodes, symbol }) => (nodes.includes(node) ? symbol : [])).join('');
  return [`${zone}${node}${symbols}`, `${zone}${symbols}`].filter((text) => text !== '');
}

export function placementLegend({ zones, marks }: Placement): Key[] {
  const keys = marks.map(({ symbol, word }): Key => ({ text: symbol, meaning: word, style: 'bold' }));
  if (zones.length > 0) keys.push({ text: `A-${zones.toSorted().at(-1)}`, meaning: 'zones', style: 'plain' });
  return keys;
}
