import { existsSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { replaceFile } from '../../../../src/platform/fs/replace-file.ts';
import { removeFolder } from '../../../../src/platform/fs/remove.js';
import { temporaryFolder } from '../../support/code-folder.ts';

test('removes a folder recursively without following symlinks', () => {
  const [folder, other] = [join(temporaryFolder(), 'Jürgen'), temporaryFolder()];
  for (const file of [join(folder, 'a', 'b.txt'), join(other, 'kept.txt')]) replaceFile(file, '');
  symlinkSync(other, join(folder, 'link'), 'junction');
  removeFolder(folder);
  removeFolder(folder);
  expect([existsSync(folder), existsSync(join(other, 'kept.txt'))]).toEqual([false, true]);
});
