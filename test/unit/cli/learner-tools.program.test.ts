import { execFileSync, spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { expect, test } from 'vitest';
import { selectTests } from '../../../src/cli/bootstrap/test-selection.js';
import { solutionOf } from '../../../src/course/content/material.ts';
import { REQUIRED_STEPS } from '../../../src/course/content/course-steps.ts';
import { fileOf } from '../../../src/course/content/step.ts';
import { loadProgress, moveTo, STATE_FILE } from '../../../src/learner/progress/store.ts';
import { ROOT } from '../../../src/platform/fs/root.ts';
import { rumor } from '../support/cli.ts';
import { workshopCopy } from '../support/terminal.ts';

function list(cwd: string, ...args: string[]): string[] {
  const command = [join(ROOT, 'node_modules/vitest/vitest.mjs'), 'list', ...args, '--filesOnly'];
  return execFileSync(process.execPath, command, { cwd, encoding: 'utf8' }).trim().split(/\r?\n/).sort();
}

test('plain Vitest selects the steps up to the current one, unless told otherwise', () => {
  const root = workshopCopy();
  moveTo(join(root, STATE_FILE), 2);
  expect(list(root)).toEqual(['[steps] test/01-peer-selection.test.ts', '[steps] test/02-push.test.ts']);
  expect(list(root, '04')).toEqual(['[steps] test/04-rumor-decay.test.ts']);
  expect(list(root, '-t', 'cools')).toHaveLength(REQUIRED_STEPS.length);
  expect(list(root, '--project', 'solutions', '02')).toEqual(['[solutions] test/02-push.test.ts']);
  expect(list(ROOT, 'test/unit/terminal-viewer/panels.test.ts')).toEqual([
    '[rooms] test/unit/terminal-viewer/panels.test.ts',
  ]);
});

test.each(['./examples.test.ts', 'examples.test.ts', '../02-push/examples.test.ts', 'mine (2).test.ts'])(
  "in a step's folder, npm test %s selects only that file",
  async (path) => {
    const root = workshopCopy();
    for (const name of ['02-push/examples', '03-merge/examples', '03-merge/mine (2)']) {
      writeFileSync(join(root, 'steps', `${name}.test.ts`), '');
    }
    const cwd = join(root, 'steps/03-merge');
    const expected = [`[steps] ${posix.join('steps/03-merge', path)}`];
    expect(list(root, ...(await selectTests(root, cwd, [path])).args)).toEqual(expected);
  },
);

test('npm test finds every test file by its path, and only the quick ones without a path', async () => {
  const selected = async (...args: string[]) => list(ROOT, ...(await selectTests(ROOT, ROOT, args)).args);
  const patterns = ['test/*.test.ts', 'packages/*/test/*.test.ts', 'packages/*.browser.ts'];
  const files = execFileSync('git', ['ls-files', ...patterns], { cwd: ROOT, encoding: 'utf8' })
    .trim()
    .split('\n');
  const names = (lines: string[]) => lines.map((line) => posix.basename(line.replace(/^\[\w+\] /, ''))).sort();
  expect(names(await selected(...files))).toEqual(names(files));
  expect(await selected('-u', files[0]!)).toHaveLength(1);
  const projects = (await selected('-t', 'packages/browser')).map((line) => line.split(' ')[0]);
  expect(new Set(projects)).toEqual(new Set(['[rooms]', '[solutions]']));
});

test('npm test tests a begun step that it names, and says when it has used the reference instead', async () => {
  const root = workshopCopy();
  const run = (...args: string[]) => rumor(['test', ...args], {}, root);
  expect(await run('03-merge')).toMatchObject({ code: 0, stderr: expect.not.stringContaining('your work') });
  for (const step of REQUIRED_STEPS.slice(0, 3)) {
    const source = solutionOf(ROOT, step).replace('undefined) return true', 'undefined) return false');
    writeFileSync(join(root, 'steps', fileOf(step)), source);
  }
  for (const filter of ['03-merge', 'test/03-merge.test.ts', 'merge']) {
    expect(await run(filter), filter).toMatchObject({ code: 1, stderr: expect.not.stringContaining('your work') });
  }
  expect((await run('02-push', '04')).code).toBe(0);
  const { code, stderr } = await run('--plain', '-t', 'prefers any update');
  expect(code).toBe(0);
  expect(stderr).toMatch(/not your work on steps 01, 02 and 03\.\n.*node rumor step 3\.\n$/);
});

test('plain Vitest annotates a failure on GitHub', () => {
  const command = [join(ROOT, 'node_modules/vitest/vitest.mjs'), 'run'];
  const env = { ...process.env, GITHUB_ACTIONS: 'true', GITHUB_STEP_SUMMARY: '' };
  const { stdout } = spawnSync(process.execPath, command, { cwd: workshopCopy(), env, encoding: 'utf8' });
  expect(stdout).toMatch(/^::error file=.*select-peers\.ts[^]*Start with the first failure/m);
});

test('start goes to the given step, and rejects one that does not exist', async () => {
  const root = workshopCopy();
  expect((await rumor(['start', '3'], {}, root)).stdout).toMatch(/here +03/);
  expect((await rumor(['start', '99'], {}, root)).code).toBe(2);
  expect(loadProgress(join(root, STATE_FILE)).progress.current).toBe(3);
});

test('the hint command starts with the faulty gap', async () => {
  const root = workshopCopy();
  for (const step of REQUIRED_STEPS.slice(0, 5)) {
    const source = solutionOf(ROOT, step).replace('this.rumors.write(verdictOn(peer));', '');
    writeFileSync(join(root, 'steps', fileOf(step)), source);
  }
  expect((await rumor(['hint', '5'], {}, root)).stdout).toMatch(/^Hint 1 of \d+: declareDead/);
});
