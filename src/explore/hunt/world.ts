import type { NodeId } from '../../gossip/types.ts';
import { ROUND } from '../../host/node/round.ts';
import type { Happened, Moment } from './moment.ts';
import type { Faults, SmallWorld } from './worlds.ts';

/** How long a message takes, in milliseconds: as a rule; when it is late; and to or from a node that is slow. */
const TRAVEL = { usual: 50, late: 960, slow: 600 };

/** Something that is going to happen. */
export interface Due {
  readonly at: number;
  /** Of what is due at once, a round's beginning comes first, then clients, then the nodes' rounds, then the rest. */
  readonly order: 0 | 1 | 2 | 3;
  readonly to: NodeId;
  readonly event: Happened;
  /** The event as text. */
  readonly name: string;
}

/** How one state of a world became the next. */
export interface Turn {
  readonly at: number;
  readonly node: NodeId;
  readonly fate: 'happened' | 'lost' | 'late' | 'twice' | 'down' | 'crash' | 'slow';
  readonly event: Happened;
  readonly name: string;
}

const BEGAN: Happened = { type: 'began' };

/** One state of a small world: how far each node has come, and what is under way. */
export interface World {
  readonly moments: readonly Moment[];
  readonly due: readonly Due[];
  readonly down: readonly NodeId[];
  readonly slow: readonly NodeId[];
  /** What may still go wrong. `surprises`: unusual draws, and messages that overtake others. */
  readonly left: Faults & { readonly surprises: number };
  readonly from?: World;
  readonly turn?: Turn;
}

const NONE: Faults = { lost: 0, late: 0, twice: 0, crash: 0, slow: 0 };

export function beginning(small: SmallWorld, moments: readonly Moment[], surprises: number): World {
  return { moments, due: [beginOfRound(1)], down: [], slow: [], left: { ...NONE, ...small.faults, surprises } };
}

function beginOfRound(round: number): Due {
  return { at: round * ROUND, order: 0, to: -1, event: BEGAN, name: '' };
}

/** The states in which a round may begin: as usual, or with a node that crashes or slows down. */
export function roundsAfter(world: World, small: SmallWorld): World[] {
  const members = world.moments.map(({ node }) => node).filter((node) => !world.down.includes(node));
  const turn = (node: NodeId, fate: Turn['fate']): Turn => ({
    at: world.due[0]!.at,
    node,
    fate,
    event: BEGAN,
    name: '',
  });
  return [
    roundIn(world, small),
    ...(world.left.crash === 0
      ? []
      : members.map((node) =>
          roundIn({ ...spend(world, 'crash'), down: [...world.down, node], turn: turn(node, 'crash') }, small),
        )),
    ...(world.left.slow === 0
      ? []
      : members.map((node) =>
          roundIn({ ...spend(world, 'slow'), slow: [...world.slow, node], turn: turn(node, 'slow') }, small),
        )),
  ];
}

function roundIn(world: World, { writes, rounds }: SmallWorld): World {
  const [{ at }, ...others] = world.due as [Due, ...Due[]];
  const round = at / ROUND;
  const isUp = (node: NodeId): boolean => !world.down.includes(node);
  const written = writes.filter((write) => write.round === round && isUp(write.node));
  const due = (order: Due['order'], to: NodeId, event: Happened): Due => ({
    at,
    order,
    to,
    event,
    name: JSON.stringify(event),
  });
  const begun = [
    ...written.map(({ node, update }) => due(1, node, { type: 'write', update })),
    ...world.moments.filter(({ node }) => isUp(node)).map(({ node }) => due(2, node, { type: 'round' })),
    ...(round < rounds ? [beginOfRound(round + 1)] : []),
  ];
  return { ...world, due: inOrder([...others, ...begun]) };
}

/** `due` has happened to its node, which is now at `moment`. What that sends and waits for is under way. */
export function happened(world: World, due: Due, moment: Moment, surprises: number): World {
  const isSlow = (node: NodeId): boolean => world.slow.includes(node);
  const sent = causedBy(moment).map(({ to, event, name, after }): Due => {
    const travels = after ?? (isSlow(moment.node) || isSlow(to) ? TRAVEL.slow : TRAVEL.usual);
    return { at: due.at + travels, order: 3, to, event, name };
  });
  return {
    ...world,
    moments: world.moments.map((each) => (each.node === moment.node ? moment : each)),
    due: inOrder([...without(world, due), ...sent]),
    left: surprises === 0 ? world.left : { ...world.left, surprises: world.left.surprises - surprises },
    from: world,
    turn: turnOf(due, 'happened'),
  };
}

/** What a moment makes happen later: to others, and to the node itself when its timers go off. */
export function causedBy({
  node,
  effects,
}: Moment): (Pick<Due, 'to' | 'event' | 'name'> & { readonly after?: number })[] {
  return effects.map((effect) => {
    const event: Happened =
      effect.type === 'timer'
        ? { type: 'timer', id: effect.id }
        : { type: 'message', from: node, message: effect.message };
    const name = JSON.stringify(event);
    return effect.type === 'timer' ? { to: node, event, name, after: effect.after } : { to: effect.to, event, name };
  });
}

function turnOf({ at, to, event, name }: Due, fate: Turn['fate']): Turn {
  return { at, node: to, fate, event, name };
}

/** Nothing comes of `due`: its node has crashed, or has nothing to do in a round. */
export function passed(world: World, due: Due): World {
  const after = { ...world, due: without(world, due) };
  if (!world.down.includes(due.to)) return after;
  return { ...after, from: world, turn: turnOf(due, 'down') };
}

/** What else may become of a message that is about to arrive. */
export function misfortunes(world: World, due: Due): World[] {
  if (due.event.type !== 'message') return [];
  const others = without(world, due);
  const late = { ...due, at: due.at - TRAVEL.usual + TRAVEL.late };
  const again = { ...due, at: due.at + TRAVEL.usual };
  const fates = { lost: others, late: [...others, late], twice: [...others, due, again] };
  return (Object.keys(fates) as (keyof typeof fates)[])
    .filter((fate) => world.left[fate] > 0)
    .map((fate) => ({ ...spend(world, fate), due: inOrder(fates[fate]), turn: turnOf(due, fate) }));
}

function spend(world: World, fault: keyof Faults): World {
  return { ...world, left: { ...world.left, [fault]: world.left[fault] - 1 }, from: world };
}

function without({ due }: World, done: Due): Due[] {
  return due.filter((each) => each !== done);
}

function inOrder(due: readonly Due[]): Due[] {
  return [...due].sort(
    (a, b) => a.at - b.at || a.order - b.order || a.to - b.to || (a.name < b.name ? -1 : a.name > b.name ? 1 : 0),
  );
}

/** Two states with the same name have the same future. */
export function nameOf({ moments, due, down, slow, left }: World): string {
  return [
    moments.map(({ number }) => number).join(),
    due.map(({ at, to, name }) => `${at}:${to}:${name}`).join(),
    down.join(),
    slow.join(),
    Object.values(left).join(),
  ].join('|');
}
