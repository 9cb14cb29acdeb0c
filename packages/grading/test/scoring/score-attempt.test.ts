import { runInNewContext } from 'node:vm';
import { describe, expect, test } from 'vitest';
import { starterOf, withoutMarks } from '../../../../src/course/content/gaps.ts';
import { ALL_STEPS } from '../../../../src/course/content/course-steps.ts';
import { fileOf } from '../../../../src/course/content/step.ts';
import type { RunResult } from '../../scoring/result-format.ts';
import { compileModule } from '../../sandbox/compile.ts';
import { emptyValueOf } from '../../scoring/empty-value.ts';
import { scoreAttempt } from '../../scoring/gap-credit.ts';

const TODO = "throw new Error('TODO step 03: write it');";
const [DOUBLE, QUADRUPLE] = ['return 2 * n;', 'return double(double(n));'];

/** Each criterion is an expression, and is worth 2.5 points. Each of the two gaps has a share of 5. */
const SCORED = ['double(2) === 4', 'double(0.5) === 1', 'double(-1) === -2', 'quadruple(1) === 4'];

function fileWith(...bodies: string[]): string {
  const functionOf = (name: string, body: string) =>
    `function ${name}(n) {\n  // --- your code starts here: ${name} it ---\n` +
    `  ${body}\n  // --- your code ends here ---\n}\n`;
  return bodies.map((body, index) => functionOf(['double', 'quadruple', 'negate'][index]!, body)).join('\n');
}

/** Runs the criteria in this process. */
function score(
  source: string,
  {
    solution = fileWith(DOUBLE, QUADRUPLE),
    isWithheld = false,
    scored = SCORED,
    baseline = [] as string[],
    unscored = [] as string[],
    step = ALL_STEPS[2]!,
  } = {},
) {
  function failureOf(error: Error) {
    const line = Number(/step\.js:(\d+)/.exec(error.stack!)?.[1]);
    const failure = error.message.startsWith('TODO')
      ? ({ kind: 'todo', step: 3, text: error.message } as const)
      : undefined;
    return { message: error.message, failure, place: `${fileOf(step)}:${line || 1}` };
  }
  async function run(text: string): Promise<RunResult> {
    const titles = [...scored, ...baseline, ...unscored];
    const evaluate = (expression: string): boolean =>
      runInNewContext(`${text}\n;${expression}`, { console }, 'step.js');
    try {
      evaluate('true');
    } catch (error) {
      const tests = titles.map((title) => ({ title, passed: false, further: false }));
      const isSyntax = (error as Error).name === 'SyntaxError' || undefined;
      return { tests, trouble: { ...failureOf(error as Error), isSyntax } };
    }
    const tests = titles.map((title) => {
      try {
        return { title, passed: evaluate(title), further: false };
      } catch (error) {
        return { title, passed: false, further: false, ...failureOf(error as Error) };
      }
    });
    return { tests };
  }
  const versions = { solutions: isWithheld ? [] : [solution], starters: [starterOf(solution, 3)] };
  return scoreAttempt({ step, source, rubric: { scored, baseline }, ...versions }, run);
}

async function summaryOf(...args: Parameters<typeof score>): Promise<string> {
  const { points, atLeast, gaps = [] } = await score(...args);
  return [`${atLeast ? 'at least ' : ''}${points}`, ...gaps.map(({ state }) => state)].join(', ');
}

test.each([
  ['a finished file', fileWith('return n + n;', 'return 4 * n;'), '10'],
  ['two TODOs', fileWith(TODO, TODO), '0, unwritten, unwritten'],
  ['a gap that meets three criteria', fileWith(DOUBLE, TODO), '7.5, correct, unwritten'],
  ['a gap that needs an unwritten one', fileWith(TODO, QUADRUPLE), '5, unwritten, correct'],
  ['a gap that needs a wrong one', fileWith('return 3 * n;', QUADRUPLE), '5, failing, correct'],
  ['a gap that needs one that throws', fileWith('return n.a.b;', QUADRUPLE), '5, failing, correct'],
  ['a wrong gap that meets one criterion', fileWith('return 4;', TODO), '2.5, failing, unwritten'],
  ['two wrong gaps', fileWith('return 4;', 'return 5;'), '2.5, failing, failing'],
  ['a gap that only logs', fileWith('console.assert(true);', TODO), '0, failing, unwritten'],
  ['a half-typed gap', fileWith(DOUBLE, 'for (const'), '7.5, correct, failing'],
  ['code below a TODO', fileWith(DOUBLE, `${TODO}\n${QUADRUPLE}`), '7.5, correct, blocked'],
  ['a brace after finished code', `${fileWith(DOUBLE, QUADRUPLE)}}`, '9.9, correct, correct'],
  ['a half-typed helper', `${fileWith(DOUBLE, 'return more(n);')}function more(`, 'at least 7.5, correct, written'],
  ['a half-typed helper in a starter', `${starterOf(fileWith(DOUBLE, QUADRUPLE), 3)}function more(`, 'at least 0'],
  ['code in a Markdown fence', fileWith(DOUBLE, `~~~ts\n${QUADRUPLE}\n~~~`), 'at least 7.5, correct, written'],
  ['a file that throws as it loads', `${fileWith(DOUBLE, TODO)}null.go();`, 'at least 0'],
])('%s has its score', async (_, source, expected) => {
  expect(await summaryOf(source)).toBe(expected);
});

test.each([
  [DOUBLE, TODO, 'at least 7.5, written, unwritten'],
  [TODO, QUADRUPLE, 'at least 0, unwritten, written'],
  [DOUBLE, 'return n.a.b;', 'at least 7.5, written, failing'],
  [TODO, TODO, '0, unwritten, unwritten'],
])('without the solution, %j and %j score %s', async (first, second, expected) => {
  expect(await summaryOf(fileWith(first, second), { isWithheld: true })).toBe(expected);
});

test('a result names the unwritten gaps, and the line of a TODO that blocks code', async () => {
  expect(await score(fileWith(TODO, `${TODO}\n${QUADRUPLE}`))).toMatchObject({
    unwritten: ['double'],
    gaps: [{ name: 'double' }, { name: 'quadruple', line: 9 }],
  });
  expect((await score(fileWith(DOUBLE, 'return 5;'))).unwritten).toBeUndefined();
});

describe('a criterion that code meets by doing nothing', () => {
  const baseline = ['!quadruple(0)'];

  test.each([
    ['is not lost to a TODO', TODO, 7.5],
    ['is not lost to a wrong try', 'return 5;', 7.5],
  ])('%s', async (_, second, points) => {
    expect((await score(fileWith(DOUBLE, second), { baseline })).points).toBe(points);
  });

  test('is not lost in a file whose first gap was rewritten under another name', async () => {
    const renamed = withoutMarks(fileWith(DOUBLE, TODO)).replace('double', 'twice');
    const source = `${renamed}var { double } = { double: twice };`;
    expect((await score(source, { baseline })).points).toBe(7.5);
  });

  test('keeps the message of the TODO, and shows none from the idle run', async () => {
    const { tests } = await score(fileWith(DOUBLE, TODO), { baseline });
    expect(tests.map(({ passed, message }) => message?.slice(0, 4) ?? passed)).toEqual([
      true,
      true,
      true,
      'TODO',
      true,
    ]);
  });

  test('does not finish a step that still has a TODO', async () => {
    const scored = [...SCORED.slice(0, 3), '!quadruple(0)'];
    expect((await score(fileWith(DOUBLE, TODO), { scored })).points).toBe(7.5);
  });
});

test("a step's only gap fails if the tests call it, and is not judged if they cannot", async () => {
  const step = { solution: fileWith(DOUBLE), scored: SCORED.slice(0, 2) };
  expect(await summaryOf(fileWith('return 4;'), step)).toBe('5, failing');
  expect(await summaryOf(`${fileWith(DOUBLE)}double = undefined;`, step)).toBe('at least 0, written');
});

test('a gap is judged beside the solution of the other', async () => {
  // The criteria do not fix the format of a label, but both functions must use the same one.
  const solution = `${fileWith('return `#${n}`;', 'return Number(n.slice(1));')}`;
  const scored = ['quadruple(double(7)) === 7', 'double(1) !== double(2)'];
  expect(await summaryOf(fileWith('return [n];', 'return n[0];'), { solution, scored })).toBe('10');
  expect(await summaryOf(fileWith('return `#${n}`;', 'return n[0];'), { solution, scored })).toBe(
    '5, correct, failing',
  );
});

describe('with a third gap that is wrong, a gap', () => {
  const scored = ['quadruple(1) === 4', 'negate(1) === -1'];
  const solution = fileWith(DOUBLE, QUADRUPLE, 'return -n;');

  test.each([
    ['that no other calls is correct only if it passes by itself', DOUBLE, 'return 4 * n;', '6.6, correct, correct'],
    ['earns nothing when another does its work', 'return 5;', 'return 4 * n;', '5, failing, correct'],
    ['may rely on another', 'return [n];', 'return 4 * double(n)[0];', '6.6, correct, correct'],
    ['may fail only in combination', 'return n < 3 ? 2 * n : 0;', 'return double(4 * n) / 2;', '6.6, correct, correct'],
  ])('%s', async (_, first, second, expected) => {
    expect(await summaryOf(fileWith(first, second, 'return n;'), { solution, scored })).toBe(`${expected}, failing`);
  });
});

test('a test outside the rubric does not count against a gap, even if it throws there', async () => {
  const unscored = ['double(1n) === 2n'];
  expect(await summaryOf(fileWith(DOUBLE, TODO), { unscored })).toBe('7.5, correct, unwritten');
  expect(await summaryOf(fileWith(DOUBLE, TODO), { unscored, isWithheld: true })).toBe(
    'at least 7.5, written, unwritten',
  );
});

test('a leftover TODO is reported on its own line, even if the file has a syntax error', async () => {
  const source = `\n\n${fileWith(DOUBLE, `${TODO}\n${QUADRUPLE}`)}}`;
  expect((await score(source)).gaps).toEqual([
    { name: 'double', state: 'correct' },
    { name: 'quadruple', state: 'blocked', line: 11 },
  ]);
});

test.each([
  ['one application that does not compile costs only its own criteria', fileWith(DOUBLE, 'Here is my code'), '7.5'],
  ['an unwritten application earns no share', fileWith(TODO, QUADRUPLE), '0'],
  ['two applications that do not compile need a look', fileWith('return n +;', 'return n -;'), 'at least 0'],
])('in step 10, %s', async (_, source, expected) => {
  expect(await summaryOf(source, { step: ALL_STEPS[9]! })).toBe(expected);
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
  const attempt = {
    step: ALL_STEPS[2]!,
    source: starterOf(solution, 11, 1),
    starters: [starterOf(solution, 11)],
    rubric,
  };
  const preview = await scoreAttempt({ ...attempt, solutions: [] }, run);
  expect(preview).toMatchObject({ points: 5, atLeast: true, unwritten: ['other'] });
});

test.each([
  ['readonly Update[] | undefined', 'undefined'],
  ['Ids', '[]'],
  ['Tree', '{ seen: new Map(), next: undefined }'],
  ['Imported', undefined],
])('the empty value of %s is %s', (type, value) => {
  expect(emptyValueOf(type, 'type Ids = number[]; interface Tree { seen: Map<A, B>; next: Tree }')).toBe(value);
});
