import { expect, test } from 'vitest';
import { ALL_STEPS } from '../../../../src/course/content/course-steps.ts';
import { fileOf } from '../../../../src/course/content/step.ts';
import { alternativesOf, styledSolution } from '../../../../src/course/content/variants.ts';
import type { SubmissionResult } from '../../scoring/result-format.ts';
import { compileAll } from '../../sandbox/compile.ts';
import { judge, setUp } from '../../scoring/judge.ts';
import { withoutProse } from '../../scoring/surrounding-prose.ts';
import { withoutFence } from '../../submissions/code-fence.ts';
import { ROOT } from '../../../../src/platform/fs/root.ts';
import { solutionOf, storeInMemory } from '../bench.ts';

const STEP = ALL_STEPS[2]!;
const CODE = styledSolution(ROOT, STEP, 'unusual')!.trim();
const bench = await setUp([STEP], storeInMemory());

function grade(text: string): Promise<SubmissionResult> {
  return judge(bench, { name: 'ann', path: 'ann', files: new Map([[fileOf(STEP), text]]) });
}

const GREETINGS = [
  '',
  'Hi\n',
  "Hi, it's Ann (group 2):\r\n\r\n",
  'Is this right? ',
  'Is this right? ```',
  'Look ```ts\n',
  '你好！\n',
  'let me know\n',
  '[10:02] Ann: `',
  'merge() fails, see https://example.org\n',
  'Hello;\n',
  'I wrote return [];\n',
  '// merge.ts\nHi there\n',
  'my code ',
  'Ann(s123)\n',
  'Hi\n// merge.ts\nHere it is\n',
];
const CLOSINGS = [
  '',
  '\nThanks',
  '\n\nThanks, Ann (s123)\n',
  ' thank you',
  '```',
  '\n``` Thanks!',
  '`',
  '\n-- \nAnn',
  '\n🙏',
  "\nIt's done ;)",
  '\nIt prints:\n  { key: 1 }\n',
  '\nShould I write return [];',
  '\nmerge(a, b)?',
  '\n  Ann',
  '\nAnn(s123)',
  '\nmerge(): not sure about ties',
  '\nfanout = 3 works for me',
  '\nWhy not\nconst x = 1;',
  '\nif (you can) reply soon',
];

const EVERY_PAIR = GREETINGS.flatMap((greeting) => CLOSINGS.map((closing) => [greeting, closing] as const));
const EACH_ALONE = EVERY_PAIR.filter((pair) => pair.includes(''));

test.each([
  ['as given', CODE, EVERY_PAIR],
  ['without its header', CODE.slice(CODE.indexOf('import ')), EACH_ALONE],
  ['without semicolons', CODE.replace(/;$/gm, ''), EACH_ALONE],
])('no message turns a correct file %s into a zero', async (_, code, pairs) => {
  const wrong: string[][] = [];
  for (const [greeting, closing] of pairs) {
    const text = withoutFence(greeting + code + closing, fileOf(STEP));
    const total = text === undefined ? null : (await grade(text)).total;
    if (total !== null && total !== 10) wrong.push([greeting, closing]);
  }
  expect(wrong.map((each) => JSON.stringify(each))).toEqual([]);
});

test('an error below a greeting is reported on its line of the message', async () => {
  const { steps } = await grade('Why does this fail?\n\nexport const merge = ;');
  expect(steps[0]!.own.trouble?.place).toBe('03-merge/merge.ts:3');
});

test("a greeting does not make the reference solution the learner's own", async () => {
  expect(await grade(`Hello there\n${solutionOf(STEP)}`)).toMatchObject({
    total: null,
    note: expect.stringContaining('matches a solution'),
  });
});

test.each(ALL_STEPS)('correct files for $folder are left alone', async (step) => {
  for (const { source = '' } of alternativesOf(ROOT, step)) {
    const submission = { name: 'ann', path: 'ann', files: new Map([[fileOf(step), source]]) };
    expect(await withoutProse(submission, await compileAll(submission.files))).toBe(submission);
  }
});
