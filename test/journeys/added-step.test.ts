import { expect, test } from 'vitest';
import { ALL_STEPS } from '../../src/course/content/course-steps.ts';
import { HAS_TERMINAL, Workshop } from './workshop.ts';

const NUMBER = ALL_STEPS.length + 1;
const STEP = String(NUMBER);
const FOLDER = `${NUMBER}-flooding`;

const FILES = {
  'solution.ts.txt': `solutions/${FOLDER}/flooding.ts`,
  'lesson.md': `steps/${FOLDER}/README.md`,
  'hints.md': `steps/${FOLDER}/hints.md`,
  'slides.md': 'slides/content/flooding.md',
  'test.ts.txt': `test/${FOLDER}.test.ts`,
  'mistakes.md': `test/mistakes/${FOLDER}.md`,
};

const REGISTRATION = {
  number: NUMBER,
  folder: FOLDER,
  file: 'flooding.ts',
  title: 'Flooding',
  topic: 'rumor',
  card: ['update', { field: 'id' }],
  scenario: { rounds: 5 },
  entry: 'node',
  settings: [],
};

/** Follows "Add a step" in docs/authoring.md. */
function addStep(workshop: Workshop) {
  for (const [fixture, file] of Object.entries(FILES)) {
    workshop.write(file, workshop.read(`test/journeys/added-step/${fixture}`).replace(/\b11\b/g, STEP));
  }
  workshop.write(`steps/${FOLDER}/tsconfig.json`, workshop.read('steps/02-push/tsconfig.json'));
  const registry = 'src/course/content/steps.ts';
  const endOfSteps = /(export const ALL_STEPS[^]*?)^\];/m;
  workshop.write(registry, workshop.read(registry).replace(endOfSteps, `$1  ${JSON.stringify(REGISTRATION)},\n];`));
  return workshop.run('verify', '--step', STEP, '--update');
}

test.runIf(HAS_TERMINAL)('a step added with its own files and one registration works everywhere', async () => {
  const workshop = Workshop.fresh();
  const verified = await addStep(workshop);
  expect(verified.code, verified.stdout + verified.stderr).toBe(0);
  expect(workshop.read('.vscode/tasks.json')).toContain(`"${NUMBER - 1}", "${NUMBER}"]`);
  expect((await workshop.run('list')).stdout).toContain(`${NUMBER}  Flooding`);

  await workshop.run('catch-up', STEP);
  const watch = workshop.terminal('start', '--no-open');
  await watch.shows(new RegExp(`Step ${NUMBER}\\b(?! of \\d\\b).*Flooding.*0 of 1 written`));
  await watch.shows('Gossip reaches one peer per round.');
  watch.press(' ');
  await watch.shows('id: 3');
  const file = `steps/${FOLDER}/flooding.ts`;
  workshop.write(file, workshop.read(file).replace(/throw new Error.*/, 'return Math.max(0, size - 1);'));
  await watch.shows('all 2 pass');
  watch.press('\r');
  await watch.shows('Press enter to finish');
  watch.press('\r');
  await watch.shows('This is your cluster');
  watch.press('\x03');
  await watch.ended;

  const tested = await workshop.run('step', STEP);
  expect(tested.code).toBe(0);
  expect(tested.stdout).not.toMatch(new RegExp(`(start|step) ${NUMBER + 1}`));
  expect((await workshop.run('hand-in', 'ann')).stdout).toMatch(/ {2}Flooding.* done.*10 of 10 points/);
  const graded = await workshop.run('grade', 'ann.zip', '--steps', STEP, '--min-points', '10');
  expect(graded.code, graded.stdout + graded.stderr).toBe(0);
});
