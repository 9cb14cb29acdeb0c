import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { tellFinding } from '../../verify/finding.ts';
import { checkPicture, PICTURE } from './golden-files.ts';
import { toSvg } from '../../../../src/terminal/svg.ts';
import { ROOT } from '../../../../test/unit/support/cli.ts';
import { treeWith } from '../verify/copied-tree.ts';

test('a picture that the program does not draw any more is found, and --update mends it', async () => {
  const root = treeWith([PICTURE, '49 of 50', '48 of 50']);
  expect((await checkPicture(root, false)).map(tellFinding)).toEqual([
    `${PICTURE}: is out of date; run npm run regenerate images and review the new image`,
  ]);
  expect(await checkPicture(root, true)).toEqual([]);
  expect(readFileSync(join(root, PICTURE), 'utf8')).toBe(readFileSync(join(ROOT, PICTURE), 'utf8'));
});

test('every piece of text is told where it starts and how wide it is, and Braille becomes a path of dots', () => {
  const svg = toSvg([[{ text: ' a  b<c', style: 'dim' }, { text: '⡀⣿', style: 'infective' }]], 20, 'a & b');
  expect(svg).toContain('<title>a &#38; b</title>');
  expect(svg).toContain('<text class="dim" x="22" y="27" textLength="8">a</text>');
  expect(svg).toContain('<text class="dim" x="46" y="27" textLength="24">b&#60;c</text>');
  expect(svg).toMatch(/<path class="infective" transform=".*" d="M14 3h0m2 -3h0(m-?\d -?\dh0){7}"\/>/);
});
