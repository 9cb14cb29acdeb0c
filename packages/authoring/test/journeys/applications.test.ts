import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { ALL_STEPS } from '../../../../src/course/content/course-steps.ts';
import { learnerTestFiles } from '../../../../src/learner/progress/vitest-selection.ts';
import { findUnreadableStep } from '../../../../src/runner/tests/source-problems.ts';
import { temporaryFolder } from '../../../../test/unit/support/code-folder.ts';
import { HAS_TERMINAL, Workshop } from '../../../../test/journeys/workshop.ts';
import { ENTRIES } from '../../../../src/course/content/menu-entries.ts';

const FILE = 'steps/10-applications/applications.ts';

/** One key per like, named by `id`. */
function counterWith(id: string) {
  return `let likes = 0;
  return { like: () => store.set(${id} + ' ' + likes++, ''), count: () => store.keys('').length };`;
}

test.runIf(HAS_TERMINAL)('a learner writes only the counter, with no earlier step', async () => {
  const workshop = Workshop.fresh();
  const starter = workshop.read(FILE);
  const obvious = await workshop.run('play', '10', '--design', 'obvious', '--plain');
  expect(obvious.stdout).toMatch(/end: 200 likes given; \d\d counted\. The replicas have converged/);
  expect(obvious.stderr).toContain('The store is the reference step 07');

  expect((await workshop.run('hand-in', 'ann', '--steps', '10')).stdout).toContain('not started');

  workshop.write(FILE, starter.replace(/throw new Error.*/, counterWith('store.node')));
  const watch = workshop.terminal('start', '10', '--no-open');
  await watch.shows('so one like is lost');
  await watch.shows('replica 0: wrong');
  await watch.choose(ENTRIES.byHand);
  await watch.shows('The replicas start');
  const moves = [
    ['1', 'takes a like'],
    ['2', 'All replicas sync'],
    ['r', 'restarts empty'],
    ['1', 'takes a like'],
    ['2', 'agree on a wrong answer'],
  ] as const;
  for (const [key, text] of moves) {
    watch.press(key);
    await watch.shows(text);
  }
  workshop.write(FILE, starter.replace(/throw new Error.*/, counterWith('store.process')));
  await watch.shows('agree on the right answer');
  watch.press('q');
  await watch.shows('200 likes given; 200 counted');
  await watch.shows(/Your counter stores 200 keys.*G-counter/s);
  watch.press('\r');
  await watch.shows('The obvious shopping cart');
  watch.press('\x03');
  await watch.ended;

  const own = await workshop.run('play', '10', '--seed', '7', '--restart', '2@20', '--write', '3=a@5', '--plain');
  expect(own.stdout).toContain('end: 201 likes given; 201 counted');
  expect((await workshop.run('play', '10', '--app', 'wallet')).code).toBe(2);

  // A design that fails only on the library keeps its points.
  const shared = `return {
    like: () => store.set(store.process, String(++likes)),
    count: () => store.keys('').reduce((sum, key) => sum + Number(store.get(key)), 0),
  };`;
  workshop.write(FILE, `${starter.replace(/throw new Error.*/, shared)}let likes = 0;`);
  expect((await workshop.run('step', '10')).stdout).toContain('share your top-level variables');
  expect((await workshop.run('hand-in', 'ann', '--steps', '10')).stdout).toContain('3.3 of 10');
  const graded = await workshop.run('grade', 'ann.zip', '--steps', '10', '--min-points', '3');
  expect(graded.code, graded.stdout + graded.stderr).toBe(0);
});

test('the take-home library includes step 10 once its counter passes', async () => {
  const workshop = Workshop.fresh();
  const starter = workshop.read(FILE);
  const folder = join(temporaryFolder(), 'likes');
  workshop.write(FILE, starter.replace(/throw new Error.*/, counterWith('store.node')));
  const refused = await workshop.run('take-home', folder);
  expect(refused.stdout).toMatch(/your code[^]*one like is lost\s+expected.*\s+because/);
  expect([refused.code, refused.stdout]).toEqual([2, expect.stringContaining('left out, because its counter')]);

  workshop.write(FILE, starter.replace(/throw new Error.*/, counterWith('store.process')));
  const exported = await workshop.run('take-home', folder, '--no-measure');
  expect(exported.stdout).toContain('createCart and createProfile unfinished');
  expect(readFileSync(join(folder, FILE), 'utf8')).toBe(workshop.read(FILE));
  expect(readFileSync(join(folder, 'README.md'), 'utf8')).toContain('I wrote the code in `10-applications`');
  expect(existsSync(join(folder, 'dist', 'likes.js'))).toBe(true);
});

test('catching up to step 10 leaves steps 08 and 09 alone, and works while they are broken', async () => {
  const workshop = Workshop.fresh();
  const unneeded = ['steps/08-cluster/cluster.ts', 'steps/09-own-protocol/own-protocol.ts'];
  for (const file of unneeded) workshop.write(file, 'half written {');
  expect((await workshop.run('catch-up', '10', '--keep')).code).toBe(0);
  for (const file of unneeded) expect(workshop.read(file)).toBe('half written {');

  workshop.write(FILE, workshop.read(FILE).replace(/throw new Error.*/, counterWith('store.process')));
  const played = await workshop.run('play', '10', '--plain');
  expect(played.stdout).toContain('end: 200 likes given; 200 counted');
  expect(played.stdout).not.toContain('reference store');
});

test('step 10 neither runs nor blames the steps that a learner skipped', () => {
  const workshop = Workshop.fresh();
  for (const file of ['steps/03-merge/merge.ts', FILE]) {
    workshop.write(file, workshop.read(file).replace(/throw new Error.*/, 'return null!;'));
  }
  const selected = learnerTestFiles(workshop.root, ['node', 'vitest', 'run']);
  expect(selected?.filter((file) => file.startsWith('test/')).map((file) => /\d+/.exec(file)![0])).toEqual([
    '01',
    '02',
    '03',
    '10',
  ]);

  workshop.write('steps/08-cluster/cluster.ts', '<<<<<<< mine\n=======\n>>>>>>> theirs\n');
  expect(findUnreadableStep(workshop.root, 'steps', ALL_STEPS[7]!)?.inStep).toBe(8);
  expect(findUnreadableStep(workshop.root, 'steps', ALL_STEPS[9]!)).toBeUndefined();
});
