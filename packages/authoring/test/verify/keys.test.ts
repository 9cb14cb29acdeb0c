import { expect, test } from 'vitest';
import { checkKeys } from '../../verify/keys.ts';

test.each([
  'Press `h` for a hint, and press Enter.',
  'Select a node, and press y.',
  'Press `?` and choose **Catch up**, or press ? and choose "Break it".',
  'Press a key. Press S for the speaker view.',
])('"%s" is right', (text) => {
  expect(checkKeys('notes.md', text)).toEqual([]);
});

test.each([
  'Then press `b`.',
  'If you fall behind, press c in the terminal.',
  '`m` in watch mode lists them.',
  'Press ? and choose "Hurry up".',
])('"%s" is reported with its line', (text) => {
  expect(checkKeys('notes.md', `# Notes\n${text}`)).toMatchObject([{ where: 'notes.md:2' }]);
});
