import { inline, line, type Span } from '../../terminal/line.ts';
import { roundAxes, sharesUpTo } from '../figures.ts';
import type { Recording, Frame } from '../../recording/recording.ts';
import { isDown, latestHolders } from '../../recording/reading.ts';
import { DOWN, downEntry, type Glyphs, type Entry } from '../glyphs.ts';
import { knowerWords, newcomers } from './spread.ts';
import type { Curves, Topic } from './topic.ts';
import { describeWinner, groupOf, REPLICAS_VIEW, valueGroups } from '../../recording/views/values.ts';
import { valueShape } from './values.ts';

const WINNER: Span = { text: '#', style: 'good' };
const NO_VALUE: Span = { text: '.', style: 'susceptible' };

/** One key under a protocol whose messages are opaque, so that none of them can be called redundant. */
export const REPLICAS: Topic = {
  note:
    'Each node shows what read returns for one key: # for the winning update so far, ' +
    'and a letter for each outdated one. Message counts cover all keys.',
  signs: { screen: '(> delivered  ! lost)', plain: '3>7 delivered, 3!7 lost', duplicates: false, kinds: true },
  order: 'teller',
  glyphs,
  curves,
  figures(film, position) {
    const frame = film.frames[position]!;
    return [{ words: [inline(describeWinner(film, frame))] }, { words: REPLICAS_VIEW.counts(film, frame) }];
  },
  news: (_, { now }) => ({ told: 'new', rest: [`${now.sent} sent`, `${now.lost} lost`] }),
  nodeWords: (film, frame, node) => knowerWords(film, frame, node, true, 'replica'),
  story: (film, frame) => [
    inline(describeWinner(film, frame)),
    newcomers(frame),
    `${frame.now.sent} sent, ${frame.now.lost} lost`,
  ],
};

function glyphs(film: Recording, frame: Frame): Glyphs {
  const entries = valueGroups(film).map(({ role, value, label, counts }): Entry => {
    const wins = value === frame.latest;
    const shape: Span = wins ? WINNER : { text: valueShape(role).text, style: 'suspect' };
    const meaning = wins ? `${label}, wins` : label;
    return { ...shape, meaning, short: meaning, count: counts[frame.round]! };
  });
  const of = (node: number): Span =>
    isDown(frame, node) ? DOWN : (entries[groupOf(film, frame.cells[node]!) ?? -1] ?? NO_VALUE);
  return {
    of,
    ofMany: (nodes) =>
      nodes.every((node) => of(node) === of(nodes[0]!)) ? of(nodes[0]!) : { text: '/', style: 'other' },
    legend: [
      ...entries,
      { ...NO_VALUE, meaning: 'no value', short: 'none', count: frame.susceptible },
      ...downEntry(film, frame),
    ],
    ramp: '# winning update   a b ... outdated   . no value   / mixed',
  };
}

function curves(film: Recording, position: number): Curves {
  const values = sharesUpTo(film.frames.map(latestHolders), position, film.scenario.nodes);
  const series = [{ values, style: 'good', shape: 'line', sign: '#' } as const];
  return { title: line('nodes with the winning update', 'dim'), series, axes: roundAxes(film) };
}
