import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { currentPath, currentPaths } from '../../../../src/course/files/moved-files.ts';
import { temporaryFolder } from '../../support/code-folder.ts';

function copyWith(...names: string[]): string {
  const root = temporaryFolder();
  for (const name of ['generated/moved-files.txt', ...names]) {
    mkdirSync(dirname(join(root, name)), { recursive: true });
    writeFileSync(join(root, name), 'old new\r\nold/part elsewhere\r\n');
  }
  return root;
}

test('a file follows the most specific move', () => {
  const root = copyWith('new/a.ts', 'elsewhere/b.ts');
  expect(['old/a.ts', 'old/part/b.ts'].map((path) => currentPath(root, path))).toEqual(['new/a.ts', 'elsewhere/b.ts']);
});

test("an instructor's own file, and one whose name only begins alike, stay where they are", () => {
  const root = copyWith('new/a.ts', 'newer/a.ts');
  const paths = ['old/mine.ts', 'older/a.ts'];
  expect(paths.map((path) => currentPath(root, path))).toEqual(paths);
});

test('a folder is found in every place that has a part of it', () => {
  expect(currentPaths(copyWith('old/mine.ts', 'new/a.ts', 'elsewhere/b.ts'), 'old')).toEqual([
    'old',
    'new',
    'elsewhere',
  ]);
  expect(currentPaths(copyWith(), 'old')).toEqual(['old']);
});
