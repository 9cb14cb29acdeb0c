import { execFileSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { checkDerivation, stepsAreUntouched, updateStarter } from '../../verify/starters.ts';
import { reset } from '../../../../src/learner/progress/replace-files.ts';
import { undo } from '../../../../src/learner/progress/undo.ts';
import { learnersRepository } from '../../../../test/unit/learner/progress/repository.ts';
import { STEPS } from '../../../../src/course/content/course-steps.ts';
import { HAS_GIT, temporaryFolder } from '../../../../test/unit/support/code-folder.ts';

const [STEP] = STEPS as [(typeof STEPS)[0]];

const START = '// --- your code starts here:';
const END = '// --- your code ends here ---';

test.each([
  ['one gap', `a\n  ${START} do it ---\n  b\n  ${END}\nc\n`, []],
  ['no gap', 'a\n', [expect.stringContaining('there is no gap')]],
  ['something left to do', `a\n// TODO: later\n${START} do it ---\nb\n${END}\n`, ['has a TODO left in line 2']],
])('a solution with %s', (_what, solution, problems) => {
  const root = temporaryFolder();
  mkdirSync(join(root, 'solutions', STEP.folder), { recursive: true });
  writeFileSync(join(root, 'solutions', STEP.folder, STEP.file), solution);
  const found = checkDerivation(root, STEP).map(({ problem }) => problem);
  expect(found).toEqual(problems);
});

test.runIf(HAS_GIT)('steps are compared where git says that nobody is working in them', () => {
  const root = temporaryFolder();
  const git = (...args: string[]): void => void execFileSync('git', ['-c', 'user.name=a', '-c', 'user.email=a@b', ...args], { cwd: root, stdio: 'pipe' });
  expect(stepsAreUntouched(root)).toBe(false);
  git('init');
  mkdirSync(join(root, 'steps'));
  writeFileSync(join(root, 'steps', 'a.ts'), 'a');
  expect(stepsAreUntouched(root)).toBe(false);
  git('add', '.');
  git('commit', '-m', 'start');
  expect(stepsAreUntouched(root)).toBe(true);
  writeFileSync(join(root, 'steps', 'a.ts'), 'b');
  expect(stepsAreUntouched(root)).toBe(false);
});

test('without git, steps are compared unless something is written in them', () => {
  const { root } = learnersRepository();
  expect(stepsAreUntouched(root)).toBe(false);
  reset(root, STEPS, new Date(0));
  expect(stepsAreUntouched(root)).toBe(true);
});

test('work beside the gaps can be brought back after the starter was written anew', () => {
  const { root, read, write } = learnersRepository();
  reset(root, [STEP], new Date(0));
  const mine = `${read(1)}// my work\n`;
  write(1, mine);
  updateStarter(root, STEP);
  expect(read(1)).not.toBe(mine);
  undo(root, new Date());
  expect(read(1)).toBe(mine);
});
