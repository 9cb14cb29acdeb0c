import { describeWinner, REPLICAS_VIEW } from '../../recording/views/values.ts';
import { inline } from '../../platform/text/line.ts';
import { lineChart } from '../figures.ts';
import { knowerWords, newcomers } from './spread.ts';
import type { Topic } from './topic.ts';

/** One key under a protocol whose messages are opaque, so that none of them can be called redundant. */
export const REPLICAS: Topic = {
  note:
    'Each node shows what read returns for one key: # for the winning update so far, ' +
    'and a letter for each outdated one. Message counts cover all keys.',
  signs: { screen: '(> delivered  ! lost)', plain: '3>7 delivered, 3!7 lost', duplicates: false, kinds: true },
  order: 'heard',
  ramp: '# winning update   a b ... outdated   . no value   / mixed',
  curves: lineChart,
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
