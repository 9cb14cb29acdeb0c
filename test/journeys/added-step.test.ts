import { expect, test } from 'vitest';
import { HAS_TERMINAL, Workshop } from './workshop.ts';

const FILES = {
  'solution.ts.txt': 'solutions/11-flooding/flooding.ts',
  'lesson.md': 'steps/11-flooding/README.md',
  'hints.md': 'steps/11-flooding/hints.md',
  'test.ts.txt': 'test/11-flooding.test.ts',
  'mistakes.md': 'test/mistakes/11-flooding.md',
};

const REGISTRATION = {
  number: 11,
  folder: '11-flooding',
  file: 'flooding.ts',
  title: 'Flooding',
  topic: 'rumor',
  scenario: { rounds: 5 },
  entry: 'node',
  settings: [],
};

/** Follows "Add a step" in docs/authoring.md. */
function addStep(workshop: Workshop) {
  for (const [fixture, file] of Object.entries(FILES)) {
    workshop.write(file, workshop.read(`test/journeys/added-step/${fixture}`));
  }
  workshop.write('steps/11-flooding/tsconfig.json', workshop.read('steps/02-push/tsconfig.json'));
  const registry = 'src/course/content/steps.ts';
  const endOfSteps = /(export const ALL_STEPS[^]*?)^\];/m;
  workshop.write(registry, workshop.read(registry).replace(endOfSteps, `$1  ${JSON.stringify(REGISTRATION)},\n];`));
  return workshop.run('verify', '--step', '11', '--update');
}

test.runIf(HAS_TERMINAL)('a step added with its own files and one registration works everywhere', async () => {
  const workshop = Workshop.fresh();
  const verified = await addStep(workshop);
  expect(verified.code, verified.stdout + verified.stderr).toBe(0);
  expect(workshop.read('.vscode/tasks.json')).toContain('"10", "11"]');
  expect((await workshop.run('list')).stdout).toMatch(/11 {2}Flooding/);

  await workshop.run('catch-up', '11');
  const watch = workshop.terminal('start', '--no-open');
  await watch.shows(/Step 11\b(?! of [89]).*Flooding.*0 of 1 written/);
  const file = 'steps/11-flooding/flooding.ts';
  workshop.write(file, workshop.read(file).replace(/throw new Error.*/, 'return Math.max(0, size - 1);'));
  await watch.shows('all 1 pass');
  watch.press('n');
  await watch.shows('You finished the last step.');
  watch.press('\x03');
  await watch.ended;

  const tested = await workshop.run('step', '11');
  expect(tested.code).toBe(0);
  expect(tested.stdout).not.toMatch(/(start|step) 12/);
  expect((await workshop.run('hand-in', 'ann')).stdout).toMatch(/11 {2}Flooding.* done.*10 of 10 points/);
  const graded = await workshop.run('grade', 'ann.zip', '--steps', '11', '--min-points', '10');
  expect(graded.code, graded.stdout + graded.stderr).toBe(0);
});
