import { expect, test } from 'vitest';
import { HAS_TERMINAL, Workshop } from './workshop.ts';

const FILES = {
  'solution.ts.txt': 'solutions/10-flooding/flooding.ts',
  'lesson.md': 'steps/10-flooding/README.md',
  'hints.md': 'steps/10-flooding/hints.md',
  'test.ts.txt': 'test/10-flooding.test.ts',
  'mistakes.md': 'test/mistakes/10-flooding.md',
};

const REGISTRATION = {
  number: 10,
  folder: '10-flooding',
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
  workshop.write('steps/10-flooding/tsconfig.json', workshop.read('steps/02-push/tsconfig.json'));
  const registry = 'src/course/content/steps.ts';
  const endOfSteps = /(export const ALL_STEPS[^]*?)^\];/m;
  workshop.write(registry, workshop.read(registry).replace(endOfSteps, `$1  ${JSON.stringify(REGISTRATION)},\n];`));
  return workshop.run('verify', '--step', '10', '--update');
}

test.runIf(HAS_TERMINAL)('a step added with its own files and one registration works everywhere', async () => {
  const workshop = Workshop.fresh();
  const verified = await addStep(workshop);
  expect(verified.code, verified.stdout + verified.stderr).toBe(0);
  expect(workshop.read('.vscode/tasks.json')).toContain('"9", "10"]');
  expect((await workshop.run('list')).stdout).toMatch(/10 {2}Flooding/);

  await workshop.run('catch-up', '10');
  const watch = workshop.terminal('start', '--no-open');
  await watch.shows(/Step 10\b(?! of [89]).*Flooding.*0 of 1 written/);
  const file = 'steps/10-flooding/flooding.ts';
  workshop.write(file, workshop.read(file).replace(/throw new Error.*/, 'return Math.max(0, size - 1);'));
  await watch.shows('all 1 pass');
  watch.press('n');
  await watch.shows('You finished the last step.');
  watch.press('\x03');
  await watch.ended;

  const tested = await workshop.run('step', '10');
  expect(tested.code).toBe(0);
  expect(tested.stdout).not.toMatch(/(start|step) 11/);
  expect((await workshop.run('hand-in', 'ann')).stdout).toMatch(/10 {2}Flooding.* done.*10 of 10 points/);
  const graded = await workshop.run('grade', 'ann.zip', '--steps', '10', '--min-points', '10');
  expect(graded.code, graded.stdout + graded.stderr).toBe(0);
});
