import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { lacksCloneAddress } from '../../../../src/classroom/deck/repository.ts';
import { replaceFile } from '../../../../src/platform/fs/replace-file.ts';
import { temporaryFolder } from '../../support/code-folder.ts';

test.each([
  ['{repository}', '../local', true],
  ['{repository}', 'https://git.example.org/you/rumor.git', false],
  ['https://git.example.org/typed-in', '../local', false],
])('a slide with %s and the remote %s lacks a clone address: %s', (slide, remote, expected) => {
  const root = temporaryFolder();
  replaceFile(join(root, 'slides', 'content', 'opening.md'), `git clone ${slide}`);
  execFileSync('git', ['init', '--quiet'], { cwd: root });
  execFileSync('git', ['remote', 'add', 'origin', remote], { cwd: root });
  expect(lacksCloneAddress(root)).toBe(expected);
});
