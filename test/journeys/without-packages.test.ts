/** The workshop in a copy whose packages have all been deleted. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { listedPackages } from '../../src/cli/bootstrap/package-list.js';
import { REQUIRED_STEPS } from '../../src/course/content/course-steps.ts';
import { alternativesOf, mistakesOf } from '../../src/course/content/variants.ts';
import { removeFolder } from '../../src/platform/fs/remove.js';
import { ROOT } from '../unit/support/cli.ts';
import { HAS_TERMINAL, Workshop } from './workshop.ts';

function withoutPackages(): Workshop {
  const workshop = Workshop.fresh();
  for (const { name } of listedPackages(workshop.root)) removeFolder(join(workshop.root, 'packages', name));
  return workshop;
}

test.runIf(HAS_TERMINAL)('a learner does steps 01 to 08, and is offered nothing that is missing', async () => {
  const workshop = withoutPackages();
  const [first, push] = [REQUIRED_STEPS[0]!, REQUIRED_STEPS[1]!];
  workshop.save(first, alternativesOf(ROOT, first)[0]!.source!);
  const watch = workshop.terminal('start', '2', '--no-open');
  await watch.shows(/Step 2\b.*0 of \d written/);
  workshop.save(push, mistakesOf(ROOT, push)[0]!.source!);
  await watch.shows(/\d+ of \d+ pass/);
  watch.press('h');
  await watch.shows(/Hint 1 of \d/);
  for (const step of REQUIRED_STEPS.slice(1)) workshop.save(step, alternativesOf(ROOT, step)[0]!.source!);
  await watch.shows(/all \d+ pass[^]*round +\d+\/\d+/);
  watch.press('?');
  expect(await watch.shows('Show the keys')).not.toMatch(/Join a class|counterexample/);
  watch.press('\x03');
  expect(await watch.ended).toBe(0);

  const decay = workshop.terminal('start', '4', '--no-open', '--plain');
  expect(await decay.shows('This step is done')).not.toContain('paper');
  decay.press('\x03');
  await decay.ended;

  const { stdout } = await workshop.run('list');
  expect(stdout.match(/^\d\d {2}.* done\b/gm), stdout).toHaveLength(REQUIRED_STEPS.length);
  expect(await workshop.run('play', '8')).toMatchObject({ code: 0, stdout: expect.stringContaining('end:') });
  expect((await workshop.run('help')).stdout).not.toMatch(/instructors|hunt|hand-in|take-home|verify/);
  expect(await workshop.run('hunt', '4')).toMatchObject({ code: 2, stderr: expect.stringContaining('labs') });
});

test('an import keeps what only a package reads, and the limits of a course', async () => {
  const [old, workshop] = [Workshop.fresh(), withoutPackages()];
  const room = '{ "version": 1, "savedAt": 1, "secret": "s" }';
  old.save(REQUIRED_STEPS[0]!, alternativesOf(ROOT, REQUIRED_STEPS[0]!)[0]!.source!);
  old.write('.workshop/room.json', room);
  old.write('course.json', '{ "version": 2, "released": [], "folder": "../students" }');
  old.write('test/01-peer-selection.test.ts', `${old.read('test/01-peer-selection.test.ts')}// Ours.\n`);
  const imported = await workshop.run('update', '--from', old.root);
  expect(imported.stdout).toMatch(/not carried over.*\n +edited +test\/01-peer-selection/);
  expect(imported.stdout).not.toContain('rumor publish');
  expect(imported).toMatchObject({ code: 0, stdout: expect.stringContaining('Imported select-peers.ts') });
  expect(workshop.read('.workshop/room.json')).toBe(room);
  expect(workshop.read('.npmignore')).toMatch(/\n\*\n$/);
  for (const command of ['publish', 'kit', 'web', 'slides']) expect((await workshop.run(command)).code).toBe(2);
  expect(existsSync(join(workshop.root, 'dist'))).toBe(false);
});

test('an import refuses to leave the points of an earlier release behind', async () => {
  const [old, rubrics] = [Workshop.at('d581469b'), 'src/grade/scoring/rubrics.ts'];
  old.write(rubrics, `${old.read(rubrics)}// Ours.\n`);
  const imported = await withoutPackages().run('update', '--from', old.root);
  expect(imported).toMatchObject({ code: 2, stderr: expect.stringContaining(rubrics) });
});

test('the quick tests and the type check pass', { tags: 'thorough' }, async () => {
  const workshop = withoutPackages();
  for (const command of ['typecheck', 'test']) {
    const { code, stdout, stderr } = await workshop.run(command);
    expect(code, stdout + stderr).toBe(0);
  }
});
