import type { Update } from '../../gossip/types.ts';
import type { TraceListener } from '../../host/node/trace.ts';
import { inline, line, type Span } from '../../terminal/line.ts';
import { roundAxes } from '../figures.ts';
import { CRASHED, VALUE_BITS, VALUE_SHIFT, type Film, type Frame } from '../film/film.ts';
import { isDown } from '../film/reading.ts';
import { DOWN, downEntry, type Glyphs } from '../glyphs.ts';
import { knowerWords, newcomers } from './spread.ts';
import type { Curves, Topic } from './topic.ts';

const WINNER: Span = { text: '#', style: 'good' };
const NO_VALUE: Span = { text: '.', style: 'susceptible' };
const LETTERS = 'abcdefg';

/** One key under a protocol whose messages are opaque, so that none of them can be called redundant. */
export const REPLICAS: Topic = {
  name: 'replicas',
  messages: 'all',
  note:
    'Each node shows what read returns for one key: # for the winning update so far, ' +
    'and a letter for each outdated one. Message counts cover all keys.',
  signs: { screen: '(> delivered  ! lost)', plain: '3>7 delivered, 3!7 lost', duplicates: false, kinds: true },
  order: 'teller',
  glyphs,
  curves,
  figures(film, position) {
    const frame = film.frames[position]!;
    return [{ words: [agreement(film, frame)] }, { words: [`sent ${frame.total.sent}`, `lost ${frame.total.lost}`] }];
  },
  news: (_, { now }) => ({ told: 'new', rest: [`${now.sent} sent`, `${now.lost} lost`] }),
  nodeWords: (film, frame, node) => knowerWords(film, frame, node, true, 'replica'),
  story: (film, frame) => [agreement(film, frame), newcomers(frame), `${frame.now.sent} sent, ${frame.now.lost} lost`],
  summary: (film, last) => `end: ${agreement(film, last)}. ${last.total.sent} sent, ${last.total.lost} lost.`,
};

/** Replaces each value with its version and writer: values are long random text, and two updates can share one. */
export function withUpdateLabels(listen: TraceListener): TraceListener {
  return (event) => {
    if (event.type !== 'learned') return listen(event);
    listen({ ...event, update: { ...event.update, value: labelOf(event.update) } });
  };
}

function labelOf({ version, writer }: Pick<Update, 'version' | 'writer'>): string {
  const digits = String(version);
  return `v${digits.length > 6 ? `..${digits.slice(-3)}` : digits} by ${writer}`;
}

/** The label of the update that wins among those written up to this frame. */
function winnerIn({ scenario, key }: Film, { round }: Frame): string | undefined {
  const written = scenario.writes.filter((write) => write.key === key && write.round <= round);
  const best = written.toSorted((a, b) => a.version - b.version || a.node - b.node).at(-1);
  return best && labelOf({ version: best.version, writer: best.node });
}

/** The index in `film.values` of what a node holds, or -1. */
function heldIn(cell: number): number {
  return ((cell >> VALUE_SHIFT) & VALUE_BITS) - 1;
}

function glyphs(film: Film, frame: Frame): Glyphs {
  const winner = winnerIn(film, frame);
  const shapes = film.values.map((label, i): Span =>
    label === winner ? WINNER : { text: LETTERS[i]!, style: 'suspect' },
  );
  const of = (node: number): Span => {
    const cell = frame.cells[node]!;
    return (cell & CRASHED) !== 0 ? DOWN : (shapes[heldIn(cell)] ?? NO_VALUE);
  };
  const entries = film.values.map((label, i) => ({
    ...shapes[i]!,
    meaning: label === winner ? `${label}, wins` : label,
    short: label === winner ? `${label}, wins` : label,
    count: frame.holders[i] ?? 0,
  }));
  return {
    of,
    ofMany: (nodes) =>
      nodes.every((node) => of(node) === of(nodes[0]!)) ? of(nodes[0]!) : { text: '/', style: 'other' },
    legend: [
      ...entries,
      { ...NO_VALUE, meaning: 'no value', short: 'none', count: frame.cells.length - frame.knowing },
      ...downEntry(film, frame),
    ],
    ramp: '# winning update   a b ... outdated   . no value   / mixed',
  };
}

function curves(film: Film, position: number): Curves {
  const values = film.frames.slice(0, position + 1).map((frame) => countWinners(film, frame) / film.scenario.nodes);
  const series = [{ values, style: 'good', shape: 'line', sign: '#' } as const];
  return { title: line('nodes with the winning update', 'dim'), series, axes: roundAxes(film) };
}

function countWinners(film: Film, frame: Frame): number {
  const index = film.values.indexOf(winnerIn(film, frame) ?? '');
  return index === -1 ? 0 : frame.cells.filter((cell, node) => !isDown(frame, node) && heldIn(cell) === index).length;
}

function agreement(film: Film, frame: Frame): string {
  const winner = winnerIn(film, frame);
  if (winner === undefined) return `"${inline(film.key)}" has not been written yet`;
  const live = frame.cells.length - frame.crashed;
  return `${countWinners(film, frame)} of ${live} hold the winner for "${inline(film.key)}", ${winner}`;
}
