import { expect, test } from 'vitest';
import { rumor, rumorHere } from '../support/cli.ts';
import { solutionsWith } from '../support/code-folder.ts';

test.each(['play', 'hunt'])('%s ends although the code has left a timer running', async (command) => {
  const folder = solutionsWith('03-merge/merge.ts', (code) => `${code}setInterval(() => {}, 1000);\n`);
  expect((await rumorHere([command, '3', '--code', folder])).code).toBe(0);
});

test('so does maelstrom, when its input ends', async () => {
  const folder = solutionsWith('03-merge/merge.ts', (code) => `${code}setInterval(() => {}, 1000);\n`);
  expect((await rumor(['maelstrom', '--code', folder])).code).toBe(0);
});
