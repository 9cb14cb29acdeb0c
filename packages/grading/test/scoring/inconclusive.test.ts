import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { starterOf } from '../../../../src/course/content/gaps.ts';
import { STEPS } from '../../../../src/course/content/course-steps.ts';
import { fileOf } from '../../../../src/course/content/step.ts';
import { zip } from '../../../../src/platform/fs/zip-writer.ts';
import { inOrder } from '../../scoring/grade.ts';
import { takeIn } from '../../submissions/on-disk.ts';
import { judge } from '../../scoring/judge.ts';
import { temporaryFolder } from '../../../../test/unit/support/code-folder.ts';
import { benchFor, ownOf, solutionOf } from '../bench.ts';

const step = STEPS[0]!;
const FILE = fileOf(step);
const STARTER = starterOf(solutionOf(step), 1);
const CHECKOUT = { 'package.json': '{}', [`steps/${FILE}`]: STARTER, 'src/merge.ts': 'x', 'rumor.js': 'x' };
const FORMER_FILE = `steps/${FILE.replace('01', '02')}`;
const asStep2 = (code: string) => code.replace(/(?<=step )01/gi, '02');
const bench = await benchFor(1);

test.each<[string, Record<string, string>, number | null, RegExp]>([
  ['a document', { 'push.ts': 'x', 'select-peers.ts.rtf': '{\\rtf1' }, null, /select-peers\.ts\.rtf/],
  ['a document with the right name', { [FILE]: '{\\rtf1' }, null, /^$/],
  ['solutions/', { ...CHECKOUT, [`solutions/${FILE}`]: 'export const mine = 1;' }, null, /solutions\/01/],
  ['no file of a checkout', { ...CHECKOUT, [`solutions/${FILE}`]: solutionOf(step) }, 0, /^$/],
  [
    'a comment in solutions/',
    { ...CHECKOUT, [`solutions/${FILE}`]: `${solutionOf(step)}// mine\n` },
    null,
    /solutions\/01/,
  ],
  ['a file of any name', { ...CHECKOUT, 'mine.ts': ownOf(step) }, 10, /read from mine\.ts/],
  ['one of two copies', { [FILE]: STARTER, 'a.ts': ownOf(step), 'step1.ts': 'a();' }, null, /a\.ts.*step1\.ts/],
  ['an unrelated document', { [FILE]: STARTER, 'answers.pdf': 'x' }, null, /answers\.pdf/],
  ['the folder before a renumbering', { ...CHECKOUT, [FORMER_FILE]: asStep2(ownOf(step)) }, 10, /read from steps\/02/],
  ['neither folder of a renumbered step', { ...CHECKOUT, [FORMER_FILE]: asStep2(STARTER) }, 0, /^$/],
  ['an unfinished file with its old number', { [FILE]: `${asStep2(STARTER)}export const mine = 1;` }, 0, /^$/],
  ['a file that logs the date', { [FILE]: `console.log(new Date());\n${ownOf(step)}` }, null, /^01 /],
  ['the place of another step', { [FILE]: '/** Step 02: push */' }, null, /file for step 02/],
])('work in %s does not silently score 0, on disk or in an archive', async (_, tree, total, note) => {
  const root = temporaryFolder();
  const entries = Object.entries(tree).map(([name, text]) => ({ name, bytes: Buffer.from(text) }));
  writeFileSync(join(root, 'ann.zip'), Buffer.concat([...zip(entries)]));
  for (const { name, bytes } of entries) {
    mkdirSync(dirname(join(root, 'ann', name)), { recursive: true });
    writeFileSync(join(root, 'ann', name), bytes);
  }
  for (const name of ['ann', 'ann.zip']) {
    const rows = await Promise.all([...takeIn(join(root, name))].map((each) => judge(bench, each)));
    expect(rows.map((row) => [row.total, row.note ?? ''])).toEqual([[total, expect.stringMatching(note)]]);
  }
});

test('sorts names numerically and case-insensitively', () => {
  const rows = ['p10', 'Zoe', 'p2', 'p1', 'Émile'].map((name) => ({ name, place: 0 }));
  expect(inOrder(rows).map(({ name }) => name)).toEqual(['Émile', 'p1', 'p2', 'p10', 'Zoe']);
});

function gradeSource(text: string, helper = ''): ReturnType<typeof judge> {
  return judge(bench, {
    name: 'ann',
    path: 'ann',
    files: new Map([
      [FILE, text],
      [`${step.folder}/my.ts`, helper],
    ]),
  });
}

test('a step that imports from solutions/ earns no points, even through a helper', async () => {
  const borrowed = `export * from '../../solutions/${FILE}';`;
  for (const { steps, total, note } of [
    await gradeSource(borrowed),
    await gradeSource("export * from './my.ts';", borrowed),
  ])
    expect([steps[0]!.state, total, note]).toEqual(['caught-up', 0, expect.stringContaining('solutions/')]);
  expect((await gradeSource(`import { unused } from '../../solutions/${FILE}';\n${ownOf(step)}`)).total).toBe(10);
});

test('common debugging code runs as it does in watch mode', async () => {
  const lines = `import chalk from 'chalk'; import { strict } from 'node:assert'; import { styleText } from 'util';
    enum Level { Low }
    strict.equal(chalk.bold.hex('#f00')(styleText('red', 'a'), Level.Low), 'a 0');
    if (import.meta.main || import.meta.url.endsWith('main.ts')) console.log(import.meta.dirname.length);
    if (!process.argv.includes('-q') && !import.meta.env.QUIET) process.stdout.write('a');`;
  expect((await gradeSource(lines + ownOf(step))).total).toBe(10);
});

test.each(["import '../../util.ts';", 'await 0;', 'Buffer.alloc(1);', "import { types } from 'util'; types.a;"])(
  'code that only Node can run is left unscored: %s',
  async (line) => {
    const { total, note } = await gradeSource(line + ownOf(step));
    expect([total, note]).toEqual([null, expect.stringContaining('the grader does not support')]);
  },
);

test.each(['./util.ts', '../shared/util'])(
  'a step whose helper was not submitted is left unscored: %s',
  async (path) => {
    const { steps, total, note } = await gradeSource(`import '${path}';${ownOf(step)}`);
    expect([total, note]).toEqual([null, expect.stringContaining('01 imports a file that was not submitted')]);
    expect(steps[0]!.own.trouble?.message).toContain(path);
  },
);

test.each(['new Map().values().some(Boolean);', 'Object.groupBy([], String);', 'new Set().union(new Set());'])(
  'code may use ES2025: %s',
  async (line) => {
    const { total, note } = await gradeSource(line + ownOf(step));
    expect([total, note]).toEqual([10, undefined]);
  },
);

test('reports merge conflict markers', async () => {
  const { steps, total } = await gradeSource('<<<<<<< HEAD\na();\n=======\nb();\n>>>>>>> main\n');
  expect([total, steps[0]!.own.trouble?.message]).toEqual([null, expect.stringContaining('merge conflict markers')]);
});
