import { spawnSync } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { ALL_STEPS } from '../../../../src/course/content/course-steps.ts';
import { fileOf } from '../../../../src/course/content/step.ts';
import { takeIn } from '../../submissions/on-disk.ts';
import { rumorHere, withoutBusy } from '../../../../test/unit/support/cli.ts';
import { workshopCopy } from '../../../../test/unit/support/terminal.ts';

test('hand-in tests what was begun, packs the steps into the folder where it is typed, and says so', () => {
  const root = workshopCopy();
  const first = fileOf(ALL_STEPS[0]!);
  const solution = readFileSync(join(root, 'solutions', first), 'utf8');
  writeFileSync(join(root, 'steps', first), solution.replaceAll('chosen', 'picked'));
  const cwd = join(root, 'else where');
  mkdirSync(cwd);

  const { status, stdout, stderr } = spawnSync(process.execPath, [join(root, 'rumor.js'), 'hand-in', 'Ann Müller'], { cwd, encoding: 'utf8' });
  expect([status, withoutBusy(stderr)]).toEqual([0, '']);
  expect(stdout).toMatch(/^01 {2}Peer selection {6}done \(10 of 10 points\)\n02 {2}Push +not started\n/);
  expect(stdout).toContain(`\n  steps/${first}\n`);
  expect(stdout).toContain(`Submit this file: ${join(cwd, 'Ann Müller.zip')}\n`);
  const [handedIn] = [...takeIn(join(cwd, 'Ann Müller.zip'))];
  expect(handedIn).toMatchObject({ name: 'Ann Müller' });
  expect([...handedIn!.files.keys()]).toEqual(ALL_STEPS.map(fileOf));
});

test.each([
  [['../ann'], /^"\.\.\/ann" is not a portable file name; .*up to 60 letters.*\n$/],
  [['ann', 'miller'], /^hand-in takes one name; .*\n$/],
])('%j is refused in one sentence', async (names, says) => {
  expect(await rumorHere(['hand-in', ...names])).toEqual({ code: 2, stdout: '', stderr: expect.stringMatching(says) });
});
