import { ROUND } from '../../host/node/round.ts';
import type { NodePlayer, Played } from './node-player.ts';
import type { Given, Moment } from './moment.ts';
import { brokenIn } from './invariants/invariants.ts';
import type { SmallWorld } from './worlds.ts';
import { beginning, happened, misfortunes, nameOf, passed, roundsAfter, type Due, type World } from './world.ts';

/** What broke, and the sentence that it breaks, if it is one of the lessons'. */
export interface Breach {
  readonly sentence?: string;
  readonly isAboutTalk?: boolean;
  readonly did: string;
  readonly right?: string;
}

/** A world that has come to a moment in which a node breaks a promise. */
export interface Failure {
  readonly world: World;
  readonly moment: Moment;
  readonly breach: Breach;
}

export interface Searched {
  readonly states: number;
  readonly failure?: Failure;
  /** Was every state looked at? */
  readonly whole: boolean;
}

/** The moments that the search has come to before, with what came of them: another pass need not play them again. */
export class Memory {
  readonly #player: NodePlayer;
  readonly #given: Given;
  readonly #step: number;
  readonly #after = new WeakMap<Moment, Map<string, Judged>>();
  readonly beginnings: readonly Moment[];
  /** What is being played. If it never ends, this is where. */
  playing: { readonly world: World; readonly due: Due } | undefined;

  constructor(player: NodePlayer, given: Given, step: number) {
    this.#player = player;
    this.#given = given;
    this.#step = step;
    this.beginnings = given.members.map((node) => player.begin(node));
  }

  after(before: Moment, due: Pick<Due, 'event' | 'name'>, draws: readonly number[] = []): Judged {
    const known = this.#after.get(before) ?? new Map<string, Judged>();
    this.#after.set(before, known);
    const name = `${due.name}/${draws.join()}`;
    const judged = known.get(name) ?? this.#judge(this.#player.play(before, due.event, draws));
    known.set(name, judged);
    return judged;
  }

  #judge(played: Played): Judged {
    const { trouble, moment } = played;
    const breach = trouble === undefined ? brokenIn(moment, this.#given, this.#step) : { did: trouble };
    return { ...played, ...(breach && { breach }) };
  }
}

type Judged = Played & { readonly breach?: Breach };

/** After so many states, whoever searches may look whether there is still time. */
export const PAUSE = 50;

/**
 * Looks at all states of a small world in which so many surprises happen at most, breadth first: so the first
 * failure is a shortest one. What happens to different nodes at once is played in one order only, since it
 * cannot matter to them.
 */
export function* search(small: SmallWorld, memory: Memory, surprises: number, most: number): Generator<void, Searched> {
  const seen = new Set<string>();
  let states = 0;
  let present: World[] = [beginning(small, memory.beginnings, surprises)];
  while (present.length > 0) {
    const next: World[] = [];
    for (const world of present) {
      if (states >= most) return { states, whole: false };
      if (++states % PAUSE === 0) yield;
      for (const { state, failure } of statesAfter(world, small, memory)) {
        if (failure !== undefined) return { states, failure, whole: false };
        const name = nameOf(state);
        if (seen.has(name)) continue;
        seen.add(name);
        next.push(state);
      }
    }
    present = next;
  }
  return { states, whole: true };
}

interface Next {
  readonly state: World;
  readonly failure?: Failure;
}

/** For so many rounds after the last one, timers may still go off: some code sets new ones for ever. */
const AFTERMATH = 2;

function* statesAfter(world: World, small: SmallWorld, memory: Memory): Generator<Next> {
  const [first] = world.due;
  if (first === undefined || first.at > (small.rounds + AFTERMATH) * ROUND) return;
  if (first.order === 0) {
    for (const state of roundsAfter(world, small)) yield { state };
    return;
  }
  const atOnce = world.due.filter(({ at, order, to }) => at === first.at && order === first.order && to === first.to);
  for (const [i, due] of atOnce.entries()) {
    // Whoever is not first overtakes, and that is a surprise.
    const overtaking = i === 0 ? 0 : 1;
    if (overtaking > world.left.surprises) break;
    const moment = world.moments[due.to]!;
    if (world.down.includes(due.to) || (due.event.type === 'round' && moment.view.idle)) {
      yield { state: passed(world, due) };
      continue;
    }
    memory.playing = { world, due };
    for (const { judged, surprises } of waysOn(moment, due, memory, world.left.surprises - overtaking)) {
      const state = happened(world, due, judged.moment, surprises + overtaking);
      const breach = judged.breach ?? flood(state);
      yield breach === undefined ? { state } : { state, failure: { world: state, moment: judged.moment, breach } };
    }
    if (overtaking === 0) for (const state of misfortunes(world, due)) yield { state };
  }
}

/** So much is never under way between a few nodes, unless it causes more of itself. */
const MOST_UNDER_WAY = 60;

function flood({ due }: World): Breach | undefined {
  if (due.length <= MOST_UNDER_WAY) return undefined;
  return { did: `adds to ${due.length} pending messages and timers: if each one triggers more, they never stop` };
}

/** What a node may do about an event: as it usually draws, and as it draws with so many surprises. */
function* waysOn(
  moment: Moment,
  due: Due,
  memory: Memory,
  most: number,
): Generator<{ judged: Judged; surprises: number }> {
  let ways: (readonly number[])[] = [[]];
  for (let surprises = 0; surprises <= most && ways.length > 0; surprises++) {
    const others: (readonly number[])[] = [];
    for (const draws of ways) {
      const judged = memory.after(moment, due, draws);
      yield { judged, surprises };
      others.push(...judged.others);
    }
    ways = others;
  }
}
