/** Marks zones and seed nodes inside the ring. */
import type { NodeId } from '../gossip/types.ts';
import { RING, type Point } from '../playback/place.ts';
import type { Placement } from '../recording/views/placement.ts';
import { GROUND, INK } from './palette.ts';
import { toScreen, type Viewport } from './viewport.ts';

const MIN_FONT_SIZE = 12;

export function paintPlacement(
  ctx: CanvasRenderingContext2D,
  view: Viewport,
  places: readonly Point[],
  { zones, seeds }: Placement,
): void {
  if (places.length > RING) return;
  const size = Math.max(MIN_FONT_SIZE, 0.8 * view.radius);
  const inner = 1 - (view.radius + 6) / view.scale;
  const angleOf = (node: number): number => (node / places.length) * 2 * Math.PI - Math.PI / 2;

  /** Ends the text at `distance` from the center, on the ray of `node`. */
  function label(text: string, node: number, distance: number): void {
    const [cos, sin] = [Math.cos(angleOf(node)), Math.sin(angleOf(node))];
    const { x, y } = toScreen(view, { x: distance * cos, y: distance * sin });
    const at = [x - (cos * ctx.measureText(text).width) / 2, y - (sin * size) / 2] as const;
    ctx.strokeText(text, ...at);
    ctx.fillText(text, ...at);
  }

  const zoneRuns = runsOf(zones, (a, b) => zones[a] === zones[b]);
  ctx.save();
  ctx.strokeStyle = ctx.fillStyle = INK;
  ctx.lineWidth = 1.5;
  for (const [first, last] of zoneRuns) {
    ctx.beginPath();
    ctx.arc(view.centerX, view.centerY, inner * view.scale, angleOf(first - 0.35), angleOf(last + 0.35));
    ctx.stroke();
  }
  ctx.strokeStyle = GROUND;
  ctx.lineWidth = 5;
  ctx.lineJoin = 'round';
  ctx.textAlign = 'center';
  ctx.textBaseline = 'middle';
  ctx.font = `${size}px system-ui, sans-serif`;
  for (const [first, last] of zoneRuns) {
    label(`zone ${zones[first]}`, (first + last) / 2, inner - (2 * size) / view.scale);
  }
  ctx.font = `bold ${size}px system-ui, sans-serif`;
  // In a crowded ring, neighboring seeds share one label.
  const isCrowded = (2 * Math.PI * inner * view.scale) / places.length < ctx.measureText('seed').width;
  const areJoined = (a: NodeId, b: NodeId): boolean => isCrowded && seeds.includes(a) && seeds.includes(b);
  for (const [first, last] of runsOf(places, areJoined)) {
    const text = first === last ? 'seed' : `${last - first + 1} seeds`;
    if (seeds.includes(first)) label(text, (first + last) / 2, inner - 3 / view.scale);
  }
  ctx.restore();
}

/** The first and the last node of each stretch of neighbors that belong together. */
function runsOf(nodes: readonly unknown[], areJoined: (a: NodeId, b: NodeId) => boolean): [NodeId, NodeId][] {
  const runs: [NodeId, NodeId][] = [];
  for (const node of nodes.keys()) {
    if (node > 0 && areJoined(node - 1, node)) runs.at(-1)![1] = node;
    else runs.push([node, node]);
  }
  return runs;
}
