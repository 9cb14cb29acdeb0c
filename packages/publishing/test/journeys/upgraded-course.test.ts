/** A course with its own files goes from 0.6.0 through an upgrade, two publications and grading. */
import { cpSync, existsSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { fillGaps } from '../../../../src/course/content/gaps.ts';
import { solutionOf } from '../../../../src/course/content/material.ts';
import { ALL_STEPS } from '../../../../src/course/content/course-steps.ts';
import { styledSolution } from '../../../../src/course/content/variants.ts';
import { unpackInto } from '../../../../test/stored/archives.ts';
import { ROOT } from '../../../../test/unit/support/cli.ts';
import { temporaryFolder } from '../../../../test/unit/support/code-folder.ts';
import { decideFanout } from '../../../../test/journeys/decide-fanout.ts';
import { Workshop } from '../../../../test/journeys/workshop.ts';

const [PEERS, PUSH, MERGE] = [ALL_STEPS[0]!, ALL_STEPS[1]!, ALL_STEPS[2]!];
const ADDED_TEST = "\ntest('bonus: our own', () => {\n  expect(selectPeers).toBeTypeOf('function');\n});\n";

function commit(copy: Workshop): void {
  copy.git('add', '--all');
  copy.git('commit', '--quiet', '--message', 'Change');
}

function append(copy: Workshop, file: string, text: string): void {
  copy.write(file, copy.read(file) + text);
}

/** Since 0.6.0, the workshop has changed the middle of lesson 02, and the README's sentence about Node. */
function courseOfRelease(students: string): Workshop {
  const old = Workshop.at('805260d0');
  old.git('init', '--quiet');
  commit(old);
  old.write('course.json', JSON.stringify({ version: 1, released: 1, folder: students }));
  old.write('docs/syllabus.md', '# Syllabus\n');
  append(old, 'test/01-peer-selection.test.ts', ADDED_TEST);
  append(old, 'steps/02-push/README.md', '\nOffice hours are on Monday.\n');
  old.write('README.md', old.read('README.md').replace('Node 20.19+', "the lab's Node"));
  commit(old);
  old.write('docs/exam.md', '# Exam\n');
  old.write('steps/02-push/marking.md', '# Marking\n');
  old.write('.git/info/exclude', '*.pdf\n');
  old.write('docs/answers.pdf', 'Answers');
  return old;
}

test("an instructor's files survive an upgrade, and each score depends only on the work", async () => {
  const students = temporaryFolder();
  unpackInto(students, 'course', 'd14f5b50');
  rmSync(join(students, 'course.json'));
  const old = courseOfRelease(students);
  const instructor = Workshop.fresh();

  const upgrade = await instructor.run('update', '--from', old.root);
  expect(upgrade).toMatchObject({
    code: 2,
    stderr: expect.stringContaining('could not merge your changes to README.md.'),
  });
  expect(upgrade.stdout).not.toContain('The tests changed');
  expect(instructor.read('steps/02-push/README.md')).toMatch(/<!-- id: drop-packets -->[^]*Office hours/);
  expect([instructor.read('docs/exam.md'), instructor.read('.workshop/unmerged/README.md')]).toEqual([
    '# Exam\n',
    old.read('README.md'),
  ]);
  expect(await instructor.run('publish', students)).toMatchObject({ code: 2, stderr: upgrade.stderr });

  rmSync(join(instructor.root, '.workshop/unmerged/README.md'));
  expect(await instructor.run('update', '--from', old.root)).toMatchObject({ code: 0, stderr: '' });
  instructor.git('init', '--quiet');
  commit(instructor);
  expect(await instructor.run('publish', students)).toMatchObject({ code: 0 });
  const student = new Workshop(students);
  const own = ['docs/syllabus.md', 'docs/exam.md', 'steps/02-push/marking.md', 'docs/answers.pdf'];
  const ownIn = (folder: string) => own.filter((name) => existsSync(join(folder, name)));
  expect([ownIn(instructor.root), ownIn(students)]).toEqual([own, ['docs/syllabus.md']]);
  expect(student.read('test/01-peer-selection.test.ts')).toContain(ADDED_TEST);
  const second = await instructor.run('publish', students, '--exclude', 'docs/syllabus.md');
  expect(second.stdout).toContain('Removed docs/syllabus.md from the edition.');

  // Only step 01's solution is released. The second zip is packed after a command that records the steps' origins.
  for (const step of [PEERS, PUSH, MERGE]) student.save(step, solutionOf(ROOT, step));
  await student.run('hand-in', 'ann', '--steps', '1-3');
  await student.run('list');
  await student.run('start', '--once');
  await student.run('hand-in', 'bo', '--steps', '1-3');
  const graded = await instructor.run('grade', join(students, 'ann.zip'), join(students, 'bo.zip'), '--steps', '1-3');
  expect(graded.stdout).toMatch(/^ann +\? +10 +10 +\? [^]*^bo +\? +10 +10 +\? /m);
  // A Git submission has no packed record, and is graded after more solutions have been released.
  const checkout = join(temporaryFolder(), 'di');
  for (const name of ['steps', 'edition/edition.json'])
    cpSync(join(students, name), join(checkout, name), { recursive: true });
  rmSync(join(checkout, 'steps/submission.json'), { force: true });
  instructor.write('course.json', JSON.stringify({ ...JSON.parse(instructor.read('course.json')), released: 3 }));
  expect((await instructor.run('grade', checkout, '--steps', '1-3')).stdout).toMatch(/^di +\? +10 +10 +\? /m);
  const toCheck = /Check before entering grades:\n([^]*?)\n\n/.exec(graded.stdout)![1]!;
  expect([toCheck.includes('ann: 01: matches a solution'), toCheck.includes('points unchanged')]).toEqual([
    true,
    false,
  ]);

  student.save(PEERS, styledSolution(ROOT, PEERS, 'plain')!.replace('const others', 'const mine = 1;\n  const others'));
  await decideFanout(student);
  student.save(
    MERGE,
    fillGaps(solutionOf(ROOT, MERGE), (_, index) => (index === 0 ? ['while (true);'] : undefined)),
  );
  await student.run('hand-in', 'cy', '--steps', '1');
  const feedback = temporaryFolder();
  const checked = await instructor.run('grade', join(students, 'cy.zip'), '--steps', '1-3', '--feedback', feedback);
  for (const text of [checked.stdout, readFileSync(join(feedback, 'cy-feedback.txt'), 'utf8')]) {
    expect(text).toMatch(/isNewer did not return/);
    expect(text).toMatch(/02 The fanout: fanout \d\./);
  }

  instructor.write('docs/late-exam.md', '# Exam\n');
  await student.run('update', '--from', instructor.root);
  expect(['docs/exam.md', 'docs/late-exam.md'].filter((name) => existsSync(join(students, name)))).toEqual([]);
});
