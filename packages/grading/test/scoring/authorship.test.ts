import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { fillGaps, starterOf } from '../../../../src/course/content/gaps.ts';
import { STEPS } from '../../../../src/course/content/course-steps.ts';
import { fileOf } from '../../../../src/course/content/step.ts';
import { packSteps } from '../../hand-in/pack.ts';
import { renderGradescope } from '../../report/gradescope.ts';
import { renderJunit } from '../../report/junit.ts';
import { pointsOf } from '../../scoring/result.ts';
import { judge } from '../../scoring/judge.ts';
import { takeIn } from '../../submissions/on-disk.ts';
import { fakeCourse } from '../../../../test/unit/learner/record/support.ts';
import { importWork } from '../../../../src/update/import/import-work.ts';
import { catchUpHistory } from '../../../../src/learner/progress/catch-up-history.ts';
import { catchUp, reset } from '../../../../src/learner/progress/replace-files.ts';
import { undo, undoTo } from '../../../../src/learner/progress/undo.ts';
import { zip } from '../../../../src/platform/fs/zip-writer.ts';
import { learnersRepository } from '../../../../test/unit/learner/progress/repository.ts';
import { temporaryFolder } from '../../../../test/unit/support/code-folder.ts';
import { benchFor, ownOf, solutionOf } from '../bench.ts';

const [first, second, third] = [STEPS[0]!, STEPS[1]!, STEPS[2]!];
const NOW = new Date(0);
const PARTIAL = solutionOf(second).replace('if (updates.length === 0) return [];', '');

/** Packs the repository, uploads it to Moodle, and grades the export. */
async function submitAndGrade(root: string) {
  const { bytes } = packSteps(root, catchUpHistory(root));
  const file = join(temporaryFolder(), 'export.zip');
  writeFileSync(file, Buffer.concat([...zip([{ name: 'Ann Ash_1_assignsubmission_file/ann.zip', bytes }])]));
  return judge(await benchFor(2), [...takeIn(file)][0]!);
}

test('catching up keeps the score, and editing the reference afterward does not raise it', async () => {
  const { root, write } = learnersRepository();
  write(1, ownOf(first));
  write(2, PARTIAL);
  const { total } = await submitAndGrade(root);
  expect(total).toBeGreaterThan(10);
  expect(total).toBeLessThan(20);

  catchUp(root, third, NOW);
  expect(await submitAndGrade(root)).toMatchObject({ total, note: '01, 02: graded as it was before catching up' });
  write(2, ownOf(second));
  expect(await submitAndGrade(root)).toMatchObject({
    total,
    note: expect.stringContaining('02: edits made after catching'),
  });
  catchUp(root, third, NOW);
  expect(await submitAndGrade(root)).toMatchObject({ total });
});

test('undo and reset end a catch-up, and restoring their backups resumes it', () => {
  const { root } = learnersRepository();
  const state = () => catchUpHistory(root).get(fileOf(first));
  const caughtUp = { caughtUp: true, attempt: 'mine 1' };
  expect(state()).toBeUndefined();
  catchUp(root, second, NOW);
  reset(root, [first], NOW);
  expect(state()).toEqual({ caughtUp: false });
  undo(root, NOW);
  expect(state()).toEqual(caughtUp);
  const { backup } = undo(root, NOW);
  expect(state()).toEqual({ caughtUp: false });
  undoTo(root, backup!, NOW);
  expect(state()).toEqual(caughtUp);
});

test.each([
  [undefined, null, expect.stringContaining('with no recorded catch-up')],
  [{ caughtUp: true }, 0, undefined],
  [{ caughtUp: false }, null, expect.stringContaining('with no recorded catch-up')],
])('with the record %j, the reference has the score %j whatever its comments', async (entry, total, note) => {
  const solution = solutionOf(first);
  for (const text of [solution, `${solution}// mine\n`, solution.replaceAll(/\/\/.*|\/\*[^]*?\*\//g, '')]) {
    const files = new Map([[fileOf(first), text]]);
    const record = entry && new Map([[fileOf(first), entry]]);
    expect(await judge(await benchFor(1), { name: 'ann', path: 'ann', files, record })).toMatchObject({ total, note });
  }
});

test.each(['caught-up', 'untouched'])('every report agrees when step 01 is %s and step 02 is done', async (state) => {
  const { root, write } = learnersRepository();
  write(1, starterOf(solutionOf(first), 1));
  write(2, ownOf(second));
  if (state === 'caught-up') catchUp(root, second, NOW);
  const result = await submitAndGrade(root);
  const report = { steps: [first, second], results: [result], twins: [] };

  expect(result.steps.map(pointsOf)).toEqual([0, 10]);
  expect(result.steps[0]).toMatchObject({ state, own: { required: { passed: 0 } } });
  const failures = [...renderJunit(report).matchAll(/failures="(\d+)"/g)].map(([, count]) => Number(count));
  expect(failures).toEqual([result.steps[0]!.own.required.of, 0]);
  expect(JSON.parse(renderGradescope(report))).toMatchObject({
    score: 10,
    tests: [
      { number: '1', score: 0, max_score: 10 },
      { number: '2', score: 10, max_score: 10 },
    ],
  });
});

test.each([
  [true, false],
  [false, true],
  [true, true],
])('imported steps keep their history (caught up there: %s, here: %s)', async (there, here) => {
  const source = learnersRepository();
  const { root } = learnersRepository();
  source.write(1, there ? 'PASSES 1' : 'PASSES 1 2 3');
  if (there) catchUp(source.root, second, NOW);
  reset(root, [first], NOW);
  if (here) catchUp(root, second, NOW);
  await importWork(root, source.root, NOW, fakeCourse(root));
  const expected = there ? { caughtUp: true, attempt: 'PASSES 1' } : { caughtUp: false };
  expect(catchUpHistory(root).get(fileOf(first))).toEqual(expected);
});

test('an attempt that is restored in an editor and continued counts, even after another catch-up', () => {
  const { root, write } = learnersRepository();
  const state = () => catchUpHistory(root).get(fileOf(first));
  const withBody = (body: string) => fillGaps(solutionOf(first), () => [body]);
  const begun = 'const pool = members.filter((id) => id !== self); const picked = [];';
  const loop = 'while (pool.length && picked.length < fanout) picked.push(...pool.splice(random.int(pool.length), 1));';
  const finished = withBody(`${begun} ${loop} return picked;`);
  write(1, withBody(begun));
  catchUp(root, second, NOW);
  write(1, `${ownOf(first)}// ${begun}`);
  expect(state()).toEqual({ caughtUp: true, attempt: withBody(begun) });
  write(1, finished);
  expect(state()).toEqual({ caughtUp: false });
  catchUp(root, third, NOW);
  expect(state()).toEqual({ caughtUp: true, attempt: finished });
});

test('an attempt is not run against the starter of an earlier step that was skipped', async () => {
  const { root, write } = learnersRepository();
  write(1, starterOf(solutionOf(first), 1));
  catchUp(root, second, NOW);
  write(2, ownOf(second));
  catchUp(root, third, NOW);
  const result = await submitAndGrade(root);
  expect(result.total).toBe(10);
  expect(JSON.stringify(result)).not.toContain('TODO step 01');
});
