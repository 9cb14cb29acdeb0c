import type { NodeId } from '../gossip/types.ts';
import { cut, line, type Line, type Size } from '../terminal/line.ts';
import { drawColumns } from './sequence/columns.ts';
import { howItKnows } from './sequence/how-it-knows.ts';
import type { Film } from './film/film.ts';
import { subjectOf } from './film/reading.ts';

/** Why a node believes what it does at the end of a round: the few messages that have led there. */
export function whyLines(film: Film, round: number, node: NodeId, columns?: number, unicode = false): Line[] {
  const frame = film.frames.findLast((each) => each.round <= round)!;
  const reason = howItKnows(film, node, frame.round, subjectOf(film, frame, undefined));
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
  const page = [title, ...(room < 1 ? [] : story.slice(-room)), [], line('press any key to go back', 'dim')];
  return page.slice(0, Math.max(0, rows - 1)).map((row) => cut([{ text: ' ', style: 'plain' }, ...row], columns));
}
