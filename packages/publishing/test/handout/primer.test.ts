import { expect, test } from 'vitest';
import { leakFinder } from '../../handout/leaks.ts';
import { readText } from '../../../../src/course/content/material.ts';
import { ROOT } from '../../../../src/platform/fs/root.ts';

test('the primer gives away no step', () => {
  expect(leakFinder(ROOT, [])(readText(ROOT, 'docs/typescript.md'))).toBeUndefined();
});
