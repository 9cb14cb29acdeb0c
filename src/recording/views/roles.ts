/**
 * The one table that gives every role its color and shape. No two meanings share both, and the states of one view
 * differ in shape. Front ends only choose shades for their background.
 */

/** What a node, a message or a curve means. A number is a group of values. */
export type Role = keyof typeof MARKERS | number;

export type Hue = 'orange' | 'blue' | 'navy' | 'cyan' | 'red' | 'pink' | 'green' | 'violet' | 'gray' | 'ink';
export type Shape = 'ring' | 'disc' | 'square' | 'diamond' | 'triangle' | 'cross' | 'outline' | 'speck';

export interface Marker {
  readonly hue: Hue;
  readonly shape: Shape;
  /** Replaces the shape in plain text, in the grid of a large cluster, and where Unicode is not available. */
  readonly ascii: string;
  /** Rides on a message in the terminal, so that its kind shows without color. It must not look like a node. */
  readonly badge?: string;
}

const MARKERS = {
  empty: { hue: 'ink', shape: 'ring', ascii: '.' },
  down: { hue: 'red', shape: 'cross', ascii: 'x' },
  /** Only a real cluster has paused nodes. The terminal, which alone shows one, has a pause symbol for them. */
  paused: { hue: 'gray', shape: 'ring', ascii: 'z' },

  picked: { hue: 'green', shape: 'disc', ascii: '#' },
  neglected: { hue: 'gray', shape: 'triangle', ascii: '-' },
  favored: { hue: 'orange', shape: 'diamond', ascii: '+' },

  hot: { hue: 'orange', shape: 'disc', ascii: '#' },
  cooled: { hue: 'navy', shape: 'square', ascii: 'o' },
  /** A member of the room who heard the rumor, and told nobody new. */
  redundant: { hue: 'gray', shape: 'square', ascii: '-' },
  reached: { hue: 'blue', shape: 'disc', ascii: '*' },

  suspect: { hue: 'pink', shape: 'triangle', ascii: '?', badge: 's' },
  /** The node has declared the subject dead. */
  aware: { hue: 'violet', shape: 'square', ascii: 'D', badge: 'd' },
  /** The node is up, but a peer has declared it dead. */
  dead: { hue: 'red', shape: 'diamond', ascii: '!' },
  /** The same around a partition, for up to one third of its peers, and for up to two thirds. */
  deadToFew: { hue: 'blue', shape: 'triangle', ascii: '-' },
  deadToMany: { hue: 'pink', shape: 'square', ascii: '=' },
  /** The node was declared dead while it was up, but no peer considers it dead now. */
  cleared: { hue: 'red', shape: 'square', ascii: '*' },
  /** The node considers the subject alive again. */
  convinced: { hue: 'green', shape: 'triangle', ascii: '+' },
  firstCamp: { hue: 'green', shape: 'diamond', ascii: 'A' },
  secondCamp: { hue: 'orange', shape: 'square', ascii: 'B' },

  joining: { hue: 'cyan', shape: 'triangle', ascii: '^' },
  joined: { hue: 'cyan', shape: 'disc', ascii: '+' },
  left: { hue: 'blue', shape: 'square', ascii: 'L' },
  /** The node has left, but members still have a record of it. */
  remembered: { hue: 'violet', shape: 'outline', ascii: '~' },
  /** The node has not started, or every member has forgotten it. */
  absent: { hue: 'gray', shape: 'speck', ascii: '_' },

  right: { hue: 'green', shape: 'square', ascii: '#' },
  wrong: { hue: 'red', shape: 'disc', ascii: '!' },
  counted: { hue: 'orange', shape: 'disc', ascii: '*' },

  // These are for messages only.
  message: { hue: 'gray', shape: 'disc', ascii: '.' },
  probe: { hue: 'ink', shape: 'ring', ascii: '.' },
  indirect: { hue: 'blue', shape: 'ring', ascii: '.', badge: 'i' },
  refutation: { hue: 'green', shape: 'disc', ascii: '.', badge: '+' },
  sync: { hue: 'green', shape: 'square', ascii: '.', badge: '=' },
} as const satisfies Record<string, Marker>;

/** The second value is often the corrupt or conflicting one, so it must not be green. Pink is for suspicion. */
const VALUE_MARKERS: readonly Marker[] = [
  { hue: 'orange', shape: 'disc', ascii: 'a' },
  { hue: 'cyan', shape: 'diamond', ascii: 'b' },
  { hue: 'violet', shape: 'triangle', ascii: 'c' },
  { hue: 'ink', shape: 'square', ascii: 'd' },
  { hue: 'violet', shape: 'disc', ascii: 'e' },
  { hue: 'ink', shape: 'diamond', ascii: 'f' },
  { hue: 'orange', shape: 'triangle', ascii: 'g' },
  { hue: 'gray', shape: 'diamond', ascii: '+' },
];

/** This many values differ in shape. Further ones repeat a shape in another color. */
export const DISTINCT_VALUE_SHAPES = 4;

export const ROLES: readonly Role[] = [...(Object.keys(MARKERS) as Role[]), ...VALUE_MARKERS.keys()];

export function markerOf(role: Role): Marker {
  return typeof role === 'number' ? VALUE_MARKERS[role]! : MARKERS[role];
}
