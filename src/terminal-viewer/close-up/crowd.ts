/** Draws a whole cluster's messages of one round. */
import { describeCrowd, type Crowd } from '../../recording/walkthrough.ts';
import { line, type Line, type Size } from '../../platform/text/line.ts';
import { Sketch, traceCurve, type Point } from '../../terminal/sketch.ts';

/** In fewer rows, even a few lines would fill the ring. */
const MIN_RING_ROWS = 10;
const MAX_ROWS = 20;
const PENS = {
  others: { style: 'dim', rank: 1 },
  followed: { style: 'infective', rank: 2 },
  node: { style: 'bold', rank: 3 },
} as const;

export function drawCrowd(crowd: Crowd, size: Size, unicode: boolean): Line[] {
  const rows = Math.min(MAX_ROWS, size.rows - 1);
  if (rows < 0) return [];
  const sketch = new Sketch(size.columns, rows, unicode);
  const isRing = rows >= MIN_RING_ROWS;
  (isRing ? drawRing : drawTally)(sketch, crowd);
  return [...sketch.lines(), line(` ${describeCrowd(crowd)}${isRing ? '' : ', one dot for each'}`, 'fresh')];
}

function drawRing(sketch: Sketch, { peers, fanout }: Crowd): void {
  const radius = sketch.rows / 2 - 0.5;
  const places = peers.map((_, node): Point => {
    const angle = (2 * Math.PI * node) / peers.length;
    // A cell is about twice as high as it is wide. The ring is wider still, to keep its nodes apart.
    return { x: 3 * radius * (1 + Math.sin(angle)) + 2, y: radius * (1 - Math.cos(angle)) + 0.5 };
  });
  for (const [node, from] of places.entries()) {
    for (const peer of peers[node]!.slice(0, fanout)) {
      const points = traceCurve(from, from, places[peer]!);
      sketch.stroke(points, 0, points.length, node === 0 ? PENS.followed : PENS.others);
    }
    sketch.text(from, sketch.unicode ? '●' : 'o', PENS.node);
  }
}

/** The nodes in a row, with their messages as dots below them. */
function drawTally(sketch: Sketch, { peers, fanout }: Crowd): void {
  for (const [node, own] of peers.entries()) {
    const x = 1 + 2 * node;
    const dots = own.slice(0, fanout).map((_, i) => ({ x: x + (i % 4) / 2, y: 1 + Math.floor(i / 4) / 4 }));
    sketch.stroke(dots, 0, dots.length, PENS.followed);
    sketch.text({ x, y: 0 }, sketch.unicode ? '●' : 'o', PENS.node);
  }
}
