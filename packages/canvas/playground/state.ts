/** What the playground shows, and what a visitor's action changes at once. The nodes see it in their next round. */
import type { NodeId, Update } from '../../../src/gossip/types.ts';
import type { Feature } from '../../../src/recording/recording.ts';
import { sides } from '../run/place.ts';
import type { Across } from '../run/run-state.ts';
import { NODE_IDS, PLACES, type ClientWrite, type Conditions, type NodeState, type Round } from './cluster.ts';
import type { Row } from '../../../src/learner/model/record/playground-row.ts';
import type { Spread } from './spread.ts';

export const VALUES = ['pizza', 'sushi', 'tacos'] as const;
export const MAX_FANOUT = 8;
export const MAX_LOSS = 0.8;
export const DOWN_THE_MIDDLE: Across = [
  { x: 0.04, y: -1 },
  { x: -0.04, y: 1 },
];

export type Dare = 'lost' | 'fast' | 'died' | 'mistaken' | 'reunited' | 'lossy';

/** What a tap on a node does. */
export type Tool = 'tell' | 'crash' | 'look';

/** What the sentence and the picture are about. The last action decides. */
export type Topic = 'tool' | 'spread' | 'crash' | 'revive' | 'cut' | 'heal' | 'loss' | 'repair';

export type Action =
  | { readonly type: 'tell'; readonly node: NodeId; readonly isScripted?: boolean; readonly isOpening?: boolean }
  | { readonly type: 'tap' | 'crash' | 'revive' | 'look'; readonly node: NodeId }
  | { readonly type: 'tool'; readonly tool: Tool }
  | { readonly type: 'cut'; readonly line: Across }
  | { readonly type: 'fanout' | 'loss'; readonly value: number }
  | { readonly type: 'repair' | 'pause'; readonly isOn: boolean }
  | { readonly type: 'heal' | 'reset' | 'clear results' | 'skip dare' | 'retry dares' | 'show all' };

/** What is known about the code that the nodes run. */
export interface Code {
  readonly features: readonly Feature[];
  readonly isStandIn?: boolean;
  /** Changes with the learner's files. */
  readonly id?: string;
  readonly step?: number;
  /** The nodes of step 09 may not read the setting. */
  readonly ignoresFanout?: boolean;
}

export interface Defeat {
  readonly winner: Update;
  readonly loser: Update;
  /** Some node has also given up the winner for the loser, so no rule decided. */
  readonly wasByChance: boolean;
}

/** What a visitor keeps across a reload. */
export interface Progress {
  /** The oldest comes first. */
  readonly rows: readonly Row[];
  readonly met: readonly Dare[];
  readonly skipped: readonly Dare[];
  readonly showsAll: boolean;
}

/** Plain data, so that another window can show it. */
export interface PlaygroundState extends Conditions, Progress {
  readonly code: Code;
  /** The dares on offer, in order. */
  readonly dares: readonly Dare[];
  /** After the last round that has landed. */
  readonly nodes: readonly NodeState[];
  /** The writes that are not part of `nodes` yet. A crashed node keeps its own until it is revived. */
  readonly writes: readonly (ClientWrite & { readonly isSent?: boolean })[];
  readonly lastWrite: ClientWrite | undefined;
  /** The messages of the current round. The ID differs from round to round. */
  readonly flight:
    | { readonly id: number; readonly transfers: Round['transfers']; readonly hasLanded: boolean }
    | undefined;
  /** The current spread, or else the last one. */
  readonly spread: Spread | undefined;
  /** The latest cut, for as long as its sides doubt each other. */
  readonly lastCut: Across | undefined;
  /** Since that cut, each side has at some time given up most of the other. */
  readonly wasEstranged: boolean;
  readonly tool: Tool;
  readonly topic: Topic;
  /** The last action chose a tool, so the sentence adds what a tap does. */
  readonly hasNewTool: boolean;
  /** The latest conflict, which stays until the next write. */
  readonly defeat: Defeat | undefined;
  /** The dare that was met since the last action. */
  readonly won: Dare | undefined;
  /** Why the last action did not meet the current dare. */
  readonly miss: string | undefined;
  /** The node through whose eyes the cluster is shown. */
  readonly viewer: NodeId | undefined;
  readonly isPaused: boolean;
  readonly isTouched: boolean;
  /** How the nodes' code has failed. */
  readonly failure: string | undefined;
}

export const NEW_NODES = {
  nodes: NODE_IDS.map((): NodeState => ({ update: undefined, isHot: false, beliefs: [] })),
  writes: [],
  flight: undefined,
  spread: undefined,
  wasEstranged: false,
  defeat: undefined,
  failure: undefined,
} as const;

export const INITIAL_STATE: PlaygroundState = {
  ...NEW_NODES,
  fanout: 2,
  loss: 0,
  hasRepair: false,
  down: [],
  cut: undefined,
  lastCut: undefined,
  lastWrite: undefined,
  code: { features: [] },
  dares: [],
  rows: [],
  met: [],
  skipped: [],
  showsAll: false,
  tool: 'tell',
  topic: 'tool',
  hasNewTool: false,
  won: undefined,
  miss: undefined,
  viewer: undefined,
  isPaused: false,
  isTouched: false,
};

/** The action that a tap stands for. Other actions are returned as they are. */
export function resolveTap({ tool, down }: PlaygroundState, action: Action): Action {
  if (action.type !== 'tap' && action.type !== 'tell') return action;
  const type = action.type === 'tap' ? tool : 'tell';
  return { ...action, type: type !== 'look' && down.includes(action.node) ? 'revive' : type };
}

/** What each node shows: a write appears before its round has been played. */
export function shownValues({ nodes, writes }: PlaygroundState): (string | undefined)[] {
  return nodes.map(({ update }, id) => writes.findLast(({ node }) => node === id)?.value ?? update?.value);
}

export function workingNodes({ down }: Pick<Conditions, 'down'>): NodeId[] {
  return NODE_IDS.filter((node) => !down.includes(node));
}

export function currentDare({ dares, met, skipped }: PlaygroundState): Dare | undefined {
  return dares.find((dare) => !met.includes(dare) && !skipped.includes(dare));
}

/** What an action on the cluster changes. */
export function changesFor(state: PlaygroundState, action: Action): Partial<PlaygroundState> {
  switch (action.type) {
    case 'tell':
      return tell(state, action);
    case 'crash':
      return { down: [...new Set([...state.down, action.node])], topic: 'crash' };
    case 'revive':
      return { down: state.down.filter((node) => node !== action.node), topic: 'revive' };
    case 'look':
      return { viewer: action.node === state.viewer ? undefined : action.node };
    case 'tool':
      return { tool: action.tool, viewer: undefined };
    case 'cut':
      return sides(PLACES, ...action.line)
        ? { cut: action.line, lastCut: action.line, wasEstranged: false, topic: 'cut' }
        : {};
    case 'heal':
      return { cut: undefined, topic: 'heal' };
    case 'loss':
      return { loss: action.value, topic: 'loss' };
    case 'repair':
      return { hasRepair: action.isOn, topic: 'repair' };
    case 'fanout':
      return restartWith(state, action.value);
    case 'pause':
      return { isPaused: action.isOn };
    case 'skip dare':
      return { skipped: [...state.skipped, ...[currentDare(state) ?? []].flat()] };
    case 'retry dares':
      return { skipped: [] };
    case 'clear results':
      return { rows: [] };
    case 'show all':
      return { showsAll: true };
    default:
      return {};
  }
}

/** Picks the value that the fewest nodes show, so that its spread can be seen. */
function tell(
  state: PlaygroundState,
  { node, isScripted = false, isOpening }: Action & { type: 'tell' },
): Partial<PlaygroundState> {
  const shown = shownValues(state);
  const last = VALUES.findIndex((value) => value === state.lastWrite?.value);
  const inTurn = [...VALUES.slice(last + 1), ...VALUES.slice(0, Math.max(0, last))];
  const holders = (value: string): number => shown.filter((each) => each === value).length;
  const [value] = inTurn.filter((each) => each !== shown[node]).sort((a, b) => holders(a) - holders(b));
  const write = { node, value: value!, isScripted, isOpening };
  const writes = [...state.writes.filter((other) => other.node !== node), write];
  return { writes, lastWrite: write, topic: 'spread', viewer: undefined, defeat: undefined };
}

/** Nodes read the fanout when they start. The last write is repeated, so that the two spreads can be compared. */
function restartWith(state: PlaygroundState, fanout: number): Partial<PlaygroundState> {
  const working = workingNodes(state);
  const { node: previous = 0, value = VALUES[0] } = state.lastWrite ?? {};
  const write = { node: working.includes(previous) ? previous : (working[0] ?? 0), value };
  return { ...NEW_NODES, fanout, writes: [write], lastWrite: write, topic: 'spread', viewer: undefined };
}
