/** Labels zones and marked nodes on the inside of the ring. */
import type { NodeId } from '../../../src/gossip/types.ts';
import { RING, type Point } from '../run/place.ts';
import type { Placement } from '../../../src/recording/views/placement.ts';
import { GROUND, INK } from './palette.ts';
import { toScreen, type Viewport } from './viewport.ts';

/** How far a bracket reaches beyond its outer nodes, as a share of the distance between nodes. */
const OVERHANG = 0.35;

/** Neighbors with the same label. */
interface Stretch {
  readonly label: string;
  readonly first: NodeId;
  last: NodeId;
}

export function paintPlacement(
  ctx: CanvasRenderingContext2D,
  view: Viewport,
  places: readonly Point[],
  { zones, marks }: Placement,
): void {
  if (places.length > RING) return;
  const size = Math.max(view.labelSize, 0.8 * view.radius);
  const radius = view.scale - view.radius - 6;
  const angleOf = (node: number): number => (node / places.length) * 2 * Math.PI - Math.PI / 2;

  function paintBracket({ first, last }: Stretch): void {
    ctx.strokeStyle = INK;
    ctx.lineWidth = 1.5;
    ctx.beginPath();
    ctx.arc(view.centerX, view.centerY, radius, angleOf(first - OVERHANG), angleOf(last + OVERHANG));
    ctx.stroke();
  }

  /** The text ends `inset` pixels inside the brackets. */
  function paintLabel({ label, first, last }: Stretch, inset: number): void {
    const angle = angleOf((first + last) / 2);
    const [cos, sin] = [Math.cos(angle), Math.sin(angle)];
    const distance = (radius - inset) / view.scale;
    const { x, y } = toScreen(view, { x: distance * cos, y: distance * sin });
    const at = [x - (cos * ctx.measureText(label).width) / 2, y - (sin * size) / 2] as const;
    ctx.strokeStyle = GROUND;
    ctx.lineWidth = 5;
    ctx.strokeText(label, ...at);
    ctx.fillText(label, ...at);
  }

  const zoned = stretchesOf(zones.map((zone) => `zone ${zone}`));
  const wordsOf = (node: NodeId): string[] => marks.flatMap(({ word, nodes }) => (nodes.includes(node) ? word : []));
  const marked = stretchesOf(places.map((_, node) => wordsOf(node).join(', ')));
  ctx.save();
  ctx.fillStyle = INK;
  ctx.lineJoin = 'round';
  ctx.textAlign = 'center';
  ctx.textBaseline = 'middle';
  for (const stretch of zoned.length > 0 ? zoned : marked) paintBracket(stretch);
  ctx.font = `${size}px system-ui, sans-serif`;
  for (const stretch of zoned) paintLabel(stretch, 2 * size);
  ctx.font = `bold ${size}px system-ui, sans-serif`;
  for (const stretch of marked) {
    const count = stretch.last - stretch.first + 1;
    // Where the brackets are the zones', only a count can say how many nodes a mark covers.
    paintLabel(zoned.length > 0 && count > 1 ? { ...stretch, label: `${stretch.label} ×${count}` } : stretch, 4);
  }
  ctx.restore();
}

function stretchesOf(labels: readonly string[]): Stretch[] {
  const stretches: Stretch[] = [];
  for (const [node, label] of labels.entries()) {
    if (label === labels[node - 1]) stretches.at(-1)!.last = node;
    else stretches.push({ label, first: node, last: node });
  }
  return stretches.filter(({ label }) => label !== '');
}
