/** What the network shows during a key moment. Every front end draws this. */
import { ROUND } from '../../host/node/round.ts';
import { withChanges, withoutRoutine, type Card, type CardEntry } from '../cards/card.ts';
import { changesAt, entriesAt } from '../cards/card-log.ts';
import { isDown } from '../reading.ts';
import type { Flight, Recording } from '../recording.ts';
import { bright } from '../views/messages.ts';
import type { RoundScene } from '../views/scene.ts';
import type { SceneMessage } from '../views/view.ts';
import type { Moment } from './moment.ts';

/** More faint messages would hide the bright one. */
const MAX_FAINT = 6;

export interface Spotlight {
  readonly moment: Moment;
  /** How many legs have been flown: 1.5 is halfway through the second. */
  readonly flown: number;
  /** The time whose node states are shown, in milliseconds since the start of the round. */
  readonly at: number;
}

export interface MovingMessage extends SceneMessage {
  /** 0 when it leaves, and 1 when it arrives or is lost. */
  readonly progress: number;
  /** Its label is drawn beside it. */
  readonly isLabeled?: boolean;
}

/** The current leg is bright. Earlier legs and other news that arrives with it are faint, and the rest is left out. */
export function spotlightMessages(scene: RoundScene, { moment: { legs, at }, flown }: Spotlight): MovingMessage[] {
  const current = Math.min(Math.floor(flown), legs.length - 1);
  const progressOf = ({ outcome }: Flight, leg: number): number =>
    Math.min(1, flown - leg) * (outcome === 'under way' ? 0.5 : 1);
  const featured = legs.slice(0, current + 1).flatMap((leg, index) =>
    leg.flights.map((flight, position): MovingMessage => ({
      ...bright(leg, flight),
      flight,
      isFaint: index < current,
      isSelected: false,
      progress: progressOf(flight, index),
      isLabeled: index === current && position === 0,
    })),
  );
  if (legs.length !== 1 || flown >= 1) return featured;
  const others = scene.messages
    .filter(({ flight, isFaint }) => !isFaint && flight.arrive === at && flight.news.length > 0)
    .filter(({ flight }) => !legs[0]!.flights.includes(flight))
    .slice(0, MAX_FAINT);
  return [...others.map((message) => ({ ...message, isFaint: true, progress: flown })), ...featured];
}

/** The cards of the nodes that a moment names, without those that have nothing to show. They change on arrival. */
export function spotlightCards({ cards, frames }: Recording, { moment, flown }: Spotlight): Card[] {
  if (cards === undefined) return [];
  const { round, about, nodes, legs } = moment;
  const flights = legs.flatMap((each) => each.flights).filter(({ outcome }) => outcome !== 'under way');
  const at = Math.min(ROUND - 1, Math.max(moment.at, ...flights.map(({ arrive }) => arrive)));
  return nodes.flatMap((node, index) => {
    const [before, after] = [at - 1, at].map((offset) => {
      const entries = entriesAt(cards, node, about, round * ROUND + offset);
      return index === 0 && legs.length > 0 ? entries : withoutRoutine(entries);
    }) as [CardEntry[], CardEntry[]];
    if (isDown(frames[round]!, node)) return { node, entries: [], isDown: true };
    // A second change at the same time may have undone the one that the caption tells of.
    if (about !== undefined && changesAt(cards, node, about, round * ROUND + at) > 1) return [];
    const entries = flown < legs.length ? before : withChanges(before, after);
    return after.length === 0 ? [] : { node, entries };
  });
}
