import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { solutionOf } from '../../../../src/course/content/material.ts';
import { STEPS } from '../../../../src/course/content/course-steps.ts';
import { testFileOf } from '../../../../src/course/content/step.ts';
import { ROOT } from '../../../../src/platform/fs/root.ts';
import { temporaryFolder } from '../../../../test/unit/support/code-folder.ts';
import { Workshop } from '../../../../test/journeys/workshop.ts';

const step = STEPS[0]!;
const file = testFileOf(step);
const NOTICE = `${file} differs from the course's. To back it up and restore it: node rumor reset 1 --tests`;

test("a student edits the tests, hands in, and gets the instructor's version back", async () => {
  const instructor = Workshop.fresh();
  const added = "test('added', () => expect(selectPeers(0, [0], 1, createRandom())).toEqual([]));\n";
  const published = instructor.read(file) + added;
  instructor.write(file, published);
  const folder = join(temporaryFolder(), 'students');
  expect((await instructor.run('publish', folder)).code).toBe(0);
  const student = new Workshop(folder);
  student.save(step, solutionOf(ROOT, step));
  const runWith = (tests: string) => {
    student.write(file, tests);
    return student.run('step', '1', '--plain');
  };
  expect(await runWith(published)).toMatchObject({ code: 0, stdout: expect.not.stringContaining('differs') });

  const own = await runWith(`${published}test.todo('later');\ntest('mine', () => {});\n`);
  expect(own).toMatchObject({ code: 0, stdout: expect.stringContaining('; 1 skipped') });
  expect(own.stdout).toContain(NOTICE);
  const preview = (await student.run('hand-in', 'first', '--steps', '1')).stdout;
  expect(preview).toContain('10 of 10 points');
  expect(preview).toContain(NOTICE);

  const skipped = await runWith(published.replace("test('added'", "test.skip('added'"));
  expect(skipped).toMatchObject({ code: 1, stdout: expect.stringContaining('skipped: added') });
  expect((await student.run('hand-in', 'skipped', '--steps', '1')).stdout).toContain('its tests are skipped');
  student.write(file, `${published}describe('not imported', () => {});`);
  expect((await student.run('hand-in', 'broken', '--steps', '1')).stdout).toMatch(/cannot be scored here: .*describe/);

  const lastLine = `${file}:${published.split('\n').length}`;
  for (const added of ['tset();', "test('mine', () => tset());", "test('mine', async () => {});", 'test(;']) {
    expect(await runWith(published + added)).toMatchObject({ code: 1, stdout: expect.stringContaining(lastLine) });
  }
  expect((await student.run('hand-in', 'second', '--steps', '1')).stdout).toContain(lastLine);
  expect(existsSync(join(folder, 'second.zip'))).toBe(true);

  await student.run('reset', '1', '--tests');
  expect(student.read(file)).toBe(published);
  expect((await student.run('step', '1', '--plain')).code).toBe(0);
  await student.run('undo');
  expect(student.read(file)).toBe(`${published}test(;`);
});

test('an instructor is told of a broken pair and of an async test, and can paste an older test', async () => {
  const workshop = Workshop.fresh();
  const original = workshop.read(file);
  workshop.write(file, original.replace('never returns self', 'leaves itself out'));
  const { stdout } = await workshop.run('verify', '--step', '1');
  expect(stdout).toContain('The check "never returns self" has no test with that title');
  expect(stdout).not.toContain('regenerate');

  workshop.write(file, `test('waits', async () => {});\n${original}`);
  for (const command of [['check'], ['check', '1'], ['grade', 'solutions', '--steps', '1']]) {
    expect(await workshop.run(...command)).toMatchObject({ code: 2, stderr: expect.stringContaining(`${file}:1: `) });
  }

  const total = (await workshop.countTests(STEPS[2]!)) + 1;
  const checks = 'test/checks/03-merge.ts';
  const body = "() => ensure(after([update(1)])[0].key === 'rumor', { did: '', expected: '', because: '' })";
  workshop.write(checks, `${workshop.read(checks)}test('older', ${body});\nfurther('older bonus', ${body});\n`);
  const older = await workshop.run('step', '3', '--code', 'solutions', '--plain');
  expect(older.stdout).toMatch(new RegExp(`${total} of ${total} tests pass[^]*done +older bonus`));
});

test("a failure and its printed output follow an edit of the example's values", async () => {
  const workshop = Workshop.fresh();
  const merge = STEPS[2]!;
  for (const earlier of STEPS.slice(0, 2)) workshop.save(earlier, solutionOf(ROOT, earlier));
  const wrong = "console.log('tie', update.value);\nreturn false;";
  workshop.save(merge, solutionOf(ROOT, merge).replace('return update.writer > current.writer;', wrong));
  const tests = workshop.read(testFileOf(merge));
  workshop.write(testFileOf(merge), tests.replace("byNode6 = color('blue', 1, 6)", "byNode6 = color('teal', 1, 7)"));
  const { stdout } = await workshop.run('step', '3', '--plain');
  expect(stdout).toContain('isNewer(color="teal" v1 by 7, color="red" v1 by 4)');
  expect(stdout.match(/\btie \S+$/gm)).toEqual(['tie teal']);
  expect(stdout).not.toContain('further case');
});
