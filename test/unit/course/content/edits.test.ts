import { expect, test } from 'vitest';
import { applyEdit, LostLinesError } from '../../../../src/course/content/variants.ts';

const CODE = ['a', '  b', 'c', '  b', 'd'].join('\n');

test.each([
  ['a line in place of another', ['-c', '+C'], 'a\n  b\nC\n  b\nd'],
  ['a line more, below one that tells the place', [' c', '+new'], 'a\n  b\nc\nnew\n  b\nd'],
  ['the second of two equal lines, by the one above it', [' c', '-  b'], 'a\n  b\nc\nd'],
  ['two places, each found after the one before', ['-  b', '+1', '@@', '-  b', '+2'], 'a\n1\nc\n2\nd'],
  ['nothing', [], CODE],
])('applies an edit: %s', (_what, edit, now) => {
  expect(applyEdit(CODE, edit)).toBe(now);
});

test('throws if a hunk is missing or out of order', () => {
  expect(() => applyEdit(CODE, ['-x'])).toThrow(LostLinesError);
  expect(() => applyEdit(CODE, ['-d', '@@', '-a'])).toThrow('cannot find the block that starts with "a"');
});
