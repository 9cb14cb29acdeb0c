import type { Frame, NodeState } from '../model/frame.ts';
import type { Settings, View } from '../model/settings.ts';
import { BLUE, GRAY, GREEN, INK, ORANGE, PINK, VERMILLION, VIOLET, YELLOW } from './palette.ts';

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
  of(state: NodeState, frame: Frame | undefined): Look;
}

const SUSCEPTIBLE: Look = { word: 'susceptible', shape: 'ring', color: INK };
const INFECTIVE: Look = { word: 'infective', shape: 'square', color: ORANGE };
const REMOVED: Look = { word: 'removed', shape: 'disc', color: BLUE };
/** The same three, before anybody has said what epidemics have to do with it. */
const IN_PLAIN_WORDS = [{ ...SUSCEPTIBLE, word: 'not reached' }, { ...INFECTIVE, word: 'sending' }, { ...REMOVED, word: 'done sending' }] as const;
const DEAD: Look = { word: 'crashed', shape: 'cross', color: VERMILLION };
const CALLED: Look = { word: 'picked', shape: 'disc', color: GRAY };
const UNCALLED: Look = { word: 'missed', shape: 'ring', color: INK };
const UNAWARE: Look = { word: 'sees all alive', shape: 'ring', color: GRAY };
const AWARE: Look = { word: 'sees a failure', shape: 'disc', color: YELLOW };
const SUSPECTING: Look = { ...AWARE, word: 'doubts a peer' };
const SUSPECTED: Look = { word: 'suspected', shape: 'triangle', color: PINK };
const ACCUSED: Look = { word: 'falsely dead', shape: 'diamond', color: VERMILLION };
const NOTHING: Look = { word: 'no value', shape: 'ring', color: INK };
/** The second value is often the corrupt or conflicting one, so it must not be green. */
const VALUES: readonly Look[] = [
  { word: 'a', shape: 'square', color: ORANGE },
  { word: 'b', shape: 'disc', color: VIOLET },
  { word: 'c', shape: 'diamond', color: GREEN },
  { word: 'd', shape: 'triangle', color: YELLOW },
  { word: 'e', shape: 'square', color: PINK },
  { word: 'f', shape: 'disc', color: BLUE },
  { word: 'g', shape: 'diamond', color: GRAY },
];
/** With more values than this, the legend and the chart leave out those that no node holds. */
export const FEW_VALUES = 4;
/** Before these steps nobody is ever removed, and nobody only suspected. */
const FIRST_WITH_DECAY = 4;
const FIRST_WITH_SUSPICION = 6;

const MAKERS: Readonly<Record<View, (settings: Settings, values: readonly string[]) => Looks>> = {
  rumor: ({ step, plain }) => {
    const [susceptible, infective, removed] = plain ? IN_PLAIN_WORDS : [SUSCEPTIBLE, INFECTIVE, REMOVED];
    return {
      all: [susceptible, infective, removed, DEAD],
      rare: step < FIRST_WITH_DECAY ? [removed, DEAD] : [DEAD],
      of: ({ crashed, value, hot }, frame) => (crashed ? DEAD : value < 0 || value !== frame?.latest ? susceptible : hot ? infective : removed),
    };
  },
  values: (_, values) => {
    const known = values.map((_value, index) => valueLook(index, values));
    return { all: [NOTHING, ...known, DEAD], rare: known.length > FEW_VALUES ? [...known, DEAD] : [DEAD], of: ({ crashed, value }) => (crashed ? DEAD : (known[value] ?? NOTHING)) };
  },
  beliefs: ({ step }) => {
    const aware = step < FIRST_WITH_SUSPICION ? AWARE : SUSPECTING;
    return {
      all: [UNAWARE, aware, DEAD, SUSPECTED, ACCUSED],
      rare: [DEAD, SUSPECTED, ACCUSED],
      of: ({ crashed, accusers, suspecters, doubts }) => (crashed ? DEAD : accusers > 0 ? ACCUSED : suspecters > 0 ? SUSPECTED : doubts > 0 ? aware : UNAWARE),
    };
  },
  calls: () => ({ all: [CALLED, UNCALLED, DEAD], rare: [DEAD], of: ({ crashed, called }) => (crashed ? DEAD : called > 0 ? CALLED : UNCALLED) }),
};

/** How nodes look in a picture of these settings, in which these values are written. */
export function looksOf(settings: Settings, values: readonly string[]): Looks {
  return MAKERS[settings.view](settings, values);
}

/** How a node looks that holds the value with this index. */
export function valueLook(index: number, values: readonly string[]): Look {
  const value = values[index] ?? '?';
  return { ...VALUES[index % VALUES.length]!, word: value === '' ? 'saw the delete' : `holds “${value}”` };
}
