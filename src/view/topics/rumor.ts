import type { Series } from '../../terminal/chart.ts';
import { join, line } from '../../platform/text/line.ts';
import { percent } from '../../platform/text/brief.ts';
import { roundAxes, sharesUpTo } from '../figures.ts';
import type { Recording, Frame } from '../../recording/recording.ts';
import { decays, knownByAll, liveNodes } from '../../recording/reading.ts';
import { knowerWords, newcomers, SPREAD_SIGNS, spreadNews, trafficSentence } from './spread.ts';
import type { Curves, Figure, Topic } from './topic.ts';
import { RUMOR_VIEW, theoryOf } from '../../recording/views/rumor.ts';

/** One rumor: who knows it, who still tells it. */
export const RUMOR: Topic = {
  note: '"theory" is the mean-field curve: the expected number of nodes reached if nodes never stop spreading the rumor.',
  signs: SPREAD_SIGNS,
  order: 'heard',
  ramp: '. none reached   1-9 tenths   # all   o all, none spreading',
  curves,
  figures,
  news: (_, frame) => spreadNews(frame),
  nodeWords: (film, frame, node) => knowerWords(film, frame, node, false),
  story,
};

function figures(film: Recording, position: number): Figure[] {
  const frame = film.frames[position]!;
  const nodes = liveNodes(film, frame);
  const all = knownByAll(film);
  const known = all !== undefined && frame.round >= all ? `all reached in round ${all}` : `${frame.knowing} of ${nodes} nodes reached`;
  const over = position === film.frames.length - 1 && (film.ending === 'silent' || film.ending === 'quiet');
  const left = over && frame.susceptible > 0 ? [`${frame.susceptible} missed (residue)`] : [];
  return [{ words: [known, percent(frame.knowing / Math.max(1, nodes)), ...left], repeatsLegend: true }, { words: RUMOR_VIEW.counts(film, frame) }];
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
      title: join(line(unicode ? '⠤⠤ reached' : '* reached', 'infective'), film.scenario.server > 0 ? [] : line(unicode ? '  ⠂⠂ theory' : '  - theory  = both')),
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
      line(unicode ? '⣿ hot' : '# hot', 'infective'),
      line(unicode ? '  ⡂ cooled' : '  o cooled', 'removed'),
      line(unicode ? '  ⠂ theory' : '  - theory'),
    ),
    series,
    axes: roundAxes(film),
  };
}

function story(film: Recording, frame: Frame): string[] {
  const nodes = liveNodes(film, frame);
  const expected = theoryOf({ ...film.scenario, rounds: frame.round })[frame.round] ?? 0;
  const hasDecay = film.features.includes('decay') || decays(film);
  const states = hasDecay ? `${frame.infective} hot, ${frame.removed} cooled` : `${frame.infective} spreading`;
  const reached = `${frame.knowing} of ${nodes} reached`;
  const share = percent(frame.knowing / Math.max(1, nodes));
  return [
    film.scenario.server > 0
      ? `${reached} (${share}), ${frame.fresh} new`
      : `${reached} (${share}, theory${hasDecay ? ' without decay' : ''} ${percent(expected)}), ${frame.fresh} new, ${states}`,
    newcomers(frame),
    trafficSentence(film, frame),
  ];
}
