import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { lacksCloneAddress } from '../../deck/clone-address.ts';
import { cloneAddress } from '../../../publishing/edition/repository.ts';
import { saveCourse } from '../../../../src/course/files/course-file.ts';
import { replaceFile } from '../../../../src/platform/fs/replace-file.ts';
import { temporaryFolder } from '../../../../test/unit/support/code-folder.ts';
import { releasedUpTo } from '../../../../src/course/content/released-steps.ts';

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

test("a course's slides name the student edition, and never the instructor's repository", () => {
  const [root, folder] = [temporaryFolder(), temporaryFolder()];
  for (const cwd of [root, folder]) execFileSync('git', ['init', '--quiet'], { cwd });
  execFileSync('git', ['remote', 'add', 'origin', 'https://git.example.org/you/private.git'], { cwd: root });
  saveCourse(root, { released: releasedUpTo(0), folder });
  expect(cloneAddress(root).address).toBe('(ask for the address)');
  execFileSync('git', ['remote', 'add', 'origin', 'git@git.example.org:you/students.git'], { cwd: folder });
  expect(cloneAddress(root)).toEqual({ address: 'https://git.example.org/you/students.git', folder: 'students' });
});
