import { join } from 'node:path';
import { expect, test } from 'vitest';
import { solutionOf } from '../../../../src/course/content/material.ts';
import { ALL_STEPS, REQUIRED_STEPS } from '../../../../src/course/content/course-steps.ts';
import { fileOf } from '../../../../src/course/content/step.ts';
import { alternativesOf } from '../../../../src/course/content/variants.ts';
import { ROOT } from '../../../../test/unit/support/cli.ts';
import { temporaryFolder } from '../../../../test/unit/support/code-folder.ts';
import { HAS_TERMINAL, Workshop } from '../../../../test/journeys/workshop.ts';
import { ENTRIES } from '../../../../src/course/content/menu-entries.ts';

const [first, second, third] = [ALL_STEPS[0]!, ALL_STEPS[1]!, ALL_STEPS[2]!];

async function pointsFor(workshop: Workshop, submission: string) {
  const { stdout } = await workshop.run('grade', submission, '--steps', '1-3', '--json');
  return JSON.parse(stdout).submissions[0].total;
}

test.runIf(HAS_TERMINAL)('catching up keeps passing steps, and a zip and a Git clone get the same score', async () => {
  const workshop = Workshop.fresh();
  workshop.git('init', '--quiet');
  workshop.git('add', '--', '.', ':!node_modules');
  const own = alternativesOf(ROOT, third)[0]!.source!;
  workshop.save(first, alternativesOf(ROOT, first)[0]!.source!);
  workshop.save(second, solutionOf(ROOT, second).replace('if (updates.length === 0) return [];', 'throw 1;'));
  workshop.save(third, own);

  // Step 03 fails only because step 02 does.
  const watch = workshop.terminal('start', '2', '--no-open');
  await watch.shows(/\d+ of \d+ pass/);
  await watch.choose(ENTRIES.catchUp);
  await watch.shows('Catch up to which step');
  watch.press('4');
  await watch.shows(/Caught up: step 2\./);
  await watch.shows(new RegExp(`Step 4 of ${REQUIRED_STEPS.at(-1)!.number}.* 2 done, 1 caught up`));
  watch.press('q');
  await watch.ended;
  expect(workshop.read(`steps/${fileOf(third)}`)).toBe(own);

  await workshop.run('catch-up', '4');
  expect(workshop.read(`steps/${fileOf(third)}`)).toBe(own);
  // The attempts that --all replaces still earn points.
  await workshop.run('catch-up', '4', '--all');
  expect(workshop.read(`steps/${fileOf(third)}`)).toBe(solutionOf(ROOT, third));
  await workshop.run('hand-in', 'ann');
  const points = await pointsFor(workshop, 'ann.zip');
  expect(points).toBeGreaterThanOrEqual(20);

  workshop.git('commit', '--quiet', '--all', '--message', 'My work');
  const folder = join(temporaryFolder(), 'clone');
  workshop.git('clone', '--quiet', '.', folder);
  expect(await pointsFor(workshop, folder)).toBe(points);

  const clone = new Workshop(folder);
  await clone.run('catch-up', '5', '--keep');
  await clone.run('hand-in', 'ann');
  expect(await pointsFor(workshop, join(folder, 'ann.zip'))).toBe(points);
});
