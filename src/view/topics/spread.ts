import type { NodeId } from '../../gossip/types.ts';
import { inline, plural } from '../../terminal/line.ts';
import { CRASHED, FRESH, INFECTIVE, REMOVED, STATE_BITS, VALUE_BITS, VALUE_SHIFT, type Film, type Frame } from '../film/film.ts';
import { isDown, toldBy } from '../film/reading.ts';
import { wayTo, wayWords } from '../order.ts';
import { named } from '../words.ts';
import { percent } from '../../platform/text/brief.ts';
import type { MessageSigns, News } from './topic.ts';

/** What the topics say alike in which something spreads: one rumor, or several values. */
export const SPREAD_SIGNS: MessageSigns = {
  screen: '(> new  = redundant  ! lost)',
  plain: '3>7 new, 3=7 redundant, 3!7 lost',
  duplicates: true,
  kinds: false,
};

export function spreadNews({ now: { duplicates, lost, others } }: Frame): News {
  const rest = [`${duplicates} redundant`, ...(lost > 0 ? [`${lost} lost`] : []), ...(others > 0 ? [plural(others, 'response')] : [])];
  return { told: 'new', rest };
}

/** The messages since the start. */
export function trafficWords(film: Film, { total: { sent, doubled, duplicates, lost } }: Frame): string[] {
  const wasted = sent === 0 ? '' : ` (${percent(duplicates / (sent + doubled))})`;
  const twice = doubled === 0 ? [] : [`duplicated ${doubled}`];
  return [`sent ${sent} (${(sent / film.scenario.nodes).toFixed(2)} per node)`, ...twice, `redundant ${duplicates}${wasted}`, `lost ${lost}`];
}

export function trafficSentence({ now: { sent, doubled, duplicates, lost } }: Frame): string {
  return `${sent} sent, ${doubled === 0 ? '' : `${doubled} duplicated, `}${duplicates} redundant, ${lost} lost`;
}

export function newcomers(frame: Frame): string {
  const fresh: NodeId[] = [];
  for (let node = 0; node < frame.cells.length; node++) {
    if ((frame.cells[node]! & STATE_BITS) === FRESH && (frame.cells[node]! & CRASHED) === 0) fresh.push(node);
  }
  return fresh.length === 0 ? '' : `new: ${named(fresh)}`;
}

/** A value in quotes. An empty value marks a deleted key. */
export function valueName(value: string): string {
  return value === '' ? 'the delete' : `"${inline(value)}"`;
}

/** The value with its version and writer, provided that only one write has that value. */
export function valueWithVersion({ scenario, key }: Film, value: string): string {
  const [write, another] = scenario.writes.filter((each) => each.key === key && each.value === value);
  if (write === undefined || another !== undefined) return valueName(value);
  return `${valueName(value)} (v${write.version} by ${write.node})`;
}

const STATE_WORDS: Record<number, string> = { [FRESH]: 'new this round', [INFECTIVE]: 'infective', [REMOVED]: 'removed' };

/** `withValue`: also which of several values it holds. `role` replaces the epidemic state. */
export function knowerWords(film: Film, frame: Frame, node: NodeId, withValue: boolean, role?: string): [string, string] {
  const cell = frame.cells[node]!;
  // Beside a value, "removed" would read as "deleted".
  const word = withValue && (cell & STATE_BITS) === REMOVED ? 'quiet' : STATE_WORDS[cell & STATE_BITS];
  const state = `${isDown(frame, node) ? 'down, ' : ''}${role ?? word ?? 'susceptible'}`;
  const way = wayTo(film, node, frame.round);
  const value = (cell >> VALUE_SHIFT) & VALUE_BITS;
  const holds = withValue && value > 0 ? `, holds ${valueWithVersion(film, film.values[value - 1]!)}` : '';
  const how = way.length === 0 ? 'not reached yet' : way.length === 1 ? `received a client write in round ${way[0]!.round}` : `heard it ${wayWords(way)}`;
  const others = toldBy(film, node, frame.round);
  return [`node ${node}: ${state}${holds}, ${how}`, others.length === 0 ? 'has not informed any peers' : `informed ${others.join(' ')}`];
}
