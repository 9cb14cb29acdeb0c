/** A key moment of a run, and the queries that find one. */
import type { NodeId } from '../../gossip/types.ts';
import { WATCHED_KEY, type Flight, type Recording } from '../recording.ts';
import type { Role } from '../views/roles.ts';
import { nodesText } from '../../host/node/notation.ts';

/** The time of a moment that describes the state after its round. */
export const END_OF_ROUND = Infinity;

/** A probe turns out to matter one round later, so a round's moments are final once the next one is recorded. */
export const LOOKAHEAD_ROUNDS = 1;

const MAX_LABELED = 8;

export interface Moment {
  readonly round: number;
  /** When its outcome takes effect, in milliseconds since the start of the round. */
  readonly at: number;
  /** States only what was recorded, so that it is also true of wrong code. A second sentence may explain a term. */
  readonly sentence: string;
  /** The nodes to label. */
  readonly nodes: readonly NodeId[];
  /** The member that their cards are about. */
  readonly about?: NodeId | undefined;
  /** Its messages, in the order that they are shown. */
  readonly legs: readonly Leg[];
}

/** Messages that fly together. */
export interface Leg {
  readonly label: string;
  readonly role: Role;
  readonly flights: readonly Flight[];
}

/** One entry of `recording.changes`. */
export interface Change {
  readonly index: number;
  readonly round: number;
  readonly at: number;
  readonly node: NodeId;
  /** Undefined for a local change. */
  readonly from: NodeId | undefined;
  readonly value: number;
  readonly about: NodeId;
}

type When = Pick<Moment, 'round' | 'at' | 'about'>;

/** A large run records few messages or none, so a leg may be empty. The sentence then stands alone. */
export function moment(when: When, sentence: string, nodes: readonly NodeId[] = [], legs: readonly Leg[] = []): Moment {
  const { round, at } = when;
  const about = when.about === WATCHED_KEY ? undefined : when.about;
  const labeled = [...new Set(nodes)].slice(0, MAX_LABELED);
  return { round, at, sentence, nodes: labeled, about, legs: legs.filter(({ flights }) => flights.length > 0) };
}

export function leg(role: Role, flights: readonly Flight[], label = flights[0]?.message.type ?? ''): Leg {
  return { label, role, flights };
}

export function changeAt({ changes }: Recording, index: number): Change {
  const from = changes.froms[index]!;
  return {
    index,
    round: changes.rounds[index]!,
    at: changes.times[index]!,
    node: changes.nodes[index]!,
    from: from === -1 ? undefined : from,
    value: changes.values[index]!,
    about: changes.about[index]!,
  };
}

export function findChange(recording: Recording, matches: (change: Change) => boolean): Change | undefined {
  for (let index = 0; index < recording.changes.nodes.length; index++) {
    const change = changeAt(recording, index);
    if (matches(change)) return change;
  }
  return undefined;
}

/** The same node's previous change about the same subject. */
export function changeBefore(recording: Recording, change: Change): Change | undefined {
  const { nodes, about } = recording.changes;
  for (let index = change.index - 1; index >= 0; index--) {
    if (nodes[index] === change.node && about[index] === change.about) return changeAt(recording, index);
  }
  return undefined;
}

export function flightsIn({ frames }: Recording, round: number): readonly Flight[] {
  return frames[round]?.motion?.flights ?? [];
}

/** A sentence may count a round's messages, or say that there was none, only if all of them were recorded. */
export function hasAllFlights({ frames }: Recording, round: number): boolean {
  return frames[round]?.motion?.omitted === 0;
}

export function findFlight(
  recording: Recording,
  firstRound: number,
  matches: (flight: Flight, round: number) => boolean,
): (When & { readonly flight: Flight }) | undefined {
  for (let round = firstRound; round < recording.frames.length; round++) {
    const flight = flightsIn(recording, round).find((each) => matches(each, round));
    if (flight !== undefined) return { round, at: flight.arrive, flight };
  }
  return undefined;
}

/** The message that caused a change, if it was recorded. */
export function causeOf(recording: Recording, change: Change): Flight[] {
  const isCause = ({ from, to, arrive, news }: Flight): boolean =>
    from === change.from &&
    to === change.node &&
    arrive === change.at &&
    news.some(({ about }) => about === change.about);
  return flightsIn(recording, change.round).filter(isCause).slice(0, 1);
}

export function nameNodes(ids: readonly NodeId[]): string {
  return nodesText([...new Set(ids)]);
}

export function counted(count: number, singular: string, plural = `${singular}s`): string {
  return `${count.toLocaleString('en')} ${count === 1 ? singular : plural}`;
}

/** For example, `38 of 1,000 nodes`. */
export function outOf(part: number, whole: number, noun: string): string {
  return `${part.toLocaleString('en')} of ${counted(whole, noun)}`;
}
