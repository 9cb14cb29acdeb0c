import type { NodeId } from '../gossip/types.ts';
import { cut, line, type Line, type Size } from '../terminal/line.ts';
import { drawSequence } from './sequence/diagram.ts';
import { traceBelief } from './sequence/trace-belief.ts';
import type { Recording } from '../recording/recording.ts';
import { subjectOf } from '../recording/reading.ts';

/** Draws the messages that caused a node's belief at the end of a round. */
export function whyLines(film: Recording, round: number, node: NodeId, columns?: number, unicode = false): Line[] {
  const frame = film.frames.findLast((each) => each.round <= round)!;
  if (frame.clients !== undefined)
    return [
      line(`Node ${node} builds its page from the keys that have reached it; there is no single update to trace.`),
    ];
  const subject = subjectOf(film, frame, undefined);
  const reason = traceBelief(film, node, frame.round, subject);
  if (reason === undefined && subject !== undefined)
    return [line(`Node ${node} has not suspected node ${subject} as of round ${frame.round}.`)];
  if (reason === undefined) return [line(`Node ${node} holds no value as of round ${frame.round}.`)];
  return [
    line(`How does node ${node} know that ${reason.belief}?`, 'bold'),
    ...reason.stories.flatMap((diagram) => [[], ...drawSequence(diagram, columns, unicode)]),
  ];
}

/** Draws `whyLines` as a full page. If it is too tall, the start is dropped, because the end answers the question. */
export function drawWhy(
  film: Recording,
  position: number,
  node: NodeId,
  { columns, rows }: Size,
  unicode = false,
): Line[] {
  const [title = [], ...diagram] = whyLines(film, film.frames[position]!.round, node, columns - 1, unicode);
  const space = rows - 4;
  const page = [title, ...(space < 1 ? [] : lastRows(diagram, space)), [], line('press any key to go back', 'dim')];
  return page.slice(0, Math.max(0, rows - 1)).map((row) => cut([{ text: ' ', style: 'plain' }, ...row], columns));
}

/** The last `count` rows. If they start inside a diagram, its row of node names takes the place of the first. */
function lastRows(rows: readonly Line[], count: number): Line[] {
  const first = Math.max(0, rows.length - count);
  const names = rows.slice(0, first + 1).findLastIndex((row) => row.length === 0) + 1;
  return names < first && count > 1 ? [rows[names]!, ...rows.slice(first + 1)] : rows.slice(first);
}
