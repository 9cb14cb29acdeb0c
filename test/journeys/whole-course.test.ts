import { expect, test } from 'vitest';
import { escapeRegExp } from '../../src/course/content/declared-tests.ts';
import { ALL_STEPS, nextStep } from '../../src/course/content/steps.ts';
import { takeawayOf } from '../../src/course/content/takeaways.ts';
import { alternativesOf, mistakesOf } from '../../src/course/content/variants.ts';
import { ROOT } from '../unit/support/cli.ts';
import { HAS_TERMINAL, Workshop } from './workshop.ts';
import { drive, WITH_WARM_UP, type Drive } from '../unit/support/terminal.ts';

async function tryRemedies(watch: Drive) {
  await watch.shows('g diagnose incidents');
  watch.press('g1');
  await watch.shows('Incident 1: Bad routes');
  const moves = [
    ['l', 'node 7: writes routes = "junk"'],
    ['d', 'Which node is at fault?'],
    ['7\r', 'You blame node 7'],
    ['3', 'That is the cause'],
    ['r', 'Which remedy would you ship?'],
    ['a', 'remedy at 20 s'],
    ['\r', 'This fails'],
    ['c', 'Remedy c'],
    ['\r', /fixed[^]*This works/],
    ['v', 'Anti-entropy, remedy'],
    ['q', 'This works'],
    ['q', /Write the correct table again.* junk/],
    ['w', 'Amazon S3'],
    ['q', 'Which remedy would you ship?'],
    ['q', 'Incident 1: Bad routes'],
    ['q', 'open an incident'],
    ['q', 'n next step'],
  ] as const;
  for (const [keys, text] of moves) {
    watch.press(keys);
    await watch.shows(text);
  }
}

test.runIf(HAS_TERMINAL)(
  'one watch-mode process leads through every step, and the work earns full points',
  async () => {
    const workshop = Workshop.fresh();
    const watch = drive(workshop.root, ['start', '--no-open'], WITH_WARM_UP);
    await watch.shows('Press any key to start step 1.');
    watch.press('x');

    for (const step of ALL_STEPS) {
      await watch.shows(new RegExp(`Step ${step.number}\\b.*0 of \\d written`));

      const mistake = mistakesOf(ROOT, step)[0]!;
      workshop.save(step, mistake.source!);
      const failure = await watch.shows(/\d+ of \d+ pass|failed to run/);
      expect(failure).toContain(mistake.reads!.lines[0]!.slice(0, 60));

      watch.press('h');
      await watch.shows(/Hint 1 of \d/);

      workshop.save(step, alternativesOf(ROOT, step)[0]!.source!);
      if (step.number === 8) {
        // Passing step 08 starts the learner's nodes as real processes.
        await watch.shows(/LIVE[^]*q back/);
        watch.press('q');
      }
      await watch.shows(/all \d+ pass/);
      await watch.shows(/round +\d+\/\d+/);

      const { headline } = takeawayOf(ROOT, step)!;
      if (step.number !== 8) watch.press('\r');
      const page = await watch.shows(new RegExp(`try a value|${escapeRegExp(headline)}`));
      if (page.includes('try a value')) watch.press('\r');
      await watch.shows(headline);

      if (step.reward === 'incidents') await tryRemedies(watch);

      const following = ALL_STEPS[step.number];
      if (following?.optional === true && nextStep(step) !== undefined) {
        // The n key would skip to the next required step.
        watch.press(`l${following.number}`);
        continue;
      }
      watch.press('n');
      if (step.endsCore) {
        await watch.shows('Still broken');
        watch.press('n');
      }
      if (following?.optional === true) {
        await watch.shows('This is your cluster');
        watch.press(following.number === 10 ? 'a' : '9');
      }
    }
    await watch.shows('This is your cluster');
    watch.press('\r');
    await watch.shows(/Your findings[^]*02 The fanout/);
    watch.press('\x03');
    expect(await watch.ended).toBe(0);

    const handedIn = await workshop.run('hand-in', 'ann');
    expect(handedIn.stdout.match(/^\d\d {2}.* done\b/gm), handedIn.stdout).toHaveLength(ALL_STEPS.length);

    const count = ALL_STEPS.length;
    const graded = await workshop.run('grade', 'ann.zip', '--steps', `1-${count}`, '--min-points', `${10 * count}`);
    expect(graded.code, graded.stdout + graded.stderr).toBe(0);
  },
);
