import { expect, test } from 'vitest';
import { ALL_STEPS } from '../../src/course/content/course-steps.ts';
import { styledSolution } from '../../src/course/content/variants.ts';
import { ROOT } from '../unit/support/cli.ts';
import { drive } from '../unit/support/terminal.ts';
import { HAS_TERMINAL, Workshop } from './workshop.ts';
import { ENTRIES } from '../../src/course/content/menu-entries.ts';

test.runIf(HAS_TERMINAL)("a decision's runs and its price outlast a restart and an edit", async () => {
  const workshop = Workshop.fresh();
  const [first, second] = ALL_STEPS.slice(0, 2).map((step) => styledSolution(ROOT, step, 'plain')!);
  workshop.save(ALL_STEPS[0]!, first!);
  workshop.save(ALL_STEPS[1]!, second!);
  const watch = drive(workshop.root, ['start', '2', '--no-open']);
  await watch.shows(/> fanout 1.* 200\b/);
  watch.press('\x1b[B');
  await watch.shows('> fanout 2');
  watch.press('\x1b[B');
  await watch.shows('This meets the goals');
  watch.press('\r');
  await watch.shows('a/b/c predict');
  watch.press('b');
  for (const action of ['enter skip', 'enter why?', 'enter takeaway']) {
    await watch.shows(action);
    watch.press('\r');
  }
  const price = /choosing\s+fanout\s+3\s+over\s+fanout\s+1\s+sped\s+up/;
  await watch.shows(price);
  watch.press('\x03');
  expect(await watch.ended).toBe(0);

  workshop.save(ALL_STEPS[1]!, `${second}// A comment.\n`);
  const restarted = drive(workshop.root, ['start', '--no-open']);
  await restarted.shows('enter next step');
  await restarted.choose(ENTRIES.takeaway);
  await restarted.shows(price);
  restarted.press('\x03');
  expect(await restarted.ended).toBe(0);
});
