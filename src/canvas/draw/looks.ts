import { markerOf, type Shape as NodeShape } from '../../recording/views/roles.ts';
import type { Category } from '../../recording/views/view.ts';
import { COLORS } from './palette.ts';

export type Shape = NodeShape | 'dot';

/** One way a node can look: a shape, a color that repeats it, and the word for it. */
export interface Look {
  readonly word: string;
  readonly shape: Shape;
  readonly color: string;
}

/** How nodes look in one picture. */
export interface Looks {
  /** What the legend lists, in its order. */
  readonly all: readonly Look[];
  /** Those that are listed only while some node looks like that. */
  readonly rare: readonly Look[];
}

/** On a canvas, bright empty nodes would outshine the news. They are bright only as the residue of a dying rumor. */
export function lookOf({ label, role }: Category, isResidue = false): Look {
  const { shape, hue } = markerOf(role);
  return { word: label, shape, color: COLORS[role === 'empty' && !isResidue ? 'gray' : hue] };
}
