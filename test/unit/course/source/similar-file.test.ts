import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { temporaryFolder } from '../../support/code-folder.ts';
import { suggestSimilarFile } from '../../../../src/course/source/misplaced-files.ts';

test.each([
  ['sub/a.json', 'a.txt'],
  ['sub/a.json', 'A.json.rtf'],
  ['sub/a', 'a.json'],
  ['s-u-b/export.zip', 'Export (1).ZIP'],
])('for a missing %s, suggests %s', (typed, existing) => {
  const folder = temporaryFolder();
  mkdirSync(join(folder, 'sub'));
  writeFileSync(join(folder, 'sub', existing), '');
  expect(suggestSimilarFile(join(folder, typed))).toBe(`no such file, but ${join(folder, 'sub', existing)} exists`);
  expect(suggestSimilarFile(join(folder, 'sub', 'other.json'))).toBeUndefined();
});
