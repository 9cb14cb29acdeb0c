import type { NodeId } from '../../gossip/types.ts';
import { plural } from '../../platform/text/line.ts';
import type { Recording, Frame } from '../../recording/recording.ts';
import { messagesOf, sharesOf } from '../../recording/reading.ts';
import type { Order } from '../order.ts';
import type { Figure, Topic } from './topic.ts';

/** Who calls whom, and how evenly the calls fall. */
export const CALLS: Topic = {
  note: 'Every node picks in every round, and the network highlights a few of them. Each bar shows how often a node was picked, and the line is the fair share. "Too rarely" and "too often" mark counts that uniform random selection would almost never produce.',
  signs: { screen: '(3>7: 3 picks 7)', plain: '3>7 delivered, 3!7 lost', duplicates: false, kinds: false },
  order: 'number',
  ramp: '. some never picked   - too rarely   + too often',
  layout,
  orderWords: (order) => (order === 'heard' ? 'most picked first' : undefined),
  figures,
  news: (_, { now: { sent, lost }, callers }) => ({ rest: [`${plural(sent, 'message')} from ${plural(callers, 'node')}`, ...(lost > 0 ? [`${lost} lost`] : [])] }),
  nodeWords: callerWords,
  story: (_, frame) => {
    const { mean, least, most, never } = sharesOf(frame);
    return [
      `${plural(frame.now.sent, 'message')} from ${plural(frame.callers, 'node')}, ${never} not picked yet, mean ${mean.toFixed(1)}, min ${frame.called[least]} (node ${least}), max ${frame.called[most]} (node ${most})`,
    ];
  },
};

function figures(film: Recording, position: number): Figure[] {
  const frame = film.frames[position]!;
  const { never, mean, least, most, deviation, spread } = sharesOf(frame);
  const { called } = frame;
  const reached = never === 0 ? 'every node was picked' : `${plural(never, 'node')} never picked`;
  return [
    { words: [reached, `mean ${mean.toFixed(1)} picks`, `min ${called[least]} (node ${least})`, `max ${called[most]} (node ${most})`] },
    {
      words: [
        `${frame.total.sent} picks`,
        `standard deviation ${spread.toFixed(1)} (about ${deviation.toFixed(1)} if uniform)`,
        ...(frame.total.lost > 0 ? [`lost ${frame.total.lost}`] : []),
      ],
    },
  ];
}

/** In place of hearing: who is called most comes first. */
function layout(film: Recording, order: Order): NodeId[] | undefined {
  if (order !== 'heard') return undefined;
  const { called } = film.frames.at(-1)!;
  return Array.from(called.keys()).sort((a, b) => called[b]! - called[a]! || a - b);
}

function callerWords(film: Recording, frame: Frame, node: NodeId): [string, string] {
  const messages = messagesOf(film, frame);
  const calls = messages.filter(({ from }) => from === node).map(({ to }) => to);
  const callers = messages.filter(({ to }) => to === node).map(({ from }) => from);
  return [
    `node ${node}: picked ${plural(frame.called[node]!, 'time')} so far (mean ${sharesOf(frame).mean.toFixed(1)})`,
    `this round: sent to ${calls.join(' ') || 'none'}; picked by ${callers.join(' ') || 'none'}`,
  ];
}
