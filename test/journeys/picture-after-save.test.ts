import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { solutionOf } from '../../src/course/content/material.ts';
import { STEPS } from '../../src/course/content/course-steps.ts';
import { fileOf } from '../../src/course/content/step.ts';
import { styledSolution } from '../../src/course/content/variants.ts';
import { ROOT, rumor } from '../unit/support/cli.ts';
import { drive, HAS_TERMINAL, workshopCopy } from '../unit/support/terminal.ts';
import { ENTRIES } from '../../src/course/content/menu-entries.ts';

const [SELECTION, PUSH] = [STEPS[0]!, STEPS[1]!];

test.runIf(HAS_TERMINAL)('the picture is of the saved code, whatever came before', async () => {
  const root = workshopCopy();
  const save = (step: typeof PUSH, source: string) => writeFileSync(join(root, 'steps', fileOf(step)), source);
  // Throws if a process runs this file twice, or keeps a global from an earlier save.
  const push = `${solutionOf(ROOT, PUSH)}
    if (Reflect.has(Math, 'seen')) throw new Error('state was carried over');
    Reflect.set(Math, 'seen', true);`;
  save(SELECTION, solutionOf(ROOT, SELECTION));
  save(PUSH, push);
  const watch = drive(root, ['start', '2', '--no-open'], '', { columns: 81, rows: 10 });

  /** Waits until the run has played to the round in which `play` says that it ends. */
  const finalRound = async () => {
    const rounds = (await rumor(['play', '2', '--seed', '18', '--plain'], {}, root)).stdout
      .match(/^round \d+/gm)!
      .at(-1)!
      .slice(6);
    await watch.shows(new RegExp(`all \\d+ pass[^]*has the rumor +40[^]*to all 40 nodes in ${rounds}\\b`));
    return rounds;
  };
  await watch.shows('space pause');
  watch.press('\r');
  await watch.shows('fanout 3');
  await watch.choose(ENTRIES.bypass);
  await watch.shows('a/b/c predict');
  watch.press('b');
  for (const action of ['enter skip', 'enter why?', 'enter takeaway']) {
    await watch.shows(action);
    watch.press('\r');
  }
  // The takeaway replaces only the first run's ending.
  await watch.shows('O(log n)');
  watch.press(' ');
  const first = await finalRound();

  save(PUSH, `${push}\nwhile (true);`);
  expect(await watch.shows('infinite loop')).not.toMatch(/round +\d/);
  save(PUSH, push);
  expect(await finalRound()).toBe(first);

  save(PUSH, `${push}\n(`);
  expect(await watch.shows('Syntax error')).not.toMatch(/round +\d/);
  save(PUSH, `${push}\nwhile (true);`);
  await watch.shows('testing');
  save(PUSH, push);
  expect(await finalRound()).toBe(first);

  save(SELECTION, styledSolution(ROOT, SELECTION, 'plain')!);
  expect(await finalRound()).not.toBe(first);
});
