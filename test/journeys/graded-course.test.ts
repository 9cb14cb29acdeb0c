import { copyFileSync, existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { gapsIn, starterOf } from '../../src/course/content/gaps.ts';
import { solutionOf } from '../../src/course/content/material.ts';
import { ALL_STEPS, fileOf } from '../../src/course/content/steps.ts';
import { ROOT } from '../unit/support/cli.ts';
import { temporaryFolder } from '../unit/support/code-folder.ts';
import { Workshop } from './workshop.ts';

const [, , merge, decay] = ALL_STEPS;

test('publish, get stuck, release a solution, update, submit and grade', async () => {
  const instructor = Workshop.fresh();
  expect((await instructor.run('publish', join(ROOT, 'docs'))).stderr).toContain('was not created by publish');
  const folder = temporaryFolder();
  expect(await instructor.run('publish', folder)).toMatchObject({ code: 0 });
  expect(existsSync(join(folder, 'solutions', fileOf(merge!)))).toBe(false);
  const student = new Workshop(folder);

  const demo = ['play', '6', '--code', 'solutions', '--plain'];
  const [recorded, live] = await Promise.all([student.run(...demo), instructor.run(...demo)]);
  expect(recorded).toEqual({ ...live, code: 0 });
  expect((await student.run(...demo, '--seed', '99')).stderr).toContain('has not released the solution for step 06');
  expect((await student.run('incident', '4', '--remedy', 'b')).stdout).toMatch(
    /^Reference solution[^]*converged on "new"/,
  );

  for (const step of [ALL_STEPS[0]!, ALL_STEPS[1]!, decay!]) {
    student.save(step, `${solutionOf(ROOT, step)}export const ownWork = true;\n`);
  }
  const firstGapOnly = starterOf(solutionOf(ROOT, merge!), merge!.number, 1);
  student.save(merge!, firstGapOnly);
  const [stuck, preview] = await Promise.all([student.run('step', '3'), student.run('hand-in', 'ann')]);
  expect(stuck.stdout).toContain('No test fails for isNewer so far. Next: merge');
  expect(preview.stdout).toMatch(/04 .* cannot be scored here until step 03 passes/);
  expect(preview.stdout).toMatch(/02 .* done \(10 of 10 points\)/);

  const attempt = student.read(`steps/${fileOf(decay!)}`);
  const solution = `solutions/${fileOf(decay!)}`;
  instructor.write(solution, `// A correction.\n${instructor.read(solution)}`);
  expect((await instructor.run('publish', folder, '--solutions', '3')).stdout).toContain('solutions up to step 03');
  expect(student.read(`steps/${fileOf(merge!)}`)).toBe(firstGapOnly);
  expect(await student.run('update')).toMatchObject({ code: 0 });
  const updated = student.read(`steps/${fileOf(decay!)}`);
  expect(updated).toContain('// A correction.');
  expect(gapsIn(updated).map(({ lines }) => lines)).toEqual(gapsIn(attempt).map(({ lines }) => lines));

  const { stdout } = await student.run('hand-in', 'ann');
  expect(stdout).toMatch(/04 .* done, using the reference solutions for earlier steps \(10 of 10 points\)/);
  student.write('upload/screenshots/run.png', 'image');
  copyFileSync(join(folder, 'ann.zip'), join(folder, 'upload', 'ann.zip'));
  await instructor.run('grade', join(folder, 'upload'), '--steps', '1-4', '--gradescope', 'out/results.json');
  const { score, tests } = JSON.parse(instructor.read('out/results.json'));
  expect(stdout).toContain(`Total: ${score} of`);
  expect(tests[3].score).toBe(10);
  expect(tests[2].output).toMatch(/\nFAIL {2}counts /);
});
