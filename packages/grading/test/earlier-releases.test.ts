import { expect, test } from 'vitest';
import { starterOf } from '../../../src/course/content/gaps.ts';
import { filesIn, readText } from '../../../src/course/content/material.ts';
import { ROOT } from '../../../src/platform/fs/root.ts';
import { STEPS } from '../../../src/course/content/course-steps.ts';
import { fileOf } from '../../../src/course/content/step.ts';
import { judge, setUp } from '../scoring/judge.ts';
import { fingerprintsOf } from '../scoring/same-files.ts';
import { storeInMemory } from './bench.ts';

test.each(STEPS)('starters and solutions of $folder from earlier releases are recognized', async (step) => {
  const bench = await setUp([step], storeInMemory());
  const submission = (text: string) => ({ name: 'ann', path: 'ann', files: new Map([[fileOf(step), text]]) });
  for (const name of filesIn(ROOT, `test/earlier/${step.folder}`)) {
    const solution = readText(ROOT, `test/earlier/${step.folder}/${name}`);
    const notBegun = submission(starterOf(solution, step.number));
    expect(await judge(bench, submission(solution))).toMatchObject({ total: null });
    const formatted = submission(solution.replaceAll('  ', '\t').replace(/;$/gm, ''));
    expect(await judge(bench, formatted)).toMatchObject({ total: null });
    expect(await judge(bench, notBegun)).toMatchObject({ total: 0, steps: [{ state: 'untouched' }] });
    expect(fingerprintsOf([step], notBegun, bench.starters).size).toBe(0);
  }
});

test('a step 04 written before forget() existed earns full points', async () => {
  const step = STEPS[3]!;
  const mine = readText(ROOT, `solutions/${fileOf(step)}`).replace('  forget(key', '  drop(key');
  const submission = { name: 'ann', path: 'ann', files: new Map([[fileOf(step), mine]]) };
  expect(await judge(await setUp([step], storeInMemory()), submission)).toMatchObject({ total: 10 });
});
