import type { NodeId } from '../../gossip/types.ts';
import { join, line, plural, type Span } from '../../terminal/line.ts';
import type { Film, Frame } from '../film/film.ts';
import { messagesOf, shareOf, sharesOf, type Share } from '../film/reading.ts';
import { downEntry, type Glyphs, type Signs } from '../glyphs.ts';
import type { Order } from '../order.ts';
import type { Curves, Figure, Topic } from './topic.ts';

/** Who calls whom, and how evenly the calls fall. */
export const CALLS: Topic = {
  name: 'calls',
  messages: 'all',
  keeps: 'calls',
  note: '"Too rarely" and "too often" mark counts that uniform random selection would almost never produce.',
  signs: { screen: '(3>7: 3 picks 7)', plain: '3>7 delivered, 3!7 lost', duplicates: false, kinds: false },
  order: 'number',
  glyphs: callGlyphs,
  trace,
  traceHeading: 'picks per round',
  traceKey: 'digits count picks, . means none',
  layout,
  orderWords: (order) => (order === 'heard' ? 'most picked first' : undefined),
  curves,
  figures,
  news: (_, { now: { sent, lost }, callers }) => ({ rest: [`${plural(sent, 'message')} from ${plural(callers, 'node')}`, ...(lost > 0 ? [`${lost} lost`] : [])] }),
  nodeWords: callerWords,
  story: (_, frame) => {
    const { mean, least, most, never } = sharesOf(frame);
    return [
      `${plural(frame.now.sent, 'message')} from ${plural(frame.callers, 'node')}, ${never} not picked yet, mean ${mean.toFixed(1)}, min ${frame.called[least]} (node ${least}), max ${frame.called[most]} (node ${most})`,
    ];
  },
  summary: (_, last) => {
    const { mean, deviation, never, neglected, favoured } = sharesOf(last);
    return `end: ${never} never picked, ${neglected} picked too rarely, ${favoured} too often. Uniform selection picks each node ${mean.toFixed(1)} times on average (standard deviation ${deviation.toFixed(1)}).`;
  },
};

const SHARES: Record<Share, Span> = {
  fair: { text: '.', style: 'susceptible' },
  never: { text: '0', style: 'suspect' },
  neglected: { text: '-', style: 'removed' },
  favoured: { text: '+', style: 'dead' },
};

function callGlyphs(film: Film, frame: Frame): Glyphs {
  const { called } = frame;
  const shares = sharesOf(frame);
  const end = film.frames.at(-1)!;
  const worst = (nodes: readonly NodeId[]): Share => {
    let found: Share = 'fair';
    for (const node of nodes) {
      const share = shareOf(called[node]!, shares);
      if (share === 'neglected' || share === 'favoured') return share;
      if (share === 'never') found = share;
    }
    return found;
  };
  return {
    of: (node) => SHARES[shareOf(called[node]!, shares)],
    ofMany: (nodes) => SHARES[worst(nodes)],
    number: (node) => called[node]!,
    digits: String(end.called[sharesOf(end).most]!).length,
    heading: 'number: times picked',
    legend: [
      { ...SHARES.fair, meaning: 'as expected', short: 'ok', count: called.length - shares.never - shares.neglected - shares.favoured },
      { ...SHARES.never, meaning: 'never picked', short: 'never', count: shares.never },
      { ...SHARES.neglected, meaning: 'too rarely', short: 'few', count: shares.neglected },
      { ...SHARES.favoured, meaning: 'too often', short: 'many', count: shares.favoured },
      ...downEntry(film, frame),
    ],
    ramp: '. as expected   0 some never picked   - too rarely   + too often',
  };
}

function figures(film: Film, position: number): Figure[] {
  const frame = film.frames[position]!;
  const { never, mean, least, most, deviation, spread } = sharesOf(frame);
  const { called } = frame;
  const reached = never === 0 ? 'every node was picked' : `${plural(never, 'node')} never picked`;
  return [
    { words: [reached, `mean ${mean.toFixed(1)}`, `min ${called[least]} (node ${least})`, `max ${called[most]} (node ${most})`] },
    {
      words: [
        `${frame.total.sent} picks`,
        `standard deviation ${spread.toFixed(1)} (about ${deviation.toFixed(1)} if uniform)`,
        ...(frame.total.lost > 0 ? [`lost ${frame.total.lost}`] : []),
      ],
    },
  ];
}

/** How often each node was called, beside the mean: a flat line is fair. */
function curves(film: Film, position: number, _about: undefined, unicode: boolean): Curves {
  const { called } = film.frames[position]!;
  const { mean, most } = sharesOf(film.frames[position]!);
  const top = Math.max(1, called[most]!);
  const last = called.length - 1;
  return {
    title: join(line('times picked, by node', 'infective'), line(unicode ? '  ⠂⠂ mean' : '  - mean')),
    series: [
      { values: Array.from(called, (count) => count / top), style: 'infective', shape: 'solid', sign: '#' },
      { values: new Array<number>(called.length).fill(mean / top), style: 'plain', shape: 'dots', sign: '-' },
    ],
    axes: { points: called.length, top: String(top), from: '0', to: String(last), name: 'node' },
  };
}

/** How often each node was called in one round. Stripes are nodes that are called again and again, or never. */
function trace(film: Film, frame: Frame): Signs {
  const before = film.frames[frame.round - 1]?.called;
  const count = (node: NodeId): number => frame.called[node]! - (before?.[node] ?? 0);
  // Chance alone makes some busy rounds. Only what is far above the mean is bright, so that a stripe is seen.
  const much = (2 * frame.now.sent) / frame.called.length + 2;
  const sign = (calls: number): Span =>
    calls < 0.5 ? SHARES.fair : { text: calls >= 9.5 ? '9' : String(Math.round(calls)), style: calls > much ? 'fresh' : 'susceptible' };
  return { of: (node) => sign(count(node)), ofMany: (nodes) => sign(nodes.reduce((sum, node) => sum + count(node), 0) / nodes.length) };
}

/** In place of hearing: who is called most comes first. */
function layout(film: Film, order: Order): NodeId[] | undefined {
  if (order !== 'heard') return undefined;
  const { called } = film.frames.at(-1)!;
  return Array.from(called.keys()).sort((a, b) => called[b]! - called[a]! || a - b);
}

function callerWords(film: Film, frame: Frame, node: NodeId): [string, string] {
  const messages = messagesOf(film, frame);
  const calls = messages.filter(({ from }) => from === node).map(({ to }) => to);
  const callers = messages.filter(({ to }) => to === node).map(({ from }) => from);
  return [
    `node ${node}: picked ${plural(frame.called[node]!, 'time')} so far (mean ${sharesOf(frame).mean.toFixed(1)})`,
    `this round: sent to ${calls.join(' ') || 'none'}; picked by ${callers.join(' ') || 'none'}`,
  ];
}
