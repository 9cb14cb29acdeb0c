import { runInNewContext } from 'node:vm';
import { expect, test } from 'vitest';
import { gapNames } from '../../../../src/course/content/gap-functions.ts';
import { fillGaps, gapsIn, starterOf, withoutMarks } from '../../../../src/course/content/gaps.ts';
import { ALL_STEPS, fileOf } from '../../../../src/course/content/steps.ts';
import { stepFeedback } from '../../../../src/grade/report/feedback.ts';
import type { RunResult, SubmissionResult } from '../../../../src/grade/result.ts';
import { compileModule } from '../../../../src/grade/sandbox/compile.ts';
import { emptyValueOf } from '../../../../src/grade/scoring/empty-value.ts';
import { judge, setUp } from '../../../../src/grade/scoring/judge.ts';
import { scoreAttempt } from '../../../../src/grade/scoring/unwritten-gaps.ts';
import { solutionOf, storeInMemory } from '../bench.ts';

const bench = await setUp(ALL_STEPS.slice(0, 7), storeInMemory());
const MERGE = ALL_STEPS[2]!;

/** The solution, with the TODO in the gaps that are named. */
function without(number: number, ...names: string[]): string {
  const solution = solutionOf(ALL_STEPS[number - 1]!);
  const todos = gapsIn(starterOf(solution, number));
  return fillGaps(solution, (_, i) => (names.includes(gapNames(solution)[i]!) ? todos[i]!.lines : undefined));
}

function grade(number: number, source: string): Promise<SubmissionResult> {
  const step = ALL_STEPS[number - 1]!;
  return judge({ ...bench, steps: [step] }, { name: 'ann', path: 'ann', files: new Map([[fileOf(step), source]]) });
}

test.each([
  [2, ['handle'], '[]'],
  [4, ['losesInterest'], 'false'],
  [5, ['askOthers', 'declareDead'], '[]'],
  [7, ['compare'], '{ updates: [], wanted: [] }'],
])('step %i without %j scores like returning %s', async (step, names, value) => {
  const source = without(step, ...names);
  const { total, steps } = await grade(step, source);
  expect(total).toBeGreaterThan(0);
  expect(total).toBe((await grade(step, source.replace(/throw new Error\('TODO.*/g, `return ${value};`))).total);
  expect(steps[0]!.reference.unwritten).toEqual(names);
});

const formatted = (source: string): string => source.replace(/'(TODO.*)'\);/g, '\n"$1",\n)').replaceAll('\n', '\r\n');

test.each([formatted, withoutMarks])('an edit outside the code neither costs nor earns points (%#)', async (edit) => {
  expect((await grade(3, edit(without(3, 'merge')))).total).toBe(6);
  expect((await grade(3, `${edit(without(3, 'isNewer', 'merge'))}console.log(1);`)).total).toBe(0);
});

test('a caught-up attempt earns the same points', async () => {
  const files = new Map([[fileOf(MERGE), solutionOf(MERGE)]]);
  const record = new Map([[fileOf(MERGE), { caughtUp: true, attempt: without(3, 'merge') }]]);
  expect((await judge({ ...bench, steps: [MERGE] }, { name: 'ann', path: 'ann', files, record })).total).toBe(6);
});

test('feedback names the unwritten gap, and describes only code that the learner wrote', async () => {
  const result = await grade(3, without(3, 'merge'));
  expect(stepFeedback(result, result.steps[0]!).join()).toContain('tests pass with merge unwritten.');
  const messages = result.steps[0]!.reference.tests.filter(({ passed }) => !passed).map(({ message }) => message);
  expect(messages.filter((message) => !message?.includes('TODO step 03: store'))).toEqual([]);
});

test('a TODO below correct code costs one criterion if it is reached, and otherwise nothing', async () => {
  const solution = solutionOf(ALL_STEPS[3]!);
  const todos = gapsIn(starterOf(solution, 4));
  const withTodo = (gap: number): string =>
    fillGaps(solution, ({ lines }, i) => (i === gap ? [...lines, ...todos[i]!.lines] : undefined));
  expect((await grade(4, withTodo(0))).total).toBe(10);
  const reached = solution.replace(
    /private judge\(.*\n/,
    `$&this.apply(feedback);${todos[2]!.lines[0]}}\napply(feedback) {\n`,
  );
  expect((await grade(4, reached)).total).toBe(9.2);
});

test.each([
  ['function other(): Set<number> {\nGAP\n}', 'other().size === 0'],
  ['const other: Imported = () => {\nGAP\n};', 'other() === false'],
  ['function other(): number {\nlet n = 7;\nGAP\nreturn n;\n}', 'other() === 7'],
])("an instructor's gap does nothing in %j", async (code, baseline) => {
  const gap = (task: string): string =>
    `// --- your code starts here: ${task} ---\nreturn 1;\n// --- your code ends here ---`;
  const solution = `function one(): number {\n${gap('one')}\n}\n${code.replace('GAP', gap('other'))}`;
  const rubric = { scored: ['one() === 1', 'other() === 1'], baseline: [baseline] };
  async function run(source: string): Promise<RunResult> {
    const compiled = await compileModule('own.ts', source);
    const passes = (title: string): boolean => runInNewContext(`${compiled.code} try { ${title} } catch { false }`);
    return { tests: [...rubric.scored, baseline].map((title) => ({ title, passed: passes(title), further: false })) };
  }
  const attempt = { source: starterOf(solution, 11, 1), starters: [starterOf(solution, 11)], rubric };
  expect(await scoreAttempt(attempt, run)).toMatchObject({ points: 5, unwritten: ['other'] });
});

test.each([
  ['readonly Update[] | undefined', 'undefined'],
  ['Ids', '[]'],
  ['Tree', '{ seen: new Map(), next: undefined }'],
  ['Imported', undefined],
])('the empty value of %s is %s', (type, value) => {
  expect(emptyValueOf(type, 'type Ids = number[]; interface Tree { seen: Map<A, B>; next: Tree }')).toBe(value);
});
