import { cpSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { fillGaps, gapsIn, starterOf } from '../../../src/course/content/gaps.ts';
import { STEPS } from '../../../src/course/content/course-steps.ts';
import { fileOf } from '../../../src/course/content/step.ts';
import { rumor } from '../support/cli.ts';
import { workshopCopy } from '../support/terminal.ts';

/** A workshop in which only the first gap of a step is written, and its file is then edited. */
function begun(number: number, edit: (text: string) => string): string {
  const root = workshopCopy();
  cpSync(join(root, 'solutions'), join(root, 'steps'), { recursive: true });
  const file = join(root, 'steps', fileOf(STEPS[number - 1]!));
  const solution = readFileSync(file, 'utf8');
  const first = gapsIn(solution)[0]!;
  const half = fillGaps(starterOf(solution, number), (gap) => [...(gap.task === first.task ? first : gap).lines]);
  writeFileSync(file, edit(half));
  return root;
}

test('a written gap passes after an editor has removed the imports that are not used yet', async () => {
  const root = begun(5, (text) => text.replace(/^import \{ selectPeers.*\n/m, ''));
  expect((await rumor(['step', '5'], {}, root)).stdout).toContain('startProbe passes');
});

test.each([
  [/\bfresh\b/g, 'isFresh'],
  ['hear(from: NodeId', 'hear(_from: NodeId'],
])('after %s is renamed to %s, fallback errors are not blamed on the learner', async (before, after) => {
  const root = begun(4, (text) => text.replace(before, after));
  const { stdout } = await rumor(['step', '4'], {}, root);
  expect(stdout).toContain('TODO step 04: learn the updates and send feedback');
  expect(stdout).not.toMatch(/your code +sent/);
});

test('a half-written step is played with its helpers, also those beside steps/', async () => {
  const root = begun(4, (text) => `${text}import '../near.ts';\n`);
  writeFileSync(join(root, 'steps/near.ts'), "import '../far.ts';");
  writeFileSync(join(root, 'far.ts'), 'export {};');
  expect((await rumor(['play', '4', '--plain'], {}, root)).code).toBe(0);
});

test('without solutions, hosting a room says so', async () => {
  const root = workshopCopy();
  rmSync(join(root, 'solutions/05-failure-detection'), { recursive: true });
  const sentence = expect.stringMatching(/^.*solution.*\n$/);
  expect(await rumor(['room', '--alone', '2'], {}, root)).toMatchObject({ code: 2, stderr: sentence });
});
