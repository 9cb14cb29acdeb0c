import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { removeFolder } from '../../../src/platform/fs/remove.js';
import { ALL_STEPS, STEPS } from '../../../src/course/content/course-steps.ts';
import { fileOf, type Step } from '../../../src/course/content/step.ts';
import { mistakesOf } from '../../../src/course/content/variants.ts';
import { ROOT } from '../../../src/platform/fs/root.ts';
import { grade } from '../scoring/grade.ts';
import { findSubmissions } from '../submissions/find-submissions.ts';
import { judge, openBench, type Bench } from '../scoring/judge.ts';
import type { Report } from '../report/report.ts';
import { renderTable } from '../report/table.ts';
import type { SubmissionResult } from '../scoring/result-format.ts';
import { textOf } from '../../../src/platform/text/line.ts';
import { benchFor, ownOf, solutionOf, storeInMemory } from './bench.ts';
import { ODDITIES, rowOf, rowsOf, writeOddity } from './oddities.ts';

const [first, second] = STEPS as readonly [Step, Step, ...Step[]];
const IMPORT = '../01-peer-selection/select-peers.ts';

let bench: Bench;
beforeAll(async () => void (bench = await benchFor(2)));

/** Solved, but for what `others` say of a file. */
function gradeWith(others: Readonly<Record<string, string>>): Promise<SubmissionResult> {
  const files = new Map([first, second].map((step) => [fileOf(step), ownOf(step)]));
  return judge(bench, { name: 'ann', path: 'ann', files: new Map([...files, ...Object.entries(others)]) });
}

function pointsOf({ steps }: SubmissionResult): (readonly [own: number, reference: number])[] {
  return steps.map(({ own, reference }) => [own.points, reference.points]);
}

describe('what only V8 refuses', () => {
  for (const [what, line, message] of [
    ['a regular expression', 'const never = /(/;', /^SyntaxError: Invalid regular expression/],
    ['flags of one', 'const never = /a/gg;', /^SyntaxError: /],
  ] as const) {
    test(`(${what}) leaves only its own step unfinished, and its line is reported`, async () => {
      const source = `${ownOf(second)}\n${line}\nvoid never;\n`;
      const result = await gradeWith({ [fileOf(second)]: source });
      expect(pointsOf(result)).toEqual([[10, 10], [9.9, 9.9]]);
      const { trouble } = result.steps[1]!.own;
      expect(trouble?.message).toMatch(message);
      expect(trouble?.place).toBe(`${fileOf(second)}:${source.split('\n').indexOf(line) + 1}`);
    });
  }

  test('in a file that nothing imports costs nothing', async () => {
    expect(pointsOf(await gradeWith({ '02-push/notes.ts': 'export const never = /(/;' }))).toEqual([[10, 10], [10, 10]]);
  });
});

describe('what passes in the loop passes here', () => {
  for (const [how, path] of [
    ['without its extension', IMPORT.replace('.ts', '')],
    ['by the extension it has after compiling', IMPORT.replace('.ts', '.js')],
  ] as const) {
    test(`a file imported ${how}`, async () => {
      const source = ownOf(second).replace(IMPORT, path);
      expect(source).toContain(`'${path}'`);
      expect(pointsOf(await gradeWith({ [fileOf(second)]: source }))).toEqual([[10, 10], [10, 10]]);
    });
  }

  test('a folder imported for its index', async () => {
    const index = `export { selectPeers } from './select-peers';\n`;
    const source = ownOf(second).replace(IMPORT, '../01-peer-selection');
    // The reference has no such file: this is about their own steps.
    expect(pointsOf(await gradeWith({ '01-peer-selection/index.ts': index, [fileOf(second)]: source })).map(([own]) => own)).toEqual([10, 10]);
  });

  test('a name at the top of a file that modules of Node have, or that only the tests get', async () => {
    const names = ['module', 'exports', 'require', 'Proxy'].map((name) => `const ${name} = 1;\nvoid ${name};\n`).join('');
    expect(pointsOf(await gradeWith({ [fileOf(first)]: `${names}${ownOf(first)}`, [fileOf(second)]: `${names}${ownOf(second)}` }))).toEqual([[10, 10], [10, 10]]);
  });
});

test('a step on the reference gets nothing from a later one', async () => {
  const three = await benchFor(3);
  const leaning = `import * as later from '../03-merge/merge.ts';\n${ownOf(second)}\nvoid later;\n`;
  const result = await judge(three, { name: 'ann', path: 'ann', files: new Map([[fileOf(first), ownOf(first)], [fileOf(second), leaning]]) });
  expect(pointsOf(result)).toEqual([[10, 10], [0, 0], [0, 0]]);
  expect(result.steps[1]!.reference.trouble?.message).toContain('03-merge');
});

describe('honest oddities', () => {
  const folder = mkdtempSync(join(tmpdir(), 'rumor-odd-'));
  let report: Report;

  beforeAll(async () => {
    for (const oddity of ODDITIES) writeOddity(folder, oddity);
    report = await grade({ handed: findSubmissions([folder]), steps: [first, second], jobs: 2, store: bench.store });
  });
  afterAll(() => removeFolder(folder));

  test('are a row each, and so is who came in one archive with another', () => {
    expect(report.results.map(({ name }) => name).sort()).toEqual(ODDITIES.flatMap(rowsOf).sort());
  });

  for (const oddity of ODDITIES) {
    const { points, problem, says } = oddity;
    test(`${oddity.name} gets what it is worth, and is told what is wrong`, () => {
      const result = report.results.find(({ name }) => name === rowOf(oddity))!;
      expect(pointsOf(result)).toEqual(points.map((each) => [each, each]));
      if (problem === undefined) expect(result.problem).toBeUndefined();
      else expect(result.problem).toMatch(problem);
      if (says !== undefined) expect(result.steps[1]!.own.trouble?.message).toMatch(says);
    });
  }

  test('say so in the table where a name was read in a code page', () => {
    expect(renderTable(report).map(textOf)).toContainEqual(expect.stringMatching(/^ {2}from-windows\/Möller: .*code page 437/));
  });
});

test('the solution is told in the row also after a formatter, or with a name above it', async () => {
  const formatted = solutionOf(second).replaceAll("'", '"').replaceAll(';\n', '\n').replace('(to) =>', 'to =>');
  const { note, total } = await gradeWith({
    [fileOf(first)]: ownOf(first).replaceAll('chosen', 'picked'),
    [fileOf(second)]: `// Ann Example\n${formatted}`,
  });
  expect([note, total]).toEqual([expect.stringMatching(/^02: matches a solution that the student had/), null]);
});

test('a file beside a step that is missing or not begun is named: the work may be in it', async () => {
  const noteOf = async (...more: [string, string][]): Promise<string | undefined> => {
    const files = new Map([['02-push/mine.ts', ownOf(second)], ['02-push/._push.ts', 'x'], ...more]);
    return (await judge(bench, { name: 'ann', path: 'ann', files })).note;
  };
  const told = "02-push/mine.ts was not graded, but the learner's work may be in it";
  expect(await noteOf()).toBe(told);
  expect(await noteOf([fileOf(second), bench.starters.get(fileOf(second))![0]!])).toBe(told);
  expect(await noteOf([fileOf(second), 'export {};'])).toBeUndefined();
});

test('a switch for debugging is off, as it is in the loop', async () => {
  const result = await gradeWith({ [fileOf(first)]: `${ownOf(first)}\nif (process.env.DEBUG) console.log('on');\n` });
  expect(pointsOf(result)).toEqual([[10, 10], [10, 10]]);
});

test('two stores of one process share top-level variables, as they do in watch mode', async () => {
  const step = ALL_STEPS[9]!;
  const { source } = mistakesOf(ROOT, step).find(({ title }) => title === 'Keeps its own adds in a top-level variable')!;
  const files = new Map([[fileOf(step), source!]]);
  const { steps } = await judge(await openBench([step], storeInMemory()), { name: 'ann', path: 'ann', files });
  const failed = steps[0]!.own.tests.filter(({ passed, further }) => !passed && !further);
  expect(failed.map(({ title }) => title)).toEqual(['library: carts on two stores of one process are independent']);
  expect(steps[0]!.own.points).toBe(10);
});
