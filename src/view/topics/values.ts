import type { Series } from '../../terminal/chart.ts';
import { inline, join, line, type Span } from '../../platform/text/line.ts';
import { roundAxes, sharesUpTo } from '../figures.ts';
import type { Recording } from '../../recording/recording.ts';
import { symbolOf } from '../glyphs.ts';
import { knowerWords, newcomers, SPREAD_SIGNS, spreadNews, trafficSentence, valueWithVersion } from './spread.ts';
import type { Curves, Figure, Topic } from './topic.ts';
import { valueGroups, VALUES_VIEW } from '../../recording/views/values.ts';
import { liveNodes } from '../../recording/reading.ts';
import { valueText } from '../../host/node/notation.ts';


/** Several values of one key: who holds which. */
export const VALUES: Topic = {
  note: 'The count is for the most common value. The higher version wins, and the writer ID decides between equal versions.',
  signs: SPREAD_SIGNS,
  order: 'heard',
  ramp: '. no value   a b ... all hold that value   / mixed',
  curves,
  figures,
  news: (_, frame) => spreadNews(frame),
  nodeWords: (film, frame, node) => knowerWords(film, frame, node, true),
  key: (film) => valueGroups(film).map(({ role, value, label }) => `${valueShape(role).text} is ${value === undefined ? label : valueWithVersion(film, film.values[value]!)}`).join(', '),
  story: (film, frame) => [
    [...valueGroups(film).map(({ role, counts }) => `${counts[frame.round]} hold ${valueShape(role).text}`), `${frame.susceptible} empty`].join(', '),
    newcomers(frame),
    trafficSentence(film, frame),
  ],
};

/** The letter that stands for a group of values, and its style. */
function valueShape(role: number): Span {
  return symbolOf(role, false);
}

function figures(film: Recording, position: number): Figure[] {
  const frame = film.frames[position]!;
  // A real cluster's header has its traffic, and its caption has the result.
  if (film.cluster !== undefined) return [];
  const most = frame.holders.reduce((top, count) => Math.max(top, count), 0);
  const common = valueText(film.values[frame.holders.indexOf(most)] ?? '', film.values);
  const progress = most === 0 ? 'no values' : `${most} of ${liveNodes(film, frame)} nodes hold ${common}`;
  const isFinal = position === film.frames.length - 1;
  return [{ words: [inline(isFinal ? VALUES_VIEW.summary(film, frame)[0]! : progress)], repeatsLegend: true }, { words: VALUES_VIEW.counts(film, frame) }];
}

/** How many hold each value, one on top of the other. */
function curves(film: Recording, position: number, unicode: boolean): Curves {
  let stacked: number[] = [];
  const series = VALUES_VIEW.chart(film).series.map(({ counts }, i): Series => {
    const { text, style } = valueShape(i);
    stacked = counts.map((count, round) => count + (stacked[round] ?? 0));
    return { values: sharesUpTo(stacked, position, film.scenario.nodes), style, shape: i % 2 === 0 ? 'solid' : 'sparse', sign: text };
  });
  const groups = valueGroups(film);
  const names = series.map(({ shape, sign, style }, i) => {
    const { value } = groups[i]!;
    const name = value === undefined ? 'others' : inline(valueText(film.values[value]!, film.values));
    return line(`${unicode ? (shape === 'solid' ? '⣿' : '⡂') : sign} ${name}  `, style);
  });
  return { title: join(...names), series: series.reverse(), axes: roundAxes(film) };
}
