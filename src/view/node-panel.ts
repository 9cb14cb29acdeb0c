import type { NodeId } from '../gossip/types.ts';
import { cut, line, type Line } from '../terminal/line.ts';
import type { Recording, Frame } from '../recording/recording.ts';
import { topicOf } from './topics/topics.ts';

/** Two rows about one node: what it is and who told it when; whom it told. */
export function nodeRows(film: Recording, frame: Frame, node: NodeId, columns: number): Line[] {
  return topicOf(film).nodeWords(film, frame, node).map((text, i) => {
    const shown = text.length > columns - 2 ? `${text.slice(0, Math.max(0, columns - 5))}...` : text;
    return cut(line(` ${shown}`, i === 0 ? 'bold' : 'plain'), columns);
  });
}
