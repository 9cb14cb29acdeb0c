import { copyFileSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { ROOT } from '../../../../src/platform/fs/root.ts';
import { releaseOf } from '../../../../src/platform/release.js';
import { nextVersion, writeVersion } from './raise-version.ts';
import { temporaryFolder } from '../../../../test/unit/support/code-folder.ts';

test('a release raises the version in package.json and the lock file, and never lowers it', () => {
  const root = temporaryFolder();
  for (const name of ['package.json', 'package-lock.json']) copyFileSync(join(ROOT, name), join(root, name));
  writeVersion(root, '1.9.4');
  writeVersion(root, nextVersion(root));

  const lock = JSON.parse(readFileSync(join(root, 'package-lock.json'), 'utf8'));
  expect([releaseOf(root), lock.version, lock.packages[''].version]).toEqual(['1.10.0', '1.10.0', '1.10.0']);
  expect(nextVersion(root, '1.10.0')).toBe('1.10.0');
  for (const wanted of ['1.9.9', 'v2', '2.0']) expect(() => nextVersion(root, wanted)).toThrow('is not allowed');
});
