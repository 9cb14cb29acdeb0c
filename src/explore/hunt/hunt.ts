import type { CreateNode } from '../../gossip/types.ts';
import { EndlessError } from '../../host/watchdog/cpu-limit.ts';
import { callOf } from '../../host/node/node-fault.ts';
import type { Talk } from '../../view/sequence/talk.ts';
import type { Given } from './moment.ts';
import { NodePlayer } from './node-player.ts';
import { retell, scenesOf, type Scene } from './retell.ts';
import { Memory, search, type Breach, type Searched } from './search.ts';
import { SMALL_WORLDS, type SmallWorld } from './worlds.ts';

/** Longer, and one would rather read the code. */
export const MOST_STATES = 10_000;
/** More surprises than this make stories that nobody believes. */
const MOST_SURPRISES = 2;

const GIVEN: Omit<Given, 'members'> = {
  fanout: 1,
  k: 2,
  decay: 'feedback-counter',
  pingTimeout: 300,
  proxies: 3,
  probeOrder: 'round-robin',
  suspicionTimeout: 1500,
  repairEvery: 2,
  graceRounds: 9,
  budget: Infinity,
};

export interface Hunted {
  /** How many states were looked at. */
  readonly states: number;
  /** Everything was looked at that happens with so many surprises; -1: not even all that happens without. */
  readonly surprises: number;
  readonly failure?: Found;
}

/** What led to a broken promise, and what broke. */
export interface Found {
  readonly scenes: readonly Scene[];
  readonly breach: Breach;
}

/** Runs a piece of the search, and throws an {@link EndlessError} if it does not come back. */
export type Guard = <T>(piece: () => T) => T;

/**
 * Looks for the smallest world in which nodes of a step break a promise: first without a surprise, then with
 * one, then with two.
 */
export function hunt(
  createNode: CreateNode<Talk>,
  step: number,
  most = MOST_STATES,
  guard: Guard = (piece) => piece(),
): Hunted {
  const worlds = SMALL_WORLDS[step]!.map((small) => ({ small, memory: memoryOf(createNode, small, step) }));
  let states = 0;
  for (let surprises = 0; surprises <= MOST_SURPRISES; surprises++) {
    for (const { small, memory } of worlds) {
      const searched = searchGuarded(small, memory, surprises, most - states, guard);
      states += searched.states;
      if (searched.found !== undefined) return { states, surprises: surprises - 1, failure: searched.found };
      if (!searched.whole) return { states, surprises: surprises - 1 };
    }
  }
  return { states, surprises: MOST_SURPRISES };
}

function searchGuarded(
  small: SmallWorld,
  memory: Memory,
  surprises: number,
  most: number,
  guard: Guard,
): Omit<Searched, 'failure'> & { readonly found?: Found } {
  const searching = search(small, memory, surprises, most);
  try {
    let next = guard(() => searching.next());
    while (next.done !== true) next = guard(() => searching.next());
    const { failure, ...searched } = next.value;
    if (failure === undefined) return searched;
    const scenes = shortened(() => guard(() => retell(failure, memory))) ?? scenesOf(failure.world);
    return { ...searched, found: { scenes, breach: failure.breach } };
  } catch (error) {
    if (!(error instanceof EndlessError)) throw error;
    return { states: 0, whole: false, found: endless(memory, error) };
  }
}

/** A story with less in it may be one in which the code never comes back. */
function shortened(tell: () => Scene[]): Scene[] | undefined {
  try {
    return tell();
  } catch (error) {
    if (error instanceof EndlessError) return undefined;
    throw error;
  }
}

function endless({ playing }: Memory, error: EndlessError): Found {
  const { world, due } = playing!;
  const before = world.moments[due.to]!;
  const { event } = due;
  const call = event.type === 'write' || event.type === 'began' ? 'write(update)' : callOf(event);
  const moment = { ...before, before, event, effects: [], said: '[]' };
  return {
    scenes: [...scenesOf(world), { turn: { ...due, node: due.to, fate: 'happened' }, moment }],
    breach: { did: `${call} ${error.message}: ${error.because}` },
  };
}

function memoryOf(createNode: CreateNode<Talk>, { nodes, given }: SmallWorld, step: number): Memory {
  const all: Given = { ...GIVEN, ...given, members: Array.from({ length: nodes }, (_, id) => id) };
  return new Memory(new NodePlayer(createNode, all), all, step);
}
