import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { fillGaps } from '../../../../src/course/content/gaps.ts';
import { solutionOf } from '../../../../src/course/content/material.ts';
import { ALL_STEPS } from '../../../../src/course/content/course-steps.ts';
import { fileOf } from '../../../../src/course/content/step.ts';
import { styledSolution } from '../../../../src/course/content/variants.ts';
import { ROOT } from '../../../../test/unit/support/cli.ts';
import { temporaryFolder } from '../../../../test/unit/support/code-folder.ts';
import { HAS_TERMINAL, Workshop } from '../../../../test/journeys/workshop.ts';

const [first, merge] = [ALL_STEPS[0]!, ALL_STEPS[2]!];

test('a clone of 195d176f upgrades by its own instructions, and then with --pull, in an unusual path', async () => {
  // Publishing twice would double this test's time. graded-course.test.ts upgrades a published edition.
  const course = Workshop.at('195d176f');
  function release(): void {
    course.git('add', '--', '.', ':(exclude)node_modules');
    course.git('commit', '-m', 'Release');
  }
  course.git('init');
  release();
  const clone = join(temporaryFolder(), 'Zoë My%20Course 100%');
  course.git('clone', course.root, clone);
  const student = new Workshop(clone);
  student.save(first, styledSolution(ROOT, first, 'unusual')!);

  cpSync(Workshop.fresh().root, course.root, { recursive: true, filter: (path) => !path.endsWith('node_modules') });
  release();
  student.git(.../^git (pull .*)/m.exec(student.read('docs/student-edition.md'))![1]!.split(' '));
  expect(await student.run('update')).toMatchObject({ code: 0 });
  expect(await student.run('step', '1')).toMatchObject({ code: 0 });

  student.git('update-ref', 'MERGE_AUTOSTASH', student.git('stash', 'create', 'autostash').trim());
  student.git('checkout', '--', '.');
  for (const command of ['step', 'hand-in']) {
    expect(await student.run(command)).toMatchObject({ code: 2, stderr: expect.stringContaining('put aside') });
  }
  const watch = HAS_TERMINAL ? student.terminal('start', '1', '--no-open') : undefined;
  await watch?.shows('put aside');
  expect((await student.run('update')).stdout).toContain(`Restored your work in steps/${fileOf(first)}`);
  await watch?.shows(/all \d+ pass/);
  expect((await student.run('hand-in', 'zoe', '--steps', '1')).stdout).toContain('10 of 10 points');

  const [helper, command] = ['test/support/step-test.ts', 'src/cli/commands/update.ts'];
  course.write(helper, `${course.read(helper)}throw new Error('A stricter helper');\n`);
  course.write(command, `${course.read(command)}console.log('The next release');\n`);
  release();
  student.git('fetch');
  expect(await student.run('update')).toMatchObject({ code: 2, stderr: expect.stringContaining('update --pull') });
  expect((await student.run('update', '--pull')).stdout).toMatch(/^Merged[^]*The next release[^]*Update complete/);
  await watch?.shows('A stricter helper');
  expect((await student.run('list')).stdout).not.toMatch(/^01 .* done/m);
});

test('after undo has taken two updates back, update brings the lessons up to date again', async () => {
  const course = Workshop.fresh();
  const lesson = `steps/${merge.folder}/README.md`;
  function release(addition: string): void {
    course.write(lesson, course.read(lesson) + addition);
    course.git('add', '--', '.', ':(exclude)node_modules');
    course.git('commit', '-m', 'Release');
  }
  course.git('init');
  release('');
  const original = course.read(lesson);
  const clone = join(temporaryFolder(), 'clone');
  course.git('clone', course.root, clone);
  const student = new Workshop(clone);
  for (const addition of ['Week 2\n', 'Week 3\n']) {
    release(addition);
    await student.run('update', '--pull');
  }
  await student.run('undo');
  await student.run('undo');
  expect(student.read(lesson)).toBe(original);
  expect((await student.run('update')).stdout).toContain(`Updated ${lesson} again`);
  expect(student.read(lesson)).toBe(course.read(lesson));

  // The reverted lesson is no edit that could conflict with the next release.
  await student.run('undo');
  release('Week 4\n');
  expect((await student.run('update', '--pull')).stdout).toContain('Update complete');
  expect(student.read(lesson)).toBe(course.read(lesson));
});

test('an instructor checks a pasted file and a saved page', async () => {
  const instructor = Workshop.fresh();
  // It earns no points, so the run on the reference solutions does not win by its score.
  instructor.write(
    'mira/merge.ts',
    fillGaps(solutionOf(ROOT, merge), () => ["throw new Error('Her mistake');"]),
  );
  const { stdout } = await instructor.run('check', 'mira/merge.ts');
  expect(stdout).toMatch(/out of 10\.[^]*03: tested on the reference solutions[^]*Her mistake/);
  expect((await instructor.run('grade', 'mira', '--steps', '2-3', '--feedback', 'out')).stdout).toContain(
    'Her mistake',
  );
  // Her message comes from a run on solutions that no course has released.
  expect(instructor.read('out/mira-feedback.txt')).toMatch(/reference solutions[^]*First failure[^]*is left out/);

  instructor.write('ann/rumor-has-it.html', '<!doctype html>');
  expect(await instructor.run('check', 'ann/rumor-has-it.html')).toMatchObject({
    code: 2,
    stderr: expect.stringContaining('click Download'),
  });
  expect((await instructor.run('check', 'ann', '3')).stdout).toContain('click Download');
});
