import type { Series } from '../../terminal/chart.ts';
import { join, line } from '../../terminal/line.ts';
import { percent } from '../../platform/text/brief.ts';
import { roundAxes, sharesUpTo } from '../figures.ts';
import { CRASHED, FRESH, INFECTIVE, REMOVED, STATE_BITS, SUSCEPTIBLE, type Recording, type Frame } from '../../recording/recording.ts';
import { decays, knownByAll, liveNodes } from '../../recording/reading.ts';
import { DOWN, downEntry, STATES, tenths, type Glyphs } from '../glyphs.ts';
import { knowerWords, newcomers, SPREAD_SIGNS, spreadNews, trafficSentence } from './spread.ts';
import type { Curves, Figure, Topic } from './topic.ts';
import { RUMOR_VIEW, theoryOf } from '../../recording/views/rumor.ts';

/** One rumor: who knows it, who still tells it. */
export const RUMOR: Topic = {
  note: '"theory" is the mean-field curve: the expected number of nodes reached if the rumor never cools (no decay).',
  signs: SPREAD_SIGNS,
  order: 'heard',
  glyphs: rumorGlyphs,
  curves,
  figures,
  news: (_, frame) => spreadNews(frame),
  nodeWords: (film, frame, node) => knowerWords(film, frame, node, false),
  story,
};

const RAMP = '. none reached   1-9 tenths   # all   o all, none hot';

function rumorGlyphs(film: Recording, frame: Frame): Glyphs {
  const { cells } = frame;
  return {
    of: (node) => ((cells[node]! & CRASHED) !== 0 ? DOWN : STATES[cells[node]! & STATE_BITS]!),
    ofMany: (nodes) => {
      let know = 0;
      let cooled = 0;
      for (const node of nodes) {
        const state = cells[node]! & STATE_BITS;
        if (state !== SUSCEPTIBLE) know++;
        if (state === REMOVED) cooled++;
      }
      if (cooled === nodes.length) return STATES[REMOVED]!;
      return tenths(know, nodes.length);
    },
    legend: [
      { ...STATES[SUSCEPTIBLE]!, meaning: 'susceptible', short: 'susc', count: frame.susceptible },
      { ...STATES[FRESH]!, meaning: 'new this round', short: 'new', count: frame.fresh },
      { ...STATES[INFECTIVE]!, meaning: 'infective', short: 'inf', count: frame.infective },
      ...(decays(film) ? [{ ...STATES[REMOVED]!, meaning: 'removed', short: 'rem', count: frame.removed }] : []),
      ...downEntry(film, frame),
    ],
    ramp: RAMP,
  };
}

function figures(film: Recording, position: number): Figure[] {
  const frame = film.frames[position]!;
  const nodes = liveNodes(film, frame);
  const all = knownByAll(film);
  const known = all !== undefined && frame.round >= all ? `all reached in round ${all}` : `${frame.knowing} of ${nodes} reached`;
  const over = position === film.frames.length - 1 && (film.ending === 'silent' || film.ending === 'quiet');
  const left = over && frame.susceptible > 0 ? [`${frame.susceptible} missed (residue)`] : [];
  return [{ words: [known, percent(frame.knowing / Math.max(1, nodes)), ...left] }, { words: RUMOR_VIEW.counts(film, frame) }];
}

/** Who knows, beside theory; where nodes lose interest, also how many have. */
function curves(film: Recording, position: number, unicode: boolean): Curves {
  const { nodes } = film.scenario;
  const { series: [reached], theory = [] } = RUMOR_VIEW.chart(film);
  const knowing = sharesUpTo(reached!.counts, position, nodes);
  const expected: Series = { values: theory.slice(0, film.frames.length), style: 'plain', shape: 'dots', sign: '-' };
  if (!decays(film)) {
    const you: Series = { values: knowing, style: 'infective', shape: 'line', sign: '*' };
    return {
      title: join(line('reached: ', 'dim'), line(unicode ? '⠤⠤ you' : '* you', 'infective'), line(unicode ? '  ⠂⠂ theory' : '  - theory  = both')),
      series: [expected, you],
      axes: roundAxes(film),
    };
  }
  const series: Series[] = [
    { values: knowing, style: 'infective', shape: 'solid', sign: '#' },
    { values: sharesUpTo(film.frames.map(({ removed }) => removed), position, nodes), style: 'removed', shape: 'sparse', sign: 'o' },
    expected,
  ];
  return {
    title: join(
      line(unicode ? '⣿ infective' : '# infective', 'infective'),
      line(unicode ? '  ⡂ removed' : '  o removed', 'removed'),
      line(unicode ? '  ⠂ theory' : '  - theory'),
    ),
    series,
    axes: roundAxes(film),
  };
}

function story(film: Recording, frame: Frame): string[] {
  const nodes = liveNodes(film, frame);
  const expected = theoryOf({ ...film.scenario, rounds: frame.round })[frame.round] ?? 0;
  return [
    `${frame.knowing} of ${nodes} reached (${percent(frame.knowing / Math.max(1, nodes))}, theory without decay ${percent(expected)}), ${frame.fresh} new, ${frame.infective} infective, ${frame.removed} removed`,
    newcomers(frame),
    trafficSentence(film, frame),
  ];
}
