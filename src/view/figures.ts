import type { Axes } from '../terminal/chart.ts';
import { cut, line, type Line } from '../terminal/line.ts';
import type { Recording } from '../recording/recording.ts';
import type { Figure } from './topics/topic.ts';

/** All nodes over all rounds. */
export function roundAxes({ frames, scenario }: Recording): Axes {
  return { points: frames.length, top: String(scenario.nodes), from: '0', to: String(frames.at(-1)!.round), name: 'round' };
}

export function sharesUpTo(counts: readonly number[], position: number, top: number): number[] {
  return counts.slice(0, position + 1).map((count) => count / top);
}

/** As many of the words as fit. */
export function figureRow({ words, style = 'plain' }: Figure, columns: number): Line {
  let text = '';
  for (const word of words) {
    const next = text === '' ? ` ${word}` : `${text}   ${word}`;
    if (text !== '' && next.length > columns) break;
    text = next;
  }
  return cut(line(text, style), columns);
}
