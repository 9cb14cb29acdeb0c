import { copyFileSync, cpSync, existsSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { gapsIn, starterOf, fillGaps } from '../../../../src/course/content/gaps.ts';
import { solutionOf } from '../../../../src/course/content/material.ts';
import { ALL_STEPS } from '../../../../src/course/content/course-steps.ts';
import { fileOf } from '../../../../src/course/content/step.ts';
import { ROOT } from '../../../../test/unit/support/cli.ts';
import { temporaryFolder } from '../../../../test/unit/support/code-folder.ts';
import { Workshop } from '../../../../test/journeys/workshop.ts';
import { styledSolution } from '../../../../src/course/content/variants.ts';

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
  // Without the solutions, there is no run of the previous step to compare with.
  const withoutResult = (text: string) => text.replace(/^story \(result\).*\n/m, '');
  expect(recorded.code).toBe(0);
  expect([withoutResult(recorded.stdout), recorded.stderr]).toEqual([withoutResult(live.stdout), live.stderr]);
  expect((await student.run(...demo, '--seed', '99')).stderr).toContain('has not released the solution for step 06');
  expect((await student.run('play', '10', '--code', 'solutions')).stderr).toMatch(/solution for step 10\.?\n$/);
  expect((await student.run('incident', '4', '--remedy', 'b')).stdout).toMatch(
    /Remedy b[^]*\nReference solution[^]*converged on "new"/,
  );

  for (const step of [ALL_STEPS[0]!, ALL_STEPS[1]!, decay!]) {
    student.save(step, `${solutionOf(ROOT, step)}export const ownWork = true;\n`);
  }
  const firstGapOnly = starterOf(solutionOf(ROOT, merge!), merge!.number, 1);
  student.save(merge!, firstGapOnly);
  const [stuck, preview] = await Promise.all([student.run('step', '3'), student.run('hand-in', 'ann')]);
  expect(stuck.stdout).toContain('No test fails for isNewer so far. Next: merge');
  expect((await student.run('hint', '3')).stdout).toMatch(/^Hint 1 of \d+: merge/);
  expect(preview.stdout).toMatch(/04 .* cannot be scored here until step 03 passes/);
  expect(preview.stdout).toMatch(/02 .* done \(10 of 10 points\)/);

  const attempt = student.read(`steps/${fileOf(decay!)}`);
  const solution = `solutions/${fileOf(decay!)}`;
  instructor.write(solution, `// A correction.\n${instructor.read(solution)}`);
  const release = await instructor.run('publish', folder, '--solutions', '3', '--hints', 'none');
  expect(release.stdout).toContain('solutions up to step 03');
  expect((await student.run('hint', '5')).stdout).toContain('Hint 1 of 1: Not released yet');
  expect(release.stdout).toMatch(/rumor-decay.ts gains .*\n {2}\+ \/\/ A correction.\nTo take/);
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

function commitAll(workshop: Workshop, message: string): void {
  workshop.git('init');
  workshop.git('add', '--', '.', ':(exclude)node_modules');
  workshop.git('commit', '-m', message);
}

test('a course is upgraded from 3aec7061 between two assignments', async () => {
  const old = Workshop.at('3aec7061');
  old.write('docs/exam.md', 'Questions\n');
  old.write('slides/content/opening.md', 'Welcome\n');
  const folder = temporaryFolder();
  expect(await old.run('publish', folder)).toMatchObject({ code: 0 });
  // Like a repository made from a template, the student's has the edition's files but not its history.
  const copy = temporaryFolder();
  cpSync(folder, copy, { recursive: true });
  const edition = new Workshop(folder);
  const student = new Workshop(copy);
  commitAll(edition, 'Publish');
  const first = ALL_STEPS[0]!;
  const code = 'return members.filter((id) => id !== self).slice(0, fanout);';
  student.save(
    first,
    fillGaps(student.read(`steps/${fileOf(first)}`), () => [code]),
  );
  expect((await student.run('hand-in', 'week1')).stdout).toMatch(/01 .*\(2.8 of 10 points/);
  commitAll(student, 'Week 1');

  const instructor = Workshop.fresh();
  const upgrade = await instructor.run('update', '--from', old.root);
  expect(upgrade.stdout).toContain('your handouts have no solutions');
  expect(upgrade.stdout).toMatch(/The tests changed for steps 01, /);
  expect(upgrade.stdout).toContain('If you have slides or notes there, copy them manually.');
  for (const name of ['docs/exam.md', 'docs/syllabus.md']) instructor.write(name, 'Text\n');
  edition.git('remote', 'add', 'origin', 'https://ines:secret@git.example.org/course.git');
  const published = await instructor.run('publish', folder, '--solutions', '1', '--include', 'docs/syllabus.md');
  expect(published.stdout + published.stderr).toMatch(/Students get[^]*syllabus[^]*Left out[^]*exam/);
  expect(existsSync(join(folder, 'docs', 'exam.md'))).toBe(false);
  commitAll(edition, 'Upgrade');
  expect(JSON.parse(edition.read('edition/edition.json')).repository).toBe('https://git.example.org/course.git');

  // Editions without `update --pull` give these commands for a template.
  student.git('fetch', folder);
  student.git('checkout', 'FETCH_HEAD', '--', '.', ':(exclude)steps/*/*.ts');
  rmSync(join(copy, 'steps', fileOf(decay!)));
  const { stdout: updated } = await student.run('update');
  expect(updated).toContain(`Restored steps/${fileOf(decay!)}, which was missing`);
  expect(updated).toMatch(/Removed \d+ files, which the course withdrew/);
  expect(student.read(`steps/${fileOf(first)}`)).toContain(code);
  student.save(ALL_STEPS[1]!, styledSolution(ROOT, ALL_STEPS[1]!, 'unusual')!);
  expect((await student.run('hand-in', 'week2', '--steps', '2')).stdout).toMatch(/^02 .*\n\nTotal: 10 of 10 points/);

  const zips = ['week1.zip', 'week2.zip'].map((name) => join(copy, name));
  const [week1, week2] = JSON.parse(
    (await instructor.run('grade', ...zips, '--steps', '1-2', '--json')).stdout,
  ).submissions;
  expect([week1.total, week2.total]).toEqual([2.8, 12.8]);
  expect([week1.steps[0], ...week2.steps].map(({ hadSolution }) => hadSolution)).toEqual([undefined, true, undefined]);
  expect(week2.note).toContain('01: submitted from an edition that already had the solution');
});
