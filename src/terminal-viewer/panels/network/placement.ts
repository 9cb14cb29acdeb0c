/** Marks zones and seed nodes in the labels of the network. */
import type { NodeId } from '../../../gossip/types.ts';
import type { Placement } from '../../../recording/views/placement.ts';
import type { Key } from '../../../view/glyphs.ts';

const SEED_MARK = '*';

/** A node's label, such as `B4*`, in ever shorter forms. */
export function labelsOf({ zones, seeds }: Placement, node: NodeId): string[] {
  const zone = zones[node] ?? '';
  const seed = seeds.includes(node) ? SEED_MARK : '';
  return [`${zone}${node}${seed}`, `${zone}${seed}`].filter((text) => text !== '');
}

export function placementLegend({ zones, seeds }: Placement): Key[] {
  const keys: Key[] = [];
  if (seeds.length > 0) keys.push({ text: SEED_MARK, meaning: 'seed', style: 'bold' });
  if (zones.length > 0) keys.push({ text: `A-${zones.toSorted().at(-1)}`, meaning: 'zones', style: 'plain' });
  return keys;
}
