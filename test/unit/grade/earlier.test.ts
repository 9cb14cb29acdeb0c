import { expect, test } from 'vitest';
import { starterOf } from '../../../src/course/content/gaps.ts';
import { filesIn, readText } from '../../../src/course/content/material.ts';
import { ROOT } from '../../../src/platform/fs/root.ts';
import { fileOf, STEPS } from '../../../src/course/content/steps.ts';
import { judge, setUp } from '../../../src/grade/scoring/judge.ts';
import { fingerprintsOf } from '../../../src/grade/scoring/same-files.ts';
import { storeInMemory } from './bench.ts';

test.each(STEPS)("$folder as an earlier version gave it is nobody's own work", async (step) => {
  const bench = await setUp([step], storeInMemory());
  const handIn = (text: string) => ({ name: 'ann', path: 'ann', files: new Map([[fileOf(step), text]]) });
  for (const name of filesIn(ROOT, `test/earlier/${step.folder}`)) {
    const solution = readText(ROOT, `test/earlier/${step.folder}/${name}`);
    const notBegun = handIn(starterOf(solution, step.number));
    expect(await judge(bench, handIn(solution))).toMatchObject({ total: 0, steps: [{ state: 'caught-up' }] });
    const formatted = handIn(solution.replaceAll('  ', '\t').replace(/;$/gm, ''));
    expect(await judge(bench, formatted)).toMatchObject({ total: 0, steps: [{ state: 'caught-up' }] });
    expect(await judge(bench, notBegun)).toMatchObject({ total: 0, steps: [{ state: 'untouched' }] });
    expect(fingerprintsOf([step], notBegun, bench.starters).size).toBe(0);
  }
});

test('a step 04 from before there was a forget gets all its points', async () => {
  const step = STEPS[3]!;
  const mine = readText(ROOT, `solutions/${fileOf(step)}`).replace('  forget(key', '  drop(key');
  const handIn = { name: 'ann', path: 'ann', files: new Map([[fileOf(step), mine]]) };
  expect(await judge(await setUp([step], storeInMemory()), handIn)).toMatchObject({ total: 10 });
});
