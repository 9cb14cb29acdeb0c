import { cpSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { checkDiagram } from '../../verify/lesson-diagrams.ts';
import { readText } from '../../../../src/course/content/material.ts';
import { ALL_STEPS } from '../../../../src/course/content/course-steps.ts';
import { ROOT } from '../../../../src/platform/fs/root.ts';

const PUSH = ALL_STEPS[1]!;
const SECTION = 'slides/content/push.md';
const LESSON = 'steps/02-push/README.md';
const IMAGE = 'docs/diagrams/02-push.svg';

function copyWithEdit(file: string, from: string | RegExp, to: string): string {
  const root = mkdtempSync(join(tmpdir(), 'rumor-diagram-'));
  onTestFinished(() => rmSync(root, { recursive: true, force: true }));
  for (const name of ['package.json', 'solutions', 'tsconfig.json', SECTION, LESSON, 'docs/diagrams']) {
    cpSync(join(ROOT, name), join(root, name), { recursive: true });
  }
  writeFileSync(join(root, file), readText(root, file).replace(from, to));
  return root;
}

test.each(ALL_STEPS)('the picture of $folder is current', async (step) => {
  expect(await checkDiagram(ROOT, step, false)).toEqual([]);
});

test('an edited caption outdates the picture until it is updated, and stays text', async () => {
  const root = copyWithEdit(SECTION, 'A duplicate changes nothing.', 'Q&A > none.');
  expect(await checkDiagram(root, PUSH, false)).toMatchObject([{ where: IMAGE }]);
  expect(await checkDiagram(root, PUSH, true)).toEqual([]);
  expect(readText(root, IMAGE)).toContain('Q&amp;A &gt; none.');
});

test.each([
  ['a picture without alt text', LESSON, /!\[.*\]/, '![]'],
  ['a walkthrough of another run', SECTION, 'round 1, push 0 to 1', 'round 1, push 3 to 2'],
])('%s is reported', async (_, file, from, to) => {
  expect(await checkDiagram(copyWithEdit(file, from, to), PUSH, false)).toMatchObject([{ where: file }]);
});
