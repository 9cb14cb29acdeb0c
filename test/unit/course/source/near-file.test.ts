import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { temporaryFolder } from '../../support/code-folder.ts';
import { tellNearFile } from '../../../../src/course/source/misplaced-files.ts';

test.each([
  ['sub/a.json', 'a.txt'],
  ['sub/a.json', 'A.json.rtf'],
  ['sub/a', 'a.json'],
  ['s-u-b/export.zip', 'Export (1).ZIP'],
])('whoever asks for %s is told of %s', (typed, there) => {
  const folder = temporaryFolder();
  mkdirSync(join(folder, 'sub'));
  writeFileSync(join(folder, 'sub', there), '');
  expect(tellNearFile(join(folder, typed))).toBe(`no such file, but ${join(folder, 'sub', there)} exists`);
  expect(tellNearFile(join(folder, 'sub', 'other.json'))).toBeUndefined();
});
