import type { NodeId } from '../../gossip/types.ts';
import type { Series } from '../../terminal/chart.ts';
import { inline, join, line, plural, type Span } from '../../terminal/line.ts';
import { percent } from '../../platform/text/brief.ts';
import { roundAxes } from '../figures.ts';
import { CRASHED, FRESH, type Film, type Frame } from '../film/film.ts';
import { beliefsAbout, isDown, subjectOf } from '../film/reading.ts';
import { DOWN, STATES, tenths, type Glyphs } from '../glyphs.ts';
import { named } from '../words.ts';
import { believerWords, denialsOf, hasSuspects, upOrPaused } from './believer.ts';
import type { Curves, Figure, Topic } from './topic.ts';

/** Who is believed dead, by whom, and whether it is true. */
export const BELIEFS: Topic = {
  name: 'beliefs',
  messages: 'all',
  keeps: 'beliefs',
  note: 'The grid shows each node\'s view of one member; "is up" and "is DOWN" give its actual state. Select another suspected or dead node to switch to it. False positives and suspicions are counted in pairs: 3 nodes that each consider 2 live nodes dead make 6 false positives.',
  signs: { screen: '(> delivered  ! lost)', plain: '3>7 delivered, 3!7 lost', duplicates: false, kinds: true },
  order: 'heard',
  about: subjectOf,
  glyphs: beliefGlyphs,
  curves,
  figures,
  news: (film, frame) => {
    const kinds = kindWords(film, frame);
    return { told: 'new', rest: [...(kinds.length === 0 ? ['nothing'] : kinds), ...(frame.now.lost > 0 ? [`${frame.now.lost} lost`] : [])] };
  },
  nodeWords: believerWords,
  story: (film, frame) => [
    ...film.subjects.map((subject) => beliefSentence(film, frame, subject)),
    denialSentence(film, frame),
    ...writtenWords(film, frame),
    `sent ${kindWords(film, frame).join(', ') || 'nothing'}, ${frame.now.lost} lost`,
  ],
  summary,
};

/** The share of those who are up that believe the one dead whom the end is about. */
function believersOf(film: Film, frame: Frame): number {
  const subject = subjectOf(film, film.frames.at(-1)!, undefined);
  if (subject === undefined) return 0;
  return (frame.opinions[film.subjects.indexOf(subject)]?.dead ?? 0) / Math.max(1, film.scenario.nodes - frame.crashed);
}

/** How many messages of each type were sent. */
function kindWords(film: Film, frame: Frame): string[] {
  return film.kinds.flatMap((kind, i) => ((frame.kinds[i] ?? 0) > 0 ? [`${frame.kinds[i]} ${inline(kind)}`] : []));
}

function beliefGlyphs(film: Film, frame: Frame, subject: NodeId | undefined): Glyphs {
  const beliefs = subject === undefined ? new Uint8Array(film.scenario.nodes) : beliefsAbout(film, subject, frame.round);
  const before = subject === undefined ? beliefs : beliefsAbout(film, subject, frame.round - 1);
  const shapes: readonly Span[] = [
    { text: '.', style: 'susceptible' },
    { text: '?', style: 'suspect' },
    { text: 'D', style: 'removed' },
  ];
  const isDown = (node: NodeId): boolean => (frame.cells[node]! & CRASHED) !== 0;
  const counts = [0, 0, 0, 0];
  for (let node = 0; node < beliefs.length; node++) {
    if (isDown(node)) continue;
    if (beliefs[node] === 2 && before[node] !== 2) counts[3]!++;
    else counts[beliefs[node]!]!++;
  }
  return {
    of: (node) => {
      if (isDown(node)) return DOWN;
      return beliefs[node] === 2 && before[node] !== 2 ? STATES[FRESH]! : shapes[beliefs[node]!]!;
    },
    ofMany: (nodes) => {
      let dead = 0;
      for (const node of nodes) if (beliefs[node] === 2) dead++;
      return tenths(dead, nodes.length);
    },
    legend: [
      { ...shapes[0]!, meaning: subject === undefined ? 'no failures seen' : `considers ${subject} alive`, short: subject === undefined ? 'alive' : `sees ${subject} alive`, count: counts[0]! },
      ...(hasSuspects(film) ? [{ ...shapes[1]!, meaning: 'suspects it', short: 'suspect', count: counts[1]! }] : []),
      { ...STATES[FRESH]!, meaning: 'just marked it dead', short: 'new', count: counts[3]! },
      { ...shapes[2]!, meaning: 'considers it dead', short: 'dead', count: counts[2]! },
      { ...DOWN, meaning: 'actually down', short: 'down', count: frame.crashed },
    ],
    ramp: 'consider it dead:  . none   1-9 tenths   # all',
  };
}

const MOST_SUBJECT_ROWS = 2;

function figures(film: Film, position: number, about: NodeId | undefined): Figure[] {
  const frame = film.frames[position]!;
  const { subjects } = film;
  const written = writtenWords(film, frame).map((words): Figure => ({ words: [words] }));
  if (about === undefined) return [{ words: ['no nodes down or declared dead'] }, ...written];
  const peak = peakOf(film, position);
  const wrong =
    frame.wrongPairs > 0
      ? `${plural(frame.wrongPairs, 'false positive')} across the cluster`
      : peak > 0
        ? `false positives: none now, ${peak} at the peak`
        : 'no false positives';
  // Who will be accused later has no row yet, but the room for it is kept.
  const concerned = subjects.filter((other) => other === about || isConcerned(film, position, other));
  const shown = [about, ...concerned.filter((other) => other !== about)].slice(0, MOST_SUBJECT_ROWS);
  const kept = Array.from<Figure>({ length: Math.min(subjects.length, MOST_SUBJECT_ROWS) - shown.length }).fill({ words: [], isDetail: true });
  return [
    ...shown.map((other) => ({ ...truthOf(film, frame, other), isDetail: other !== about })),
    {
      words: [
        wrong,
        ...(hasSuspects(film) ? [`refuted ${denialsOf(film, frame).length}`] : []),
        `sent ${frame.total.sent}`,
        `lost ${frame.total.lost}`,
      ],
      ...(frame.wrongPairs === 0 ? {} : { style: 'dead' }),
    },
    ...written,
    ...kept,
  ];
}

/** The most false positives at the end of any round so far, counted in pairs like the chart. */
function peakOf({ frames }: Film, position: number): number {
  return frames.slice(0, position + 1).reduce((peak, { wrongPairs }) => Math.max(peak, wrongPairs), 0);
}

/** Wrong beliefs and suspicions, where there are any in this film; else how the truth gets about. */
function curves(film: Film, position: number, about: NodeId | undefined, unicode: boolean): Curves {
  const shown = film.frames.slice(0, position + 1);
  const suspicions = ({ opinions }: Frame): number => opinions.reduce((sum, { suspect }) => sum + suspect, 0);
  const most = film.frames.reduce((top, frame) => Math.max(top, frame.wrongPairs, suspicions(frame)), 0);
  if (most > 0) {
    // A single mistake must not fill the picture.
    const top = Math.max(most, film.scenario.nodes);
    const wrong: Series = { values: shown.map((frame) => frame.wrongPairs / top), style: 'dead', shape: 'line', sign: '!' };
    const suspected: Series = { values: shown.map((frame) => suspicions(frame) / top), style: 'suspect', shape: 'dots', sign: '?' };
    const title = join(
      line(unicode ? '⠤⠤ false positives' : '! false positives', 'dead'),
      hasSuspects(film) ? line(unicode ? '  ⠂ suspicions' : '  ? suspicions', 'suspect') : [],
    );
    return { title, series: hasSuspects(film) ? [suspected, wrong] : [wrong], axes: { ...roundAxes(film), top: String(top) } };
  }
  const index = about === undefined ? -1 : film.subjects.indexOf(about);
  const dead: Series = { values: shown.map((frame) => (frame.opinions[index]?.dead ?? 0) / film.scenario.nodes), style: 'removed', shape: 'line', sign: '*' };
  return { title: line(about === undefined ? 'no nodes declared dead' : `nodes that consider ${about} dead`, 'dim'), series: [dead], axes: roundAxes(film) };
}

/** Does a node go down in the script, or has anybody suspected it by now? */
function isConcerned({ scenario, subjects, frames }: Film, position: number, subject: NodeId): boolean {
  const index = subjects.indexOf(subject);
  return (
    scenario.faults.some((fault) => fault.type === 'crash' && fault.node === subject) ||
    frames.slice(0, position + 1).some(({ opinions }) => (opinions[index]?.dead ?? 0) + (opinions[index]?.suspect ?? 0) > 0)
  );
}

/** What is so, and what is believed. */
function truthOf(film: Film, frame: Frame, subject: NodeId): Figure {
  const down = isDown(frame, subject);
  const { suspect, dead } = frame.opinions[film.subjects.indexOf(subject)] ?? { suspect: 0, dead: 0 };
  const alive = film.scenario.nodes - frame.crashed - suspect - dead;
  const wrong = !down && dead > 0;
  const others = [...(hasSuspects(film) ? [`${suspect} suspect it`] : []), `${alive} consider it alive`];
  return { words: [`node ${subject} is ${down ? 'DOWN' : isSlow(film, frame, subject) ? 'up but slow' : wasDown(film, frame, subject) ? 'back after a crash' : upOrPaused(film, subject)}`, `${dead} ${wrong ? 'wrongly ' : ''}consider it dead`, ...others], ...(wrong ? { style: 'dead' } : {}) };
}

function wasDown({ scenario }: Film, { round }: Frame, node: NodeId): boolean {
  return scenario.faults.some((fault) => fault.type === 'crash' && fault.node === node && fault.at <= round);
}

/** Does the network hold back what this one sends, and not what all send? */
function isSlow({ scenario }: Film, { round }: Frame, node: NodeId): boolean {
  return scenario.faults.some((fault) => fault.type === 'link' && fault.latency !== undefined && fault.from !== 'all' && fault.from.includes(node) && fault.at <= round && round < (fault.until ?? Infinity));
}

function beliefSentence(film: Film, frame: Frame, subject: NodeId): string {
  const { suspect, dead } = frame.opinions[film.subjects.indexOf(subject)] ?? { suspect: 0, dead: 0 };
  const down = isDown(frame, subject);
  if (!down && suspect + dead === 0) return '';
  const up = film.scenario.nodes - frame.crashed;
  return `node ${subject} is ${down ? 'down' : isSlow(film, frame, subject) ? 'up but slow' : 'up'}, ${dead} of ${up} consider it dead${suspect > 0 ? `, ${suspect} suspect it` : ''}${!down && dead > 0 ? ' (false positive)' : ''}`;
}

function denialSentence({ denials }: Film, { round }: Frame): string {
  const nodes = denials.filter((denial) => denial.round === round).map(({ node }) => node);
  return nodes.length === 0 ? '' : `refuted by ${named(nodes)}`;
}

/** Where clients write as well: who has heard of which value last. An empty one is a delete. */
function writtenWords({ scenario, key, values }: Film, { holders }: Frame): string[] {
  if (scenario.writes.length === 0) return [];
  const heard = values.flatMap((value, i) => ((holders[i] ?? 0) === 0 ? [] : [`${value === '' ? 'deleted' : `"${inline(value)}"`} on ${plural(holders[i]!, 'node')}`]));
  return [heard.length === 0 ? 'no value has been written yet' : `"${inline(key)}" is ${heard.join(', ')}`];
}

function summary(film: Film, last: Frame): string {
  const found =
    film.subjects.length === 0
      ? 'no node went down or was declared dead'
      : `${percent(believersOf(film, last))} of live nodes consider node ${film.subjects[0]} dead`;
  const wronged = last.wronged === 0 ? 'none' : last.wronged;
  const written = writtenWords(film, last).map((words) => ` ${words}.`);
  const remaining = last.wrongPairs === 0 ? '' : ` False positives at the end: ${last.wrongPairs}.`;
  return `end: ${found}. Live nodes declared dead during the run: ${wronged}.${remaining} ${last.total.sent} sent, ${last.total.lost} lost.${written.join('')}`;
}
