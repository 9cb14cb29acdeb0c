/** The playground's challenges, and the controls that each one brings. */
import type { Feature } from '../../../src/recording/recording.ts';
import { counted } from '../../../src/recording/story/moment.ts';
import { believedBy, mistakenNodes } from './beliefs.ts';
import { NODE_IDS } from './cluster.ts';
import { defeatIn, diedWithHolders } from './outcome.ts';
import type { Row } from '../../../src/learner/model/record/playground-row.ts';
import { currentDare, type Dare, type PlaygroundState } from './state.ts';

export const CONTROLS = ['fanout', 'crash', 'look', 'cut', 'repair', 'loss'] as const;
export type Control = (typeof CONTROLS)[number];

interface Definition {
  readonly text: string;
  readonly hint: string;
  readonly needs: Feature;
  readonly controls: readonly Control[];
  /** `result` is that of a spread which has just ended. */
  readonly isMet: (state: PlaygroundState, result: Row | undefined) => boolean;
}

/** A fanout of 3 is too slow for this, and one of 7 costs too much. */
const FAST = { rounds: 4, messages: 1_100 };
const BUDGET = counted(FAST.messages, 'message');

export const DARES: Readonly<Record<Dare, Definition>> = {
  lost: {
    text: 'Make two rumors race, so that one is lost.',
    hint: 'Tell a second node before the first rumor reaches it.',
    needs: 'merge',
    controls: [],
    isMet: (state) => state.spread?.isScripted === false && defeatIn(state) !== undefined,
  },
  fast: {
    text: `Reach all ${NODE_IDS.length} nodes in ${FAST.rounds} rounds, with at most ${BUDGET}.`,
    hint: 'The fanout is how many others a node tells in each round.',
    needs: 'decay',
    controls: ['fanout'],
    isMet: (_, result) =>
      reachedAll(result, (row) => row.crashed === 0 && row.rounds <= FAST.rounds && row.messages <= FAST.messages),
  },
  died: {
    text: 'Lose a piece of news by crashing nodes.',
    hint: 'Pause gives you time.',
    needs: 'merge',
    controls: ['crash'],
    isMet: (state) => diedWithHolders(state) !== undefined,
  },
  mistaken: {
    text: 'Find a node that thinks a working node is down.',
    hint: 'Nodes ping each other. What would keep an answer from arriving?',
    needs: 'probes',
    controls: ['look', 'cut'],
    isMet: (state) =>
      state.viewer !== undefined && believedBy(state, state.viewer, 'dead').some((node) => !state.down.includes(node)),
  },
  reunited: {
    text: 'Let two sides give each other up, and then reunite them.',
    hint: 'Healing the cut may not be enough.',
    needs: 'sync',
    controls: ['cut', 'repair'],
    isMet: (state) => state.wasEstranged && state.cut === undefined && mistakenNodes(state).length === 0,
  },
  lossy: {
    text: 'Lose half of all messages, and reach every node without repair.',
    hint: 'What else makes up for a lost message?',
    needs: 'decay',
    controls: ['loss', 'fanout'],
    isMet: (_, result) => reachedAll(result, (row) => row.loss >= 0.5 && !row.hasRepair),
  },
};

export const ALL_DARES = Object.keys(DARES) as readonly Dare[];

/** Only the current dare can be met, so that no action earns two. */
export function withDareMet(state: PlaygroundState, result?: Row): PlaygroundState {
  const dare = currentDare(state);
  const isMet = dare !== undefined && state.isTouched && DARES[dare].isMet(state, result);
  return isMet ? { ...state, met: [...state.met, dare] } : state;
}

/** The controls that have an effect on the nodes' code. */
export function usableControls({ code: { features, ignoresFanout } }: PlaygroundState): Control[] {
  const isUsable = {
    fanout: ignoresFanout !== true,
    look: features.includes('probes'),
    repair: features.includes('sync'),
  };
  return CONTROLS.filter((control) => isUsable[control as keyof typeof isUsable] ?? true);
}

/** Those that the dares so far have brought, or all of them after the last dare. */
export function revealedControls(state: PlaygroundState): Control[] {
  const current = currentDare(state);
  if (state.showsAll || current === undefined) return usableControls(state);
  const brought = state.dares.slice(0, state.dares.indexOf(current) + 1).flatMap((dare) => DARES[dare].controls);
  return usableControls(state).filter((control) => brought.includes(control));
}

/** A result must have one write, because several would share the work. */
function reachedAll(row: Row | undefined, isWithinRules: (row: Row) => boolean): boolean {
  return row !== undefined && row.writes === 1 && row.missed === 0 && isWithinRules(row);
}
