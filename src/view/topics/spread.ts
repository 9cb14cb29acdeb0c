import type { NodeId } from '../../gossip/types.ts';
import { inline, plural } from '../../platform/text/line.ts';
import { CRASHED, FRESH, INFECTIVE, REMOVED, STATE_BITS, type Recording, type Frame } from '../../recording/recording.ts';
import { decays, isDown, lastStored, toldBy, valueIn, writesOf } from '../../recording/reading.ts';
import { wayTo, wayWords } from '../order.ts';
import { named, kindWords } from './words.ts';
import type { MessageSigns, News } from './topic.ts';
import { describeLost, describeSent } from '../../recording/views/view.ts';
import { updateText, valueText } from '../../host/node/notation.ts';
import { describeAbsence } from '../../recording/views/members.ts';

/** What the topics say alike in which something spreads: one rumor, or several values. */
export const SPREAD_SIGNS: MessageSigns = {
  screen: '(> new  = redundant  ! lost)',
  plain: '3>7 new, 3=7 redundant, 3!7 lost',
  duplicates: true,
  kinds: false,
};

export function spreadNews({ now: { duplicates, lost, others } }: Frame): News {
  const rest = [`${duplicates} redundant`, ...(lost > 0 ? [`${lost} ${others > 0 ? 'lost with the key' : 'lost'}`] : []), ...(others > 0 ? [plural(others, 'other message')] : [])];
  return { told: 'new', rest };
}

export function trafficSentence(film: Recording, frame: Frame): string {
  const { doubled, duplicates, others } = frame.now;
  const kinds = others === 0 ? '' : `. sent ${kindWords(film, frame).join(', ')}`;
  return `${describeSent(film, frame.now)}, ${doubled === 0 ? '' : `${doubled} duplicated, `}${duplicates} redundant, ${describeLost(frame.now)}${kinds}`;
}

export function newcomers(frame: Frame): string {
  const fresh: NodeId[] = [];
  for (let node = 0; node < frame.cells.length; node++) {
    if ((frame.cells[node]! & STATE_BITS) === FRESH && (frame.cells[node]! & CRASHED) === 0) fresh.push(node);
  }
  return fresh.length === 0 ? '' : `new: ${named(fresh)}`;
}

/** The value with its version and writer, provided that only one write has that value. */
export function valueWithVersion(recording: Recording, value: string): string {
  const { key, values } = recording;
  const [write, another] = writesOf(recording).filter((each) => each.value === value);
  if (write === undefined || another !== undefined || value === '') return inline(valueText(value, values));
  return inline(updateText({ key, value, version: write.version, writer: write.node }));
}

/** Learners meet the word "hot" together with decay. */
function stateWords(recording: Recording): Record<number, string> {
  return { [FRESH]: 'new this round', [INFECTIVE]: recording.features.includes('decay') || decays(recording) ? 'hot' : 'spreading', [REMOVED]: 'cooled' };
}

/** `withValue`: also which of several values it holds. `role` replaces the epidemic state. */
export function knowerWords(film: Recording, frame: Frame, node: NodeId, withValue: boolean, role?: string): [string, string] {
  const cell = frame.cells[node]!;
  const states = [...(isDown(frame, node) ? [describeAbsence(frame, node)] : []), role ?? stateWords(film)[cell & STATE_BITS]].filter((word) => word !== undefined);
  if (film.cluster?.paused.includes(node)) states.unshift('paused');
  const way = wayTo(film, node, frame.round);
  const value = valueIn(cell);
  const stored = lastStored(film, node, frame.round);
  const held = (): string => (stored ? inline(updateText(stored)) : valueWithVersion(film, film.values[value]!));
  const holds = withValue && value !== -1 ? [`holds ${held()}`] : [];
  const how = way.length === 0 ? 'not reached yet' : value === -1 ? 'no longer holds a value' : way.length === 1 ? `received a client write in round ${way[0]!.round}` : `heard it ${wayWords(way)}`;
  const others = toldBy(film, node, frame.round);
  return [`node ${node}: ${[...states, ...holds, how].join(', ')}`, others.length === 0 ? 'has not informed any peers' : `informed ${others.join(' ')}`];
}
