import type { Axes, Series } from '../terminal/chart.ts';
import { cut, line, join, type Line } from '../platform/text/line.ts';
import type { Recording } from '../recording/recording.ts';
import type { Figure, Curves } from './topics/topic.ts';
import { VIEWS } from '../recording/views/views.ts';
import { topOf } from '../recording/views/view.ts';
import { symbolOf } from './glyphs.ts';
import { finalRound } from '../recording/reading.ts';

/** All nodes over all rounds. */
export function roundAxes(recording: Recording): Axes {
  const last = finalRound(recording);
  return { points: last + 1, top: String(recording.scenario.nodes), from: '0', to: String(last), name: 'round' };
}

export function sharesUpTo(counts: readonly number[], position: number, top: number): number[] {
  return counts.slice(0, position + 1).map((count) => count / top);
}

/** The view's series, each as a line. */
export function lineChart(film: Recording, position: number, unicode: boolean): Curves {
  const chart = VIEWS[film.view].chart(film);
  const top = topOf(chart, film);
  const series = chart.series.map(({ role, counts }, i): Series => ({
    style: symbolOf(role, false).style,
    sign: symbolOf(role, false).text,
    shape: i === 0 ? 'line' : 'dots',
    values: sharesUpTo(counts, position, top),
  }));
  const names = series.map(({ shape, sign, style }, i) => {
    const dots = shape === 'line' ? '⠤⠤' : '⠂';
    return line(`${i === 0 ? '' : '  '}${unicode ? dots : sign} ${chart.series[i]!.label}`, style);
  });
  // Without a unit, these counts would seem to exceed the number of nodes.
  const unit = film.view === 'beliefs' && chart.outOf === undefined ? [line('node pairs: ', 'dim')] : [];
  return { title: join(...unit, ...names), series: series.reverse(), axes: { ...roundAxes(film), top: String(top) } };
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
