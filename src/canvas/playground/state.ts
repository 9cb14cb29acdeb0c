/** What the playground shows, and what a visitor's action changes at once. The nodes see it in their next round. */
import type { NodeId } from '../../gossip/types.ts';
import { percent } from '../../platform/text/brief.ts';
import { sides } from '../model/place.ts';
import type { Across } from '../model/run-state.ts';
import { NODE_IDS, PLACES, type ClientWrite, type Conditions, type Round } from './cluster.ts';
import type { Dare } from './observations.ts';

export const VALUES = ['pizza', 'sushi', 'tacos'] as const;
export const MAX_FANOUT = 4;
export const MAX_LOSS = 0.8;
export const DOWN_THE_MIDDLE: Across = [
  { x: 0.04, y: -1 },
  { x: -0.04, y: 1 },
];

export type Action =
  | { readonly type: 'tell' | 'crash' | 'revive'; readonly node: NodeId }
  | { readonly type: 'cut'; readonly line: Across }
  | { readonly type: 'fanout' | 'loss'; readonly value: number }
  | { readonly type: 'repair' | 'pause'; readonly isOn: boolean }
  | { readonly type: 'heal' | 'reset' };

/** One column of the chart. */
export interface Sample {
  /** The values of the live nodes. */
  readonly values: readonly (string | undefined)[];
  readonly cost: Round['cost'];
}

/** Plain data, so that another window can show it. */
export interface PlaygroundState extends Conditions {
  /** Each node's value after the last round that has landed. */
  readonly values: readonly (string | undefined)[];
  readonly falselyDead: readonly NodeId[];
  /** The writes that are not part of `values` yet. */
  readonly writes: readonly ClientWrite[];
  readonly lastWrite: ClientWrite | undefined;
  /** The messages of the current round. The ID differs from round to round. */
  readonly flight:
    | { readonly id: number; readonly transfers: Round['transfers']; readonly hasLanded: boolean }
    | undefined;
  readonly history: readonly Sample[];
  readonly sentence: string;
  readonly met: readonly Dare[];
  readonly isPaused: boolean;
  readonly isTouched: boolean;
  /** The nodes' code has failed, and `sentence` says how. */
  readonly hasFailed: boolean;
}

const NEW_NODES = {
  values: NODE_IDS.map(() => undefined),
  falselyDead: [],
  writes: [],
  flight: undefined,
  hasFailed: false,
} as const;

export const INITIAL_STATE: PlaygroundState = {
  ...NEW_NODES,
  fanout: 1,
  loss: 0,
  hasRepair: true,
  down: [],
  cut: undefined,
  lastWrite: undefined,
  history: [],
  sentence: 'Tap a node to tell it some news.',
  met: [],
  isPaused: false,
  isTouched: false,
};

export function restartsNodes({ type }: Action): boolean {
  return type === 'fanout' || type === 'reset';
}

export function applyAction(state: PlaygroundState, action: Action): PlaygroundState {
  if (action.type === 'pause') return { ...state, isPaused: action.isOn };
  if (state.hasFailed && !restartsNodes(action)) return state;
  return { ...state, isTouched: true, ...changesFor(state, action) };
}

/** What each node shows: a write appears before its round has been played. */
export function shownValues({ values, writes }: PlaygroundState): (string | undefined)[] {
  return values.map((value, id) => writes.findLast(({ node }) => node === id)?.value ?? value);
}

function changesFor(state: PlaygroundState, action: Exclude<Action, { type: 'pause' }>): Partial<PlaygroundState> {
  switch (action.type) {
    case 'tell':
      return state.down.includes(action.node)
        ? changesFor(state, { ...action, type: 'revive' })
        : tell(state, action.node);
    case 'crash':
      return { down: [...new Set([...state.down, action.node])], sentence: 'A node crashes, and tells nobody.' };
    case 'revive':
      return {
        down: state.down.filter((node) => node !== action.node),
        sentence: 'A node is back, with what it knew before.',
      };
    case 'cut':
      return cutAlong(action.line);
    case 'heal':
      return { cut: undefined, sentence: 'The network is whole again.' };
    case 'loss':
      return { loss: action.value, sentence: `The network now loses ${percent(action.value)} of all messages.` };
    case 'fanout':
      return restartWith(state, action.value);
    case 'reset':
      return { ...INITIAL_STATE, met: state.met, isTouched: true };
    default: {
      const sentence = action.isOn
        ? 'Repair is on: now and then, each node compares notes with another.'
        : 'Repair is off: only rumors carry the news.';
      return { hasRepair: action.isOn, sentence };
    }
  }
}

/** Picks the value that the fewest nodes show, so that its spread can be seen. */
function tell(state: PlaygroundState, node: NodeId): Partial<PlaygroundState> {
  const shown = shownValues(state);
  const last = VALUES.findIndex((value) => value === state.lastWrite?.value);
  const inTurn = [...VALUES.slice(last + 1), ...VALUES.slice(0, Math.max(0, last))];
  const holders = (value: string): number => shown.filter((each) => each === value).length;
  const [value] = inTurn.filter((each) => each !== shown[node]).sort((a, b) => holders(a) - holders(b));
  const write = { node, value: value! };
  const writes = [...state.writes.filter((other) => other.node !== node), write];
  return { writes, lastWrite: write, sentence: `A node is told “${value}”, and starts to pass it on.` };
}

function cutAlong(line: Across): Partial<PlaygroundState> {
  const groups = sides(PLACES, ...line);
  if (groups === undefined) return { sentence: 'To cut the network, drag a line between the nodes.' };
  const [few, many] = groups.map(({ length }) => length).sort((a, b) => a - b);
  return { cut: line, sentence: `The network is cut: ${few} on one side, and ${many} on the other.` };
}

/** The last write is repeated, so that the new fanout has something to spread. */
function restartWith({ lastWrite }: PlaygroundState, fanout: number): Partial<PlaygroundState> {
  const sentence = `The nodes restart, and now tell ${fanout} ${fanout === 1 ? 'other' : 'others'} in each round.`;
  return { ...NEW_NODES, fanout, writes: lastWrite === undefined ? [] : [lastWrite], sentence };
}
