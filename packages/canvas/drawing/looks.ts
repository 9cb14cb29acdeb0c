import type { RoundScene } from '../../../src/recording/views/scene.ts';
import { markerOf, type Shape as NodeShape } from '../../../src/recording/views/roles.ts';
import type { Category } from '../../../src/recording/views/view.ts';
import { COLORS } from './palette.ts';

export type Shape = NodeShape | 'dot';

/** One way a node can look: a shape, a color that repeats it, and the word for it. */
export interface Look {
  readonly word: string;
  readonly role?: Category['role'];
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

/** Whether most of the nodes that heard the rumor have stopped spreading it. */
export function isDying({ context: { recording, frame } }: RoundScene): boolean {
  return recording.view === 'rumor' && frame.removed > frame.spreading;
}

/** On a canvas, bright empty nodes would outshine the news. They are bright only as the residue of a dying rumor. */
export function lookOf({ label, role }: Category, isResidue = false): Look {
  const { shape, hue } = markerOf(role);
  return { word: label, role, shape, color: COLORS[role === 'empty' && !isResidue ? 'gray' : hue] };
}
