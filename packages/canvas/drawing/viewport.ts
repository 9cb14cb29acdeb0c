import { RING, type Point } from '../run/place.ts';

/** Up to this many nodes there is room for numbers, if a node is as large as a number. */
export const NUMBERED = 24;
export const LEAST_NUMBERED = 19;
/** So much of a ring belongs to a node, in halves of it. */
const APART = 2.5;

/** In pixels, unless a style sheet asks for more. */
export const LABEL_SIZE = 12;

export interface Viewport {
  readonly centerX: number;
  readonly centerY: number;
  readonly scale: number;
  /** Half the size of a node, in pixels. */
  readonly radius: number;
  /** The smallest font size for a label, in pixels. */
  readonly labelSize: number;
}

export function viewOf(width: number, height: number, nodes: number, labelSize = LABEL_SIZE): Viewport {
  const room = Math.min(width, height) / 2;
  const most = nodes <= NUMBERED ? 21 : 14;
  const fits = nodes <= RING ? (2 * Math.PI * (room - choiceRadius(most))) / nodes / APART : (room * 1.5) / (Math.sqrt(nodes) * 2.6);
  const radius = Math.max(1.6, Math.min(most, fits));
  return { centerX: width / 2, centerY: height / 2, scale: room - choiceRadius(radius) - 2, radius, labelSize };
}

/** The ring around the chosen node, the outermost thing that is drawn. */
export function choiceRadius(radius: number): number {
  return radius * 1.25 + 4;
}

export function toScreen(view: Viewport, { x, y }: Point): Point {
  return { x: view.centerX + x * view.scale, y: view.centerY + y * view.scale };
}

export function fromScreen(view: Viewport, { x, y }: Point): Point {
  return { x: (x - view.centerX) / view.scale, y: (y - view.centerY) / view.scale };
}
