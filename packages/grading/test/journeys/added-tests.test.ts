import { expect, test } from 'vitest';
import { solutionOf } from '../../../../src/course/content/material.ts';
import { ALL_STEPS } from '../../../../src/course/content/course-steps.ts';
import { checksFileOf, fileOf, testFileOf } from '../../../../src/course/content/step.ts';
import { ROOT } from '../../../../test/unit/support/cli.ts';
import { Workshop } from '../../../../test/journeys/workshop.ts';

const step = ALL_STEPS[2]!;
/** No other test uses this key, so only the tests added here catch code that refuses it. */
const UPDATE = "{ key: 'added', value: 'red', version: 1, writer: 1 }";
const PLAIN =
  `test('plain', ({ expect, task, onTestFinished }) => { onTestFinished(() => void task.name);\n` +
  `  expect(isNewer(${UPDATE}, undefined)).toBe(true);\n});\n`;
const IN_GROUP = `import { describe, it } from 'vitest';
describe('a group', () => {
  it('grouped', () => expect(merge(new Map(), [${UPDATE}])).toHaveLength(1));
});\n`;
const withEnsure = (title: string) => `exercises('isNewer');
test('${title}', () => {
  ensure(isNewer(${UPDATE}, undefined), { did: 'refused it', expected: 'true', because: 'it is new' });
});\n`;

test("an instructor's tests, plain or with ensure, get the same verdicts in watch mode and in the grader", async () => {
  const workshop = Workshop.fresh();
  const given = await workshop.countTests(step);
  const [specification, checks] = [testFileOf(step), checksFileOf(step)];
  const imports = "import { ensure, exercises } from './support/step-test.ts';\n";
  const line = workshop.read(specification).split('\n').length;
  workshop.write(specification, workshop.read(specification) + PLAIN + IN_GROUP + imports + withEnsure('ensured'));
  workshop.write(checks, workshop.read(checks) + withEnsure('among the checks'));
  for (const each of ALL_STEPS.slice(0, 3)) workshop.save(each, `${solutionOf(ROOT, each)}export const own = 1;\n`);
  expect((await workshop.run('step', '3')).stdout).toContain(`${given + 4} of ${given + 4} tests pass`);

  const wrong = solutionOf(ROOT, step).replace('undefined) return true', "undefined) return update.key !== 'added'");
  workshop.save(step, wrong);
  const [watched, graded] = await Promise.all([workshop.run('step', '3'), workshop.run('check', '3', '--json')]);
  expect(watched.stdout).toMatch(/x among the checks\n +your code +refused it[^]* test\/checks\/03-merge.ts:\d+\n/);
  expect(watched.stdout).toContain(`${given} of ${given + 4} tests pass`);
  const failed = graded.stdout.matchAll(/"title": "([^"]+)",\s+"passed": false/g);
  expect(new Set([...failed].map(([, title]) => title))).toEqual(
    new Set(['among the checks', 'plain', 'grouped', 'ensured']),
  );

  workshop.write(checks, workshop.read(checks).replace(withEnsure('among the checks'), ''));
  const call = 'isNewer(added="red" v1 by 1, undefined)';
  expect((await workshop.run('step', '3')).stdout).toContain(
    `x plain\n    given      ${call}\n    your code  returned false\n    expected   true\n` +
      `    test       ${specification}:${line + 1}\n`,
  );
});

test('catching up keeps a passing step that has a required test below an open bonus task', async () => {
  const workshop = Workshop.fresh();
  const first = ALL_STEPS[0]!;
  const added = "test('bonus: open', () => expect(1).toBe(2));\ntest('added', () => expect(1).toBe(1));\n";
  workshop.write(testFileOf(first), workshop.read(testFileOf(first)) + added);
  const own = `${solutionOf(ROOT, first)}export const own = 1;\n`;
  workshop.save(first, own);
  expect((await workshop.run('catch-up', '2', '--keep')).code).toBe(0);
  expect(workshop.read(`steps/${fileOf(first)}`)).toBe(own);
});
