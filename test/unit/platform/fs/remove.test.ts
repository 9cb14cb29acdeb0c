import { existsSync, readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { filesBelow } from '../../../../src/platform/fs/copy-folder.ts';
import { replaceFile } from '../../../../src/platform/fs/replace-file.ts';
import { removeFolder } from '../../../../src/platform/fs/remove.js';
import { ROOT } from '../../support/cli.ts';
import { temporaryFolder } from '../../support/code-folder.ts';

test('removes a folder recursively without following symlinks', () => {
  const [folder, other] = [join(temporaryFolder(), 'Jürgen'), temporaryFolder()];
  for (const file of [join(folder, 'a', 'b.txt'), join(other, 'kept.txt')]) replaceFile(file, '');
  symlinkSync(other, join(folder, 'link'), 'junction');
  removeFolder(folder);
  removeFolder(folder);
  expect([existsSync(folder), existsSync(join(other, 'kept.txt'))]).toEqual([false, true]);
});

test('nothing calls rmSync or cpSync, which some releases of Node get wrong on Windows', () => {
  const files = ['src', 'bench', 'take-home'].flatMap((top) =>
    filesBelow(join(ROOT, top)).map((name) => join(ROOT, top, name)),
  );
  expect(files.filter((file) => /\b(rm|cp)Sync\(/.test(readFileSync(file, 'utf8')))).toEqual([]);
});
