/** Draws the playground's labels: beside the cluster if there is room, and otherwise on it. */
import { GROUND, INK } from '../../drawing/palette.ts';
import { choiceRadius, toScreen, type Viewport } from '../../drawing/viewport.ts';
import type { Point } from '../../run/place.ts';
import type { Callout } from '../callouts.ts';
import { PLACES } from '../cluster.ts';

export interface Box extends Point {
  readonly width: number;
  readonly height: number;
}

/** Both are in units of the font size. */
const PADDING = 0.4;
const LINE_HEIGHT = 1.25;

/** `covered` has the parts of the picture that other text lies on. */
export function paintCallouts(
  context: CanvasRenderingContext2D,
  view: Viewport,
  callouts: readonly (Callout & { readonly color: string })[],
  covered: readonly Box[],
): void {
  const size = view.labelSize;
  const fonts = { title: `bold ${size}px system-ui, sans-serif`, detail: `${size}px system-ui, sans-serif` };
  const ring = choiceRadius(view.radius);
  const anchors = callouts.map(({ nodes }) => toScreen(view, PLACES[nodes[0]!]!));
  // A label hides neither another label nor a node that one points at.
  const taken: Box[] = anchors.map(({ x, y }) => ({ x: x - ring, y: y - ring, width: 2 * ring, height: 2 * ring }));
  const widthOf = (text: string, font: string): number => Object.assign(context, { font }).measureText(text).width;
  taken.push(...covered);
  context.save();
  context.textAlign = 'left';
  context.textBaseline = 'middle';
  for (const [index, { nodes, title, detail, color }] of callouts.entries()) {
    const anchor = anchors[index]!;
    const width = Math.max(widthOf(title, fonts.title), widthOf(detail, fonts.detail)) + 2 * PADDING * size;
    const candidates = placesFor(view, anchor, width, 2 * (LINE_HEIGHT + PADDING / 2) * size);
    const box = candidates.find((each) => !taken.some((other) => overlap(each, other))) ?? candidates[0]!;
    taken.push(box);
    context.strokeStyle = color;
    context.lineWidth = 2;
    context.beginPath();
    for (const { x, y } of nodes.map((node) => toScreen(view, PLACES[node]!))) {
      context.moveTo(x + ring, y);
      context.arc(x, y, ring, 0, 2 * Math.PI);
    }
    context.stroke();
    paintLeader(context, anchor, ring, box);
    context.beginPath();
    context.roundRect(box.x, box.y, box.width, box.height, PADDING * size);
    context.fillStyle = GROUND;
    context.fill();
    context.stroke();
    const [left, middle] = [box.x + PADDING * size, box.y + box.height / 2];
    Object.assign(context, { font: fonts.title, fillStyle: color });
    context.fillText(title, left, middle - (LINE_HEIGHT * size) / 2);
    Object.assign(context, { font: fonts.detail, fillStyle: INK });
    context.fillText(detail, left, middle + (LINE_HEIGHT * size) / 2);
  }
  context.restore();
}

/** The best place comes first. All of them lie within the picture. */
function placesFor({ centerX, centerY, scale, radius }: Viewport, anchor: Point, width: number, height: number): Box[] {
  const gap = choiceRadius(radius) + 6;
  const beside = anchor.x < centerX ? centerX - scale - gap - width : centerX + scale + gap;
  const hasMargin = centerX - scale - gap > 0.8 * width;
  const outside = hasMargin
    ? [-0.5, 0.7, -1.7, -2.9, 1.9].map((rows) => ({ x: beside, y: anchor.y + rows * height }))
    : [];
  const vertical = [anchor.y - gap - height, anchor.y + gap];
  const adjacent = (anchor.y < centerY ? vertical : vertical.toReversed()).flatMap((y) =>
    (anchor.x < centerX ? [-1, -0.5, 0] : [0, -0.5, -1]).map((share) => ({ x: anchor.x + share * width, y })),
  );
  // A small cluster would disappear below its labels, so they go to the corners.
  const sides = anchor.x < centerX ? [0, Infinity] : [Infinity, 0];
  const corners = width > scale ? [Infinity, 0].flatMap((y) => sides.map((x) => ({ x, y }))) : [];
  // The buttons are at the very top.
  const top = 0.9 * height;
  return [...outside, ...corners, ...adjacent].map(({ x, y }) => ({
    x: clamp(x, 1, 2 * centerX - width - 1),
    y: clamp(y, top, 2 * centerY - height - 1),
    width,
    height,
  }));
}

/** From the node's ring to the nearest point of its label. It is dotted, so that it does not look like a message. */
function paintLeader(context: CanvasRenderingContext2D, from: Point, ring: number, box: Box): void {
  const to = { x: clamp(from.x, box.x, box.x + box.width), y: clamp(from.y, box.y, box.y + box.height) };
  const share = ring / Math.max(ring, Math.hypot(to.x - from.x, to.y - from.y));
  context.beginPath();
  context.moveTo(from.x + share * (to.x - from.x), from.y + share * (to.y - from.y));
  context.lineTo(to.x, to.y);
  context.setLineDash([2, 4]);
  context.stroke();
  context.setLineDash([]);
}

function overlap(a: Box, b: Box): boolean {
  return a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;
}

function clamp(value: number, least: number, most: number): number {
  return Math.max(least, Math.min(most, value));
}
