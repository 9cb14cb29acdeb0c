import { join } from 'node:path';
import { expect, test } from 'vitest';
import { handoutDeck } from '../../deck/deck-content.ts';
import { Handout } from '../../../publishing/handout/handout.ts';
import { releasedUpTo } from '../../../../src/course/content/released-steps.ts';
import { copyOf, COURSE } from '../../../publishing/test/handout/copies.ts';

test('a deck has no notes file, no excluded section and no slide about withheld code', () => {
  const slide = (text: string) => `<!-- minutes=1 -->\n${text}\n`;
  const [first, second] = [
    slide('{solution 1 selectPeers}'),
    slide('## The trick\n\n{solution 2 handle}\n\nNote: why'),
  ];
  const sections = { push: `${first}---\n${second}`, exam: slide('Exam'), quiz: slide('Quiz'), notes: 'Private' };
  const path = (name: string) => `slides/content/${name}.md`;
  const root = copyOf({}, Object.fromEntries(Object.entries(sections).map(([name, text]) => [path(name), text])));
  const limits = { ...COURSE, released: releasedUpTo(1), exclude: [path('exam'), path('quiz'), 'docs/exam.png'] };
  const deck = handoutDeck(new Handout(root, limits), ['push', 'exam']);
  expect(deck.sections()).toEqual([path('exam'), path('push')]);
  expect(deck.text(path('exam'))).toBe('<!-- minutes=0 -->\n');
  expect(deck.text(path('push'))).toContain(first);
  expect(deck.text(path('push'))).toMatch(/-->\s+## Not released yet\n\nThis slide shows the solution for step 02.\n$/);
  expect(['docs/exam.png', 'docs/logo.png'].map((name) => deck.mayEmbed(join(root, name)))).toEqual([false, true]);
});
