import type { Frame, Recording } from '../../recording/recording.ts';
import { MEMBERS_VIEW, membersIn, PRESENCE } from '../../recording/views/members.ts';
import { isDown } from '../../recording/reading.ts';
import { lineChart } from '../figures.ts';
import { BELIEFS } from './beliefs.ts';
import { believerWords } from './believer.ts';
import type { Topic } from './topic.ts';
import { named } from './words.ts';

/** Who has joined, who is gone, and who is still on the member lists. */
export const MEMBERS: Topic = {
  note:
    'Each symbol shows what became of a node, and whether all running nodes know it. A member that is gone stays ' +
    'in every digest until it is forgotten. Bytes and wasted syncs are averages over the last 20 rounds.',
  signs: BELIEFS.signs,
  order: 'number',
  ramp: 'falsely dead:  . none   1-9 tenths   # all',
  curves: lineChart,
  figures(recording, position) {
    const counts = MEMBERS_VIEW.counts(recording, recording.frames[position]!);
    return [{ words: counts.slice(0, 2) }, { words: counts.slice(2) }];
  },
  news: BELIEFS.news,
  nodeWords(recording, frame, node) {
    const state = `node ${node} ${PRESENCE[membersIn(frame).presence[node]!].meaning}`;
    return [state, isDown(frame, node) ? 'it is not running' : believerWords(recording, frame, node)[0]];
  },
  story: (recording, frame) => [...changesIn(recording, frame), MEMBERS_VIEW.counts(recording, frame).join(', ')],
};

function changesIn({ frames }: Recording, frame: Frame): string[] {
  const before = membersIn(frames[frame.round - 1]!).presence;
  const { presence } = membersIn(frame);
  return Object.entries(PRESENCE).flatMap(([state, { label }]) => {
    const nodes = [...presence.keys()].filter((node) => presence[node] === state && before[node] !== state);
    return nodes.length === 0 ? [] : [`${label}: node ${named(nodes)}`];
  });
}
