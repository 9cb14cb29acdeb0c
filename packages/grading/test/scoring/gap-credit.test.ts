import { expect, test } from 'vitest';
import { gapNames } from '../../../../src/course/content/gap-functions.ts';
import { readGaps, replaceGaps } from '../../../../src/course/content/gap-state.ts';
import { fillGaps, gapsIn, starterOf, withoutMarks } from '../../../../src/course/content/gaps.ts';
import { ALL_STEPS } from '../../../../src/course/content/course-steps.ts';
import { fileOf } from '../../../../src/course/content/step.ts';
import { mistakesOf, styledSolution } from '../../../../src/course/content/variants.ts';
import { stepFeedback } from '../../report/feedback.ts';
import type { SubmissionResult } from '../../scoring/result-format.ts';
import { judge, setUp } from '../../scoring/judge.ts';
import { ROOT } from '../../../../src/platform/fs/root.ts';
import { solutionOf, storeInMemory } from '../bench.ts';

const bench = await setUp(ALL_STEPS, storeInMemory());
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

/** The solution, with `code` in one gap. */
function withTry(number: number, name: string, code: string): string {
  return without(number, name).replace(/throw new Error\('TODO.*/, code);
}

// Students receive these scores. Bit i of an index says whether gap i is written.
const POINTS_BY_SUBSET: Readonly<Record<number, readonly number[]>> = {
  2: [0, 5, 5],
  3: [0, 6, 5],
  4: [0, 2.5, 3, 5, 2.5, 5, 5, 7.5, 2.5, 5, 5, 7.5, 5, 7.5, 7.5],
  5: [0, 2, 2, 4.5, 2, 4, 4, 6, 2, 4, 4, 6.3, 4, 6, 6, 8, 2, 4, 4, 6, 4, 6, 6, 8, 4, 6, 6, 8, 6, 8, 8],
  6: [0, 2, 2, 4, 2, 4, 4, 6, 3.7, 5, 4, 6.2, 4, 6, 6, 8, 2, 4, 4, 6, 4, 6, 6, 8, 4.3, 6.2, 6, 8.1, 6, 8, 8],
  7: [0, 2, 4, 5, 2, 4, 4, 6, 2, 4, 5, 6, 4, 6, 6, 8, 2, 4, 4, 6, 4, 6, 6, 8, 4, 6, 6, 8, 6, 8, 8],
};

test.each(ALL_STEPS.slice(1, 7))('subsets of the gaps in $folder earn their pinned points', async (step) => {
  const answer = styledSolution(ROOT, step, 'plain')!;
  const todos = gapsIn(starterOf(answer, step.number));
  for (let subset = 0; subset < 2 ** todos.length - 1; subset++) {
    const open = todos.map(({ lines }, gap) => (subset & (1 << gap) ? undefined : lines));
    const written = open.filter((lines) => !lines).length;
    const pinned = POINTS_BY_SUBSET[step.number]![subset];
    // Between one gap and all but one, a subset that earns exactly its share shows nothing new.
    if (written > 1 && written < todos.length - 1 && pinned === (10 * written) / todos.length) continue;
    const source = fillGaps(answer, (_, gap) => open[gap]);
    const { total } = await grade(step.number, source);
    expect(total).toBeGreaterThanOrEqual((10 * written) / todos.length);
    expect(total, `subset ${subset}`).toBe(pinned);
    // The larger steps would take minutes.
    if (todos.length > 2) continue;
    for (const code of ['console.log(1);', 'if (1) { go(', 'Math.Floor(1);']) {
      const tried = await grade(step.number, source.replace(/throw new Error\('TODO.*/, code));
      expect(tried.total, `${code} in subset ${subset}`).toBe(total);
    }
  }
});

test.each(['console.log("here");', 'console.log("here"); $&', '// later', 'const unused = [1];'])(
  '%s earns nothing',
  async (code) => {
    for (const step of [MERGE, ALL_STEPS[5]!]) {
      const source = starterOf(solutionOf(step), step.number).replace(/throw new Error\('TODO.*/g, code);
      expect((await grade(step.number, source)).total).toBe(0);
    }
  },
);

test('a known mistake in one gap never scores less than leaving that gap alone', async () => {
  const starter = starterOf(solutionOf(MERGE), 3);
  for (const { source = '', title } of mistakesOf(ROOT, MERGE)) {
    const { total } = await grade(3, source);
    const gaps = readGaps(source, starter);
    expect(gaps).toHaveLength(2);
    for (const gap of gaps) {
      expect(total, title).toBeGreaterThanOrEqual((await grade(3, replaceGaps(source, [gap], starter))).total!);
    }
  }
});

test('an infinite loop costs nothing', async () => {
  const files = new Map([[fileOf(MERGE), withTry(3, 'merge', 'while (true) known.get("a");')]]);
  const { total } = await judge({ ...bench, steps: [MERGE], patience: 1500 }, { name: 'ann', path: 'ann', files });
  expect(total).toBe(6);
});

test.each([
  ['an open comment', withTry(3, 'isNewer', '/* first')],
  ['stray braces', withTry(3, 'isNewer', '}}')],
  ['renamed parameters', withTry(3, 'isNewer', 'return a.b.c;').replace('isNewer(update:', 'isNewer(a:')],
])('a try with %s leaves the other gap its share', async (_, source) => {
  expect((await grade(3, source)).total).toBe(5);
});

test.each([
  ['a lost brace', withTry(3, 'isNewer', 'return true;').replace(/(ends here ---\n)\}/, '$1'), 5],
  ['an extra brace', withTry(3, 'isNewer', 'return true;').replace('ends here ---\n', '$&  }\n'), 5],
  ['a half-typed helper', `${withTry(3, 'merge', 'return keep();')}function keep(`, 6],
  ['a brace after finished code', `${styledSolution(ROOT, MERGE, 'plain')}}`, 9.9],
])('%s outside the markers leaves the correct gaps their points', async (_, source, points) => {
  const files = new Map([[fileOf(MERGE), source]]);
  const { total } = await judge({ ...bench, steps: [MERGE] }, { name: 'ann', path: 'ann', files, record: new Map() });
  expect(total).toBe(points);
});

test('renaming the parameter of an unwritten method costs nothing', async () => {
  const source = without(5, 'askOthers').replace('askOthers(timer:', 'askOthers(id:');
  expect(source).toContain('askOthers(id:');
  expect((await grade(5, source)).total).toBe(8);
});

test.each([
  ['$&', 'isNewer is correct; merge is unwritten.'],
  ['for (const', 'isNewer is correct; merge fails.'],
  ['$&\nreturn [];', /^isNewer is correct; merge has a leftover TODO to delete on line \d+\.$/m],
])('feedback on %j names the state of each gap', async (code, line) => {
  const result = await grade(3, withTry(3, 'merge', code));
  expect(stepFeedback(result, result.steps[0]!).join('\n')).toMatch(line);
  expect(result.total).toBe(6);
});

test('nothing from a run with reference code is reported', async () => {
  const spy = "$&\nthrow new Error('saw ' + isNewer(incoming[0], undefined));";
  const result = await grade(3, without(3, 'isNewer').replace('const news: Update[] = [];', spy));
  expect(result.steps[0]!.reference.gaps).toContainEqual({ name: 'merge', state: 'failing' });
  expect(JSON.stringify(result)).not.toContain('saw true');
});

const formatted = (source: string): string => source.replace(/'(TODO.*)'\);/g, '\n"$1",\n)').replaceAll('\n', '\r\n');

test.each([formatted, withoutMarks])('an edit outside the code neither costs nor earns points (%#)', async (edit) => {
  expect((await grade(3, edit(without(3, 'merge')))).total).toBe(6);
  expect((await grade(3, `${edit(without(3, 'isNewer', 'merge'))}console.log(1);`)).total).toBe(0);
});

test('a gap is called correct even if an earlier step is unfinished', async () => {
  const sources = [solutionOf(ALL_STEPS[0]!), without(2, 'handle'), without(3, 'merge')];
  const files = new Map(sources.map((source, i) => [fileOf(ALL_STEPS[i]!), source]));
  const result = await judge({ ...bench, steps: [MERGE] }, { name: 'ann', path: 'ann', files });
  expect(stepFeedback(result, result.steps[0]!)).toContain('isNewer is correct; merge is unwritten.');
});

test('feedback describes only code that the learner wrote', async () => {
  const result = await grade(3, without(3, 'merge'));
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
  ['a renamed field', 2, without(2, 'handle').replaceAll(/\bknown\b/g, 'store'), 1.8],
  [
    'a half-typed second helper',
    3,
    `${without(3, 'merge').replace('current === undefined', 'no(current)')}const no = (x) => !x;\nfunction keep(`,
    0,
  ],
])('%s gives a lower bound and a note, and no gap is said to fail', async (_, number, source, points) => {
  const step = ALL_STEPS[number - 1]!;
  const files = new Map([[fileOf(step), source]]);
  const result = await judge({ ...bench, steps: [step] }, { name: 'ann', path: 'ann', files, record: new Map() });
  expect(result.note).toContain(`earns at least ${points} of 10 points`);
  expect(result.steps[0]!.reference.gaps!.map(({ state }) => state)).toEqual(['written', 'unwritten']);
});

test('two gaps that divide their work differently from the solution are both correct', async () => {
  const source = without(4, 'hear')
    .replace('rumor.unnecessary++;', '')
    .replace('!this.losesInterest(rumor)', 'true')
    .replace('else if (this.losesInterest', 'else if (++rumor.unnecessary && this.losesInterest');
  expect((await grade(4, source)).total).toBe(7.5);
});

test.each([
  ['a fence in the only gap', 1, withTry(1, 'selectPeers', '~~~ts\nreturn [];\n~~~'), 0, true, ['written']],
  ['a fence in one of two gaps', 3, withTry(3, 'merge', '~~~ts\nreturn [];\n~~~'), 6, true, ['correct', 'written']],
  [
    'a lost closing brace',
    1,
    solutionOf(ALL_STEPS[0]!).replace(/(ends here ---\n)\};/, '$1'),
    9.9,
    undefined,
    ['correct'],
  ],
  [
    'a lost export in step 09',
    9,
    solutionOf(ALL_STEPS[8]!).replace('export function createNode', 'function createNode'),
    0,
    true,
    undefined,
  ],
  ['prose in one application', 10, withTry(10, 'createCart', 'Here is the cart'), 6.6, undefined, undefined],
])('%s is not a silent zero', async (_, number, source, points, atLeast, states) => {
  const { reference } = (await grade(number, source)).steps[0]!;
  expect([reference.points, reference.atLeast, reference.gaps?.map(({ state }) => state)]).toEqual([
    points,
    atLeast,
    states,
  ]);
});
