import { firstColumns } from '../../terminal/width.ts';
import type { Series } from '../../terminal/chart.ts';
import { inline, join, line, type Span, type Style } from '../../terminal/line.ts';
import { roundAxes, sharesUpTo } from '../figures.ts';
import { CRASHED, FRESH, STATE_BITS, SUSCEPTIBLE, type Recording, type Frame } from '../../recording/recording.ts';
import { DOWN, downEntry, STATES, type Glyphs } from '../glyphs.ts';
import { knowerWords, newcomers, SPREAD_SIGNS, spreadNews, trafficSentence, valueWithVersion } from './spread.ts';
import type { Curves, Figure, Topic } from './topic.ts';
import { groupOf, valueGroups, valueName, VALUES_VIEW } from '../../recording/views/values.ts';
import { liveNodes, valueIn } from '../../recording/reading.ts';

/** Several values of one key: who holds which. */
export const VALUES: Topic = {
  note: 'The count is for the most common value. The higher version wins, and your tie-breaker decides between equal versions.',
  signs: SPREAD_SIGNS,
  order: 'teller',
  glyphs: valueGlyphs,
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

const LETTERS = 'abcdefg+';
const VALUE_STYLES: readonly Style[] = ['infective', 'removed', 'suspect', 'other'];

/** The letter that stands for a group of values, and its style. */
export function valueShape(index: number): Span {
  return { text: LETTERS[index]!, style: VALUE_STYLES[index % VALUE_STYLES.length]! };
}

function valueGlyphs(film: Recording, frame: Frame): Glyphs {
  const { cells } = frame;
  const shape = (cell: number): Span => {
    const value = groupOf(film, cell);
    if (value === undefined) return STATES[SUSCEPTIBLE]!;
    const { text, style } = valueShape(value);
    return (cell & STATE_BITS) === FRESH ? { text: text.toUpperCase(), style } : { text, style };
  };
  return {
    of: (node) => ((cells[node]! & CRASHED) !== 0 ? DOWN : shape(cells[node]!)),
    ofMany: (nodes) => {
      const first = cells[nodes[0]!]!;
      if (nodes.some((node) => valueIn(cells[node]!) !== valueIn(first))) return { text: '/', style: 'other' };
      return shape(first & ~STATE_BITS);
    },
    legend: [
      ...valueGroups(film).map(({ role, label, counts }) => ({
        ...valueShape(role),
        meaning: inline(label),
        short: inline(label).replace(/"(.*)"/, (_, value: string) => `"${firstColumns(value, 6)}"`),
        count: counts[frame.round]!,
      })),
      { ...STATES[SUSCEPTIBLE]!, meaning: 'no value', short: 'none', count: frame.susceptible },
      { text: 'A', style: 'plain', meaning: 'uppercase: new', short: 'new', count: frame.fresh },
      ...downEntry(film, frame),
    ],
    ramp: '. no value   a b ... all hold that value   / mixed',
  };
}

function figures(film: Recording, position: number): Figure[] {
  const frame = film.frames[position]!;
  const most = frame.holders.reduce((top, count) => Math.max(top, count), 0);
  const common = valueName(film.values[frame.holders.indexOf(most)] ?? '');
  const progress = most === 0 ? 'no values' : `${most} of ${liveNodes(film, frame)} hold ${common}`;
  const isFinal = position === film.frames.length - 1;
  return [{ words: [inline(isFinal ? VALUES_VIEW.summary(film, frame)[0]! : progress)] }, { words: VALUES_VIEW.counts(film, frame) }];
}

/** How many hold each value, one on top of the other. */
function curves(film: Recording, position: number, unicode: boolean): Curves {
  let stacked: number[] = [];
  const series = VALUES_VIEW.chart(film).series.map(({ counts }, i): Series => {
    const { text, style } = valueShape(i);
    stacked = counts.map((count, round) => count + (stacked[round] ?? 0));
    return { values: sharesUpTo(stacked, position, film.scenario.nodes), style, shape: i % 2 === 0 ? 'solid' : 'sparse', sign: text };
  });
  const names = series.map(({ shape, sign, style }) => line(`${unicode ? (shape === 'solid' ? '⣿ ' : '⡂ ') : ''}${sign}  `, style));
  return { title: join(line('nodes per value: ', 'dim'), ...names), series: series.reverse(), axes: roundAxes(film) };
}
