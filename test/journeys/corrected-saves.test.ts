import { expect, test } from 'vitest';
import { solutionOf } from '../../src/course/content/material.ts';
import { STEPS } from '../../src/course/content/course-steps.ts';
import { ROOT } from '../unit/support/cli.ts';
import { overwritingMistakes, watchfulSolution } from '../unit/support/intercepted-code.ts';
import { HAS_TERMINAL, Workshop } from './workshop.ts';

const [SELECTION, PUSH] = [STEPS[0]!, STEPS[1]!];
const COUNT = /\d+ of \d+ tests pass/g;

test.runIf(HAS_TERMINAL)('after code that writes to what it receives, correct code passes in watch mode', async () => {
  const workshop = Workshop.fresh();
  workshop.save(SELECTION, solutionOf(ROOT, SELECTION));
  workshop.save(PUSH, watchfulSolution(PUSH, 'first'));
  const fresh = (await workshop.run('step', '2', '--plain')).stdout.match(COUNT)![0];
  expect(fresh).toMatch(/^(\d+) of \1 /);
  const watch = workshop.terminal('start', '2', '--no-open', '--plain');
  const counts = () => watch.raw().match(COUNT) ?? [];
  await expect.poll(counts).toHaveLength(1);

  async function save(source: string) {
    const before = counts().length;
    workshop.save(PUSH, source);
    await expect.poll(() => counts().length).toBeGreaterThan(before);
    return counts().at(-1);
  }
  for (const [target, source] of overwritingMistakes(PUSH, 1)) {
    await save(source);
    expect(await save(watchfulSolution(PUSH, `after ${target.length}`)), target).toBe(fresh);
  }
});

test.runIf(HAS_TERMINAL)('helpers in src/ and test/ are loaded anew after an edit', async () => {
  const workshop = Workshop.fresh();
  workshop.save(SELECTION, solutionOf(ROOT, SELECTION));
  const imports = "import { a } from '../../src/mine.ts';\nimport { b } from '../../test/mine.ts';";
  workshop.save(PUSH, `${imports}\nthrow new Error(\`values \${a} and \${b}\`);\n${solutionOf(ROOT, PUSH)}`);
  workshop.write('src/mine.ts', 'export const a = 1;');
  workshop.write('test/mine.ts', 'export const b = 1;');
  const watch = workshop.terminal('start', '2', '--no-open');
  await watch.shows('values 1 and 1');
  workshop.write('src/mine.ts', 'export const a = 2;');
  await watch.shows('values 2 and 1');
  workshop.write('test/mine.ts', 'export const b = 2;');
  await watch.shows('values 2 and 2');
});
