import { CRASHED, type Frame, type NodeState, type Recording } from '../../recording/recording.ts';
import { BLUE, GRAY, GREEN, INK, ORANGE, PINK, SKY, VERMILLION, VIOLET, YELLOW } from './palette.ts';
import { PLAIN_WORDS } from '../model/settings.ts';
import { VIEWS } from '../../recording/views/views.ts';
import type { Category, Role } from '../../recording/views/view.ts';

export type Shape = 'ring' | 'disc' | 'square' | 'diamond' | 'triangle' | 'cross' | 'dot';

/** One way a node can look: a shape, a colour that repeats it, and the word for it. */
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

type Marker = Omit<Look, 'word'>;

const SYMBOLS: Readonly<Record<Exclude<Role, number>, Marker>> = {
  empty: { shape: 'ring', color: INK },
  reached: { shape: 'disc', color: SKY },
  right: { shape: 'disc', color: GREEN },
  wrong: { shape: 'square', color: VERMILLION },
  counted: { shape: 'disc', color: INK },
  infective: { shape: 'square', color: ORANGE },
  removed: { shape: 'disc', color: BLUE },
  picked: { shape: 'disc', color: GRAY },
  unaware: { shape: 'ring', color: GRAY },
  aware: { shape: 'disc', color: YELLOW },
  suspect: { shape: 'triangle', color: PINK },
  dead: { shape: 'diamond', color: VERMILLION },
  down: { shape: 'cross', color: VERMILLION },
};
/** The second value is often the corrupt or conflicting one, so it must not be green. */
const VALUE_SYMBOLS: readonly Marker[] = [
  { shape: 'square', color: ORANGE },
  { shape: 'disc', color: VIOLET },
  { shape: 'diamond', color: GREEN },
  { shape: 'triangle', color: YELLOW },
  { shape: 'square', color: PINK },
  { shape: 'disc', color: BLUE },
  { shape: 'diamond', color: INK },
  { shape: 'triangle', color: GRAY },
];
const DOWN: Category = { label: 'crashed', role: 'down', isRare: true };

export function lookOf({ label, role }: Category, plain: boolean): Look {
  const word = plain ? (PLAIN_WORDS.get(label) ?? label) : label;
  return { ...(typeof role === 'number' ? VALUE_SYMBOLS[role]! : SYMBOLS[role]), word };
}

/** The view's legend, and the look of a node. */
export function looksOf(recording: Recording, plain: boolean): Looks & { of(state: NodeState, frame: Frame, node: number): Look } {
  const { legend, roleOf } = VIEWS[recording.view];
  const categories = [...legend(recording), DOWN];
  const looks = new Map(categories.map((category) => [category.role, lookOf(category, plain)]));
  return {
    all: [...looks.values()],
    rare: categories.filter(({ isRare }) => isRare).map(({ role }) => looks.get(role)!),
    of: (state, frame, node) => looks.get((state.cell & CRASHED) === 0 ? roleOf(state, frame, recording, node) : 'down')!,
  };
}
