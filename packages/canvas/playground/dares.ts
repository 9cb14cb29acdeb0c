/** The playground's challenges, and the controls that each one brings. */
import type { Feature } from '../../../src/recording/recording.ts';
import { counted } from '../../../src/recording/story/moment.ts';
import { believedBy, mistakenNodes } from './beliefs.ts';
import { NODE_IDS } from './cluster.ts';
import { defeatIn, diedWithHolders, survivorsOf } from './outcome.ts';
import type { Row } from '../../../src/learner/model/record/playground-row.ts';
import { currentDare, shownValues, workingNodes, type Dare, type PlaygroundState } from './state.ts';
import { percent } from '../../../src/platform/text/brief.ts';

export const CONTROLS = ['fanout', 'crash', 'look', 'cut', 'repair', 'loss'] as const;
export type Control = (typeof CONTROLS)[number];

interface Definition {
  readonly text: string;
  readonly hint: string;
  /** What the visitor did, once they have met it. */
  readonly praise: string;
  readonly needs: Feature;
  readonly controls: readonly Control[];
  /** `result` is that of a spread which has just ended. */
  readonly isMet: (state: PlaygroundState, result: Row | undefined) => boolean;
  /** Why an attempt has not met the dare. Undefined if there was no attempt, or it is still under way. */
  readonly explainMiss: (state: PlaygroundState, result: Row | undefined) => string | undefined;
}

/** A fanout of 3 is too slow for this, and one of 7 costs too much. */
const FAST = { rounds: 4, messages: 1_100 };
const BUDGET = counted(FAST.messages, 'message');

export const DARES: Readonly<Record<Dare, Definition>> = {
  lost: {
    text: 'Make two rumors race, so that one is lost.',
    hint: 'Tell a second node before the first rumor reaches it.',
    praise: 'One rumor erased the other.',
    needs: 'merge',
    controls: [],
    isMet: (state) => state.spread?.isScripted === false && defeatIn(state) !== undefined,
    explainMiss: (state, result) => result && flawOfRace(state, result),
  },
  fast: {
    text: `Reach all ${NODE_IDS.length} nodes in ${FAST.rounds} rounds, with at most ${BUDGET}.`,
    hint: 'The fanout is how many others a node tells in each round.',
    praise: 'That fanout is fast and affordable.',
    needs: 'decay',
    controls: ['fanout'],
    ...judgedBy(flawOfFastSpread),
  },
  died: {
    text: 'Lose a piece of news by crashing nodes.',
    hint: 'Pause gives you time.',
    praise: 'News is safe only once it has spread.',
    needs: 'merge',
    controls: ['crash'],
    isMet: (state) => diedWithHolders(state) !== undefined,
    explainMiss(state) {
      const { topic, lastWrite, writes } = state;
      if (topic !== 'crash' || lastWrite === undefined || writes.length > 0) return undefined;
      const holders = workingNodes(state).filter((node) => shownValues(state)[node] === lastWrite.value).length;
      if (holders === 0) return undefined;
      return `${counted(holders, 'working node still has', 'working nodes still have')} “${lastWrite.value}”.`;
    },
  },
  mistaken: {
    text: 'Find a node that thinks a working node is down.',
    hint: 'Nodes ping each other. What would keep an answer from arriving?',
    praise: 'To that node, silence looks like a crash.',
    needs: 'probes',
    controls: ['look', 'cut'],
    isMet: (state) =>
      state.viewer !== undefined && believedBy(state, state.viewer, 'dead').some((node) => !state.down.includes(node)),
    explainMiss: ({ viewer }) =>
      viewer === undefined ? undefined : `Node ${viewer} has not declared any working node down.`,
  },
  reunited: {
    text: 'Let two sides give each other up, and then reunite them.',
    hint: 'Healing the cut may not be enough.',
    praise: 'The cluster is one again.',
    needs: 'sync',
    controls: ['cut', 'repair'],
    isMet: (state) => state.wasEstranged && state.cut === undefined && mistakenNodes(state).length === 0,
    explainMiss: ({ topic, wasEstranged }) =>
      topic === 'heal' && !wasEstranged ? 'The cut healed before each side had given up on the other.' : undefined,
  },
  lossy: {
    text: 'Lose half of all messages, and reach every node without repair.',
    hint: 'What else makes up for a lost message?',
    praise: 'Redundant messages beat the loss.',
    needs: 'decay',
    controls: ['loss', 'fanout'],
    ...judgedBy(flawOfLossySpread),
  },
};

export const ALL_DARES = Object.keys(DARES) as readonly Dare[];

/** Only the current dare can be met, so that no action earns two. */
export function withDareJudged(state: PlaygroundState, result?: Row): PlaygroundState {
  const dare = currentDare(state);
  if (dare === undefined || !state.isTouched) return state;
  const { isMet, explainMiss } = DARES[dare];
  if (isMet(state, result)) return { ...state, met: [...state.met, dare], won: dare, miss: undefined };
  // The rumor that won the previous dare, or that a new one has followed, was no attempt at this one.
  const isAttempt = state.won === undefined && state.writes.length === 0 && result?.isOpening !== true;
  return isAttempt ? { ...state, miss: explainMiss(state, result) ?? state.miss } : state;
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

/** For a dare that a finished spread meets unless it has a flaw. */
function judgedBy(flawOf: (row: Row) => string | undefined): Pick<Definition, 'isMet' | 'explainMiss'> {
  return {
    isMet: (_, result) => result !== undefined && flawOf(result) === undefined,
    explainMiss: (_, result) => result && flawOf(result),
  };
}

function flawOfRace(state: PlaygroundState, { writes }: Row): string | undefined {
  if (state.spread?.isScripted === true) return undefined;
  if (survivorsOf(state).length > 1) return 'The gossip stopped while each rumor still had a node.';
  return writes > 1
    ? 'The second node had already heard the first rumor, so the two did not race.'
    : 'The last rumor had no rival. Tap two nodes in quick succession.';
}

function flawOfFastSpread(row: Row): string | undefined {
  if (row.crashed > 0) return 'Some nodes had crashed, and this dare needs them all.';
  const flaw = flawOfReach(row);
  if (flaw !== undefined) return flaw;
  if (row.rounds > FAST.rounds) return `That took ${row.rounds} rounds, which is too slow.`;
  if (row.messages > FAST.messages) return `That was fast enough, but took ${counted(row.messages, 'message')}.`;
  return undefined;
}

function flawOfLossySpread(row: Row): string | undefined {
  if (row.loss < 0.5) return `The network lost only ${percent(row.loss)} of the messages.`;
  return row.hasRepair ? 'Repair was on.' : flawOfReach(row);
}

/** Several rumors would share the work. */
function flawOfReach({ writes, missed }: Row): string | undefined {
  if (writes !== 1) return 'This dare needs one new rumor that spreads alone.';
  return missed > 0 ? `The rumor stopped with ${counted(missed, 'node')} still to reach.` : undefined;
}
