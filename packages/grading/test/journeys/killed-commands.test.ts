/** Kills each command that writes a learner's or an instructor's files, before each of its writes. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { solutionOf } from '../../../../src/course/content/material.ts';
import { ALL_STEPS } from '../../../../src/course/content/course-steps.ts';
import { fileOf } from '../../../../src/course/content/step.ts';
import { alternativesOf } from '../../../../src/course/content/variants.ts';
import { BACKUPS, backupsIn } from '../../../../src/learner/progress/backups.ts';
import { catchUpHistory } from '../../../../src/learner/progress/catch-up-history.ts';
import { finishInterruptedChange, JOURNAL } from '../../../../src/platform/fs/change-together.ts';
import { copyFolder, filesBelow } from '../../../../src/platform/fs/copy-folder.ts';
import { replaceFile } from '../../../../src/platform/fs/replace-file.ts';
import { ROOT, rumor } from '../../../../test/unit/support/cli.ts';
import { temporaryFolder } from '../../../../test/unit/support/code-folder.ts';
import { Workshop } from '../../../../test/journeys/workshop.ts';

const [first, second, third] = [ALL_STEPS[0]!, ALL_STEPS[1]!, ALL_STEPS[2]!];
const SINGLE_FILES = ['.workshop/state.json', '.workshop/record.json', 'ann.zip', 'grades.csv'];
const WATCHED = ['steps', BACKUPS, JOURNAL, ...SINGLE_FILES];
const PRELOAD = new URL('killed/copy-before-writes.mjs', import.meta.url).href;

function stateOf(root: string): string {
  const folders = ['steps', ...backupsIn(root).map(({ name }) => `${BACKUPS}/${name}`)];
  const files = folders.flatMap((folder) => filesBelow(join(root, folder)).map((name) => `${folder}/${name}`));
  const present = [...files.sort(), ...SINGLE_FILES].filter((name) => existsSync(join(root, name)));
  return JSON.stringify(present.map((name) => [name, readFileSync(join(root, name), 'latin1')]));
}

/** Runs a command, and returns a folder for each state that a kill could have left. */
async function killedStates(workshop: Workshop, command: string[]): Promise<string[]> {
  const COPIES = temporaryFolder();
  const env = { COPIES, WATCHED: WATCHED.join(), NODE_OPTIONS: `--import ${PRELOAD}` };
  expect((await rumor(command, env, workshop.root)).code).toBe(0);
  return readdirSync(COPIES).map((name) => join(COPIES, name));
}

async function expectOldOrNew(workshop: Workshop, ...command: string[]): Promise<void> {
  const before = stateOf(workshop.root);
  const killed = await killedStates(workshop, command);
  const after = stateOf(workshop.root);
  expect(after).not.toBe(before);
  expect(killed.length).toBeGreaterThan(1);
  const outcomes = killed.map((folder) => {
    // Git or the grader may read the folder before any command runs there.
    const { steps } = JSON.parse(readFileSync(join(folder, 'steps/submission.json'), 'utf8'));
    const isSolution = (step: typeof first) =>
      readFileSync(join(folder, 'steps', fileOf(step)), 'utf8') === solutionOf(ROOT, step);
    if (ALL_STEPS.some((step) => isSolution(step) && !steps[fileOf(step)]?.caughtUp)) return 'a solution earns points';
    finishInterruptedChange(folder);
    return { [before]: 'old', [after]: 'new' }[stateOf(folder)] ?? 'neither';
  });
  expect(outcomes.join(), command.join(' ')).toMatch(/^old(,old)*(,new)*$/);
}

test('a killed command leaves the old state or the new one', async () => {
  const workshop = Workshop.fresh();
  await workshop.run('catch-up', '2');
  workshop.save(second, '// my attempt\n');
  await expectOldOrNew(workshop, 'catch-up', '4');
  await expectOldOrNew(workshop, 'reset', 'all');
  await expectOldOrNew(workshop, 'undo');
  await expectOldOrNew(workshop, 'undo');
  await expectOldOrNew(workshop, 'hint', '3');
  await workshop.run('hand-in', 'ann', '--steps', '1');
  workshop.save(second, '// my second attempt\n');
  await expectOldOrNew(workshop, 'hand-in', 'ann', '--steps', '1');
  workshop.write('grades.csv', 'Name,Grade\nann,\n');
  await expectOldOrNew(workshop, 'grade', 'ann.zip', '--steps', '1', '--into', 'grades.csv');

  const other = Workshop.fresh();
  other.save(first, alternativesOf(ROOT, first)[0]!.source!);
  await other.run('catch-up', '4');
  other.write('steps/helper.ts', '// a helper\n');
  await expectOldOrNew(workshop, 'update', '--from', other.root);
});

test('the next command finishes a killed catch-up, and keeps what was edited since', async () => {
  const workshop = Workshop.fresh();
  const killed = await killedStates(workshop, ['catch-up', '4']);
  const halfway = killed.find(
    (folder) => readFileSync(join(folder, 'steps', fileOf(first)), 'utf8') === solutionOf(ROOT, first),
  )!;
  const resumed = Workshop.fresh();
  copyFolder(halfway, resumed.root);
  replaceFile(join(resumed.root, 'steps', fileOf(second)), '// written after the kill\n');

  expect((await resumed.run('undo', '--list')).stderr).toContain('An earlier command was interrupted');
  expect(resumed.read(`steps/${fileOf(second)}`)).toBe('// written after the kill\n');
  expect(resumed.read(`steps/${fileOf(third)}`)).toBe(solutionOf(ROOT, third));
  expect(catchUpHistory(resumed.root).get(fileOf(third))?.caughtUp).toBe(true);
});
