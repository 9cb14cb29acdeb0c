import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { nextTodoLine } from '../../../../src/course/content/gap-state.ts';
import { readText, solutionOf } from '../../../../src/course/content/material.ts';
import { ALL_STEPS, STEPS } from '../../../../src/course/content/course-steps.ts';
import { testFileOf } from '../../../../src/course/content/step.ts';
import { styledSolution, workedAnswerFile } from '../../../../src/course/content/variants.ts';
import { currentStarter } from '../../../../src/course/source/edition.ts';
import { parsePartialStep } from '../../../../src/course/source/partial-step.ts';
import { replaceFile } from '../../../../src/platform/fs/replace-file.ts';
import { ROOT } from '../../support/cli.ts';
import { temporaryFolder } from '../../support/code-folder.ts';

test('the plain solution is withheld with the reference', () => {
  const root = temporaryFolder();
  cpSync(join(ROOT, workedAnswerFile(STEPS[0]!)), join(root, workedAnswerFile(STEPS[0]!)));
  expect(styledSolution(root, STEPS[0]!, 'plain')).toBeUndefined();
});

const codeLines = (code: string) => code.replaceAll(/^\s*\/\/ --- .*\n|^ +/gm, '');

test.each(ALL_STEPS.slice(0, 10))(
  'the worked answer of step $number shows whole functions of the plain solution',
  (step) => {
    const shown = [...readText(ROOT, workedAnswerFile(step)).matchAll(/^## `(\w+)`\n\n```ts\n([^]*?)```/gm)];
    const { open } = parsePartialStep(currentStarter(ROOT, step), solutionOf(ROOT, step))!;
    expect(shown.map(([, name]) => name)).toEqual(open.map(({ name }) => name));
    for (const [, , code] of shown) expect(codeLines(styledSolution(ROOT, step, 'plain')!)).toContain(codeLines(code!));
  },
);

test("an instructor's plain alternative replaces the worked answer", () => {
  const root = temporaryFolder();
  cpSync(join(ROOT, 'solutions'), join(root, 'solutions'), { recursive: true });
  replaceFile(join(root, 'test/alternatives/01-peer-selection.md'), '## Plain: mine\n\n```ts\nreturn [42];\n```\n');
  expect(styledSolution(root, STEPS[0]!, 'plain')).toContain('return [42];');
});

test('step 06 asks for its gaps in one order everywhere', () => {
  const step = STEPS[5]!;
  const order = ['statement', 'hear', 'alongWith', 'suspect', 'condemn'];
  const namesIn = (text: string, pattern: RegExp) =>
    [...new Set(text.match(pattern))].filter((name) => order.includes(name));
  const task = readText(ROOT, 'steps/06-suspicion/README.md').split('## Your task')[1]!;
  expect(namesIn(task, /(?<=`)\w+/g)).toEqual(order);
  expect(namesIn(readText(ROOT, 'steps/06-suspicion/hints.md'), /(?<=^## \d+\. )\w+/gm)).toEqual(order);
  expect(namesIn(readText(ROOT, testFileOf(step)), /(?<=^\/\/ ---- )\w+/gm)).toEqual(order);
  const begun = currentStarter(ROOT, step).replace(/throw new Error\(.TODO.*/, 'return undefined!;');
  expect(begun.split('\n')[nextTodoLine(begun)! - 3]).toContain('private hear(');
});
