import type { NodeId } from '../gossip/types.ts';
import { cut, line, type Line, type Size } from '../terminal/line.ts';
import { drawColumns } from './sequence/columns.ts';
import { howItKnows } from './sequence/how-it-knows.ts';
import type { Film } from './film/film.ts';
import { subjectOf } from './film/reading.ts';

/** Why a node believes what it does at the end of a round: the few messages that have led there. */
export function whyLines(film: Film, round: number, node: NodeId, columns?: number, unicode = false): Line[] {
  const frame = film.frames.findLast((each) => each.round <= round)!;
  const subject = subjectOf(film, frame, undefined);
  const reason = howItKnows(film, node, frame.round, subject);
  if (reason === undefined && subject !== undefined)
    return [line(`Node ${node} has not suspected node ${subject} as of round ${frame.round}.`)];
  if (reason === undefined) return [line(`Node ${node} has received no updates as of round ${frame.round}.`)];
  return [
    line(`How does node ${node} know that ${reason.belief}?`, 'bold'),
    ...reason.stories.flatMap((story) => [[], ...drawColumns(story, columns, unicode)]),
  ];
}

/** The same as a page. What does not fit is the beginning: the end is what was asked for. */
export function drawWhy(film: Film, position: number, node: NodeId, { columns, rows }: Size, unicode = false): Line[] {
  const [title = [], ...story] = whyLines(film, film.frames[position]!.round, node, columns - 1, unicode);
  const room = rows - 4;
  const page = [title, ...(room < 1 ? [] : lastRows(story, room)), [], line('press any key to go back', 'dim')];
  return page.slice(0, Math.max(0, rows - 1)).map((row) => cut([{ text: ' ', style: 'plain' }, ...row], columns));
}

/** The last `count` rows. If they start inside a diagram, its row of node names takes the place of the first. */
function lastRows(rows: readonly Line[], count: number): Line[] {
  const first = Math.max(0, rows.length - count);
  const names = rows.slice(0, first + 1).findLastIndex((row) => row.length === 0) + 1;
  return names < first && count > 1 ? [rows[names]!, ...rows.slice(first + 1)] : rows.slice(first);
}
