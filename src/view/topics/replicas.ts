import { inline } from '../../terminal/line.ts';
import { VALUE_BITS, VALUE_SHIFT, type Film, type Frame } from '../film/film.ts';
import { isDown } from '../film/reading.ts';
import { knowerWords, newcomers } from './spread.ts';
import type { Topic } from './topic.ts';
import { VALUES } from './values.ts';

/** One key under a protocol whose messages are opaque, so that none of them can be called redundant. */
export const REPLICAS: Topic = {
  ...VALUES,
  name: 'replicas',
  messages: 'all',
  note: 'Each node shows what read returns for one key. Message counts cover all keys.',
  signs: { screen: '(> delivered  ! lost)', plain: '3>7 delivered, 3!7 lost', duplicates: false, kinds: true },
  figures(film, position) {
    const frame = film.frames[position]!;
    return [{ words: [agreement(film, frame)] }, { words: [`sent ${frame.total.sent}`, `lost ${frame.total.lost}`] }];
  },
  news: (_, { now }) => ({ told: 'new', rest: [`${now.sent} sent`, `${now.lost} lost`] }),
  nodeWords: (film, frame, node) => knowerWords(film, frame, node, true, 'replica'),
  story: (film, frame) => [agreement(film, frame), newcomers(frame), `${frame.now.sent} sent, ${frame.now.lost} lost`],
  summary: (film, last) => `end: ${agreement(film, last)}. ${last.total.sent} sent, ${last.total.lost} lost.`,
};

function agreement(film: Film, frame: Frame): string {
  const held = [...frame.cells]
    .filter((_, node) => !isDown(frame, node))
    .map((cell) => (cell >> VALUE_SHIFT) & VALUE_BITS);
  const counts = film.values.map((_, index) => held.filter((value) => value === index + 1).length);
  return `${Math.max(0, ...counts)} of ${held.length} agree on "${inline(film.key)}"`;
}
