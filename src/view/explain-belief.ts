import type { NodeId } from '../gossip/types.ts';
import { cut, line, type Line, type Size } from '../platform/text/line.ts';
import { drawSequence } from './sequence/diagram.ts';
import { traceBelief } from './sequence/trace-belief.ts';
import { BELIEF_CODES, type Recording } from '../recording/recording.ts';
import { lastTold, subjectOf } from '../recording/reading.ts';

/** The peers that `node` has ever doubted by the end of `round`: first those it still doubts, each group by ID. */
export function subjectsOf(film: Recording, round: number, node: NodeId): NodeId[] {
  const beliefs = [...lastTold(film, node, round)].filter(([peer]) => peer !== -1);
  const rank = (value: number): number => Number(value === BELIEF_CODES.alive);
  return beliefs.sort(([a, one], [b, other]) => rank(one.value) - rank(other.value) || a - b).map(([peer]) => peer);
}

/** The peer that "why" starts with, and that the status line names first. Undefined if the node has doubted none. */
export function defaultSubject(film: Recording, round: number, node: NodeId): NodeId | undefined {
  const subjects = subjectsOf(film, round, node);
  const featured = subjectOf(film, film.frames[round]!, undefined);
  const beliefs = lastTold(film, node, round);
  const doubted = subjects.filter((peer) => peer !== node && beliefs.get(peer)!.value !== BELIEF_CODES.alive);
  const candidates = doubted.length > 0 ? doubted : subjects;
  return candidates.find((peer) => peer === featured) ?? candidates[0];
}

/** Draws the messages that caused a node's value, or its belief `about` a peer, at the end of a round. */
export function whyLines(
  film: Recording,
  round: number,
  node: NodeId,
  columns?: number,
  unicode = false,
  about?: NodeId,
): Line[] {
  const frame = film.frames.findLast((each) => each.round <= round)!;
  if (frame.clients !== undefined)
    return [
      line(`Node ${node} builds its page from the keys that have reached it; there is no single update to trace.`),
    ];
  const subject = about ?? defaultSubject(film, frame.round, node) ?? subjectOf(film, frame, undefined);
  const isUnknown = about !== undefined && !subjectsOf(film, frame.round, node).includes(about);
  const reason = isUnknown ? undefined : traceBelief(film, node, frame.round, subject);
  if (reason === undefined && subject !== undefined)
    return [line(`Node ${node} has not suspected node ${subject} as of round ${frame.round}.`)];
  if (reason === undefined) return [line(`Node ${node} holds no value as of round ${frame.round}.`)];
  return [
    line(`How does node ${node} know that ${reason.belief}?`, 'bold'),
    ...reason.stories.flatMap((diagram) => [[], ...drawSequence(diagram, columns, unicode)]),
  ];
}

export interface WhyPage {
  readonly about?: NodeId | undefined;
  /** How many rows the page is scrolled down. */
  readonly scroll: number;
}

/** Draws `whyLines` as a full page. */
export function drawWhy(
  film: Recording,
  position: number,
  node: NodeId,
  { columns, rows }: Size,
  unicode = false,
  { about, scroll }: WhyPage = { scroll: 0 },
): Line[] {
  const { round } = film.frames[position]!;
  const [title = [], ...diagram] = whyLines(film, round, node, columns - 1, unicode, about);
  const space = rows - 3;
  // The diagram starts with an empty row, which a full page does without.
  const shown = diagram.slice(0, space + 1 + scroll);
  const below = diagram.length - shown.length;
  const subjects = subjectsOf(film, round, node);
  const place = subjects.indexOf(about ?? defaultSubject(film, round, node) ?? -1) + 1;
  const keys = [
    ...(subjects.length > 1 ? [`left/right belief (${place} of ${subjects.length})`] : []),
    ...(diagram.length > space + 1 ? [below > 0 ? `up/down scroll (${below} more)` : 'up/down scroll'] : []),
  ];
  const footer = keys.length === 0 ? 'press any key to go back' : `${keys.join('  ')}  q back`;
  const page = [title, ...(space < 1 ? [] : lastRows(shown, space)), line(footer, 'dim')];
  return page.slice(0, Math.max(0, rows - 1)).map((row) => cut([{ text: ' ', style: 'plain' }, ...row], columns));
}

/** Returns undefined for a key that leaves the page. */
export function pressInWhy(
  film: Recording,
  round: number,
  node: NodeId,
  page: WhyPage,
  key: string,
  size?: Size,
): WhyPage | undefined {
  const subjects = subjectsOf(film, round, node);
  if ((key === 'left' || key === 'right') && subjects.length > 1) {
    const at = subjects.indexOf(page.about ?? defaultSubject(film, round, node)!);
    return { about: subjects.at((at + (key === 'right' ? 1 : -1)) % subjects.length), scroll: 0 };
  }
  if (key !== 'up' && key !== 'down') return undefined;
  const { length } = whyLines(film, round, node, size && size.columns - 1, false, page.about);
  const most = length + 1 - (size?.rows ?? FEWEST_ROWS);
  return { ...page, scroll: Math.max(0, Math.min(most, page.scroll + (key === 'down' ? 1 : -1))) };
}

const FEWEST_ROWS = 7;

/** The last `count` rows. If they start inside a diagram, its row of node names takes the place of the first. */
function lastRows(rows: readonly Line[], count: number): Line[] {
  const first = Math.max(0, rows.length - count);
  const names = rows.slice(0, first + 1).findLastIndex((row) => row.length === 0) + 1;
  return names < first && count > 1 ? [rows[names]!, ...rows.slice(first + 1)] : rows.slice(first);
}
