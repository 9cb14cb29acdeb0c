/** Grades zips from real `hand-in` runs, whose names say little about whose they are. */
import { renameSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { fillGaps } from '../../../../src/course/content/gaps.ts';
import { solutionOf } from '../../../../src/course/content/material.ts';
import { ALL_STEPS } from '../../../../src/course/content/course-steps.ts';
import { fileOf } from '../../../../src/course/content/step.ts';
import { alternativesOf } from '../../../../src/course/content/variants.ts';
import { currentStarter } from '../../../../src/course/source/edition.ts';
import { removeFile } from '../../../../src/platform/fs/remove.js';
import { ROOT } from '../../../../test/unit/support/cli.ts';
import { temporaryFolder } from '../../../../test/unit/support/code-folder.ts';
import { Workshop } from '../../../../test/journeys/workshop.ts';

const step = ALL_STEPS[0]!;
const CORRECT = alternativesOf(ROOT, step)[0]!.source!;
const WRONG = fillGaps(solutionOf(ROOT, step), () => ['return [];']);

test('every answer is scored, and only certain scores enter the gradebook', async () => {
  const workshop = Workshop.fresh();
  const inbox = temporaryFolder();
  async function handIn(name: string, code: string, savedAs = name, isNewCopy = true): Promise<string> {
    if (isNewCopy) removeFile(join(workshop.root, '.workshop', 'copy-id'));
    workshop.save(step, code);
    const { stdout } = await workshop.run('hand-in', name, '--steps', '1');
    renameSync(join(workshop.root, `${name}.zip`), join(inbox, `${savedAs}.zip`));
    return stdout;
  }
  await handIn('user', CORRECT);
  await handIn('user', WRONG, 'user (1)');
  // The instructor saved the resubmission first.
  await handIn('ann', WRONG, 'ann (1)');
  await handIn('ann', CORRECT, 'ann', false);
  await handIn('ben', WRONG);
  await handIn('ben', CORRECT, 'ben_final');
  workshop.write(`steps/${fileOf(step)}.txt`, CORRECT);
  expect(await handIn('cid', currentStarter(ROOT, step), 'homework')).toContain('Total: 10 of 10 points');

  workshop.write('roster.csv', 'Name\nann\nben\ncid\nuser\n');
  const { stdout, stderr } = await workshop.run('grade', inbox, '--steps', '1', '--json', '--into', 'roster.csv');
  const rows: { name: string; total: number }[] = JSON.parse(stdout).submissions;
  expect(Object.fromEntries(rows.map(({ name, total }) => [name, total]))).toEqual({
    ann: 10,
    ben: 0,
    ben_final: 10,
    cid: 10,
    user: 10,
    'user (1)': 0,
  });
  expect(workshop.read('roster.csv')).toBe('Name,Grade\nann,10\nben,\ncid,10\nuser,\n');
  expect(stderr).toMatch(/not matched to a row: ben_final .*; user .*; user \(1\)[^]*Left unchanged: ben \(/);
});

test("of one learner's two computers in an LMS export, the better work counts, whatever lies beside it", async () => {
  const workshop = Workshop.fresh();
  const inbox = temporaryFolder();
  for (const day of ['monday', 'tuesday']) workshop.write(`steps/${day}/${fileOf(step)}`, `// ${day}\n${WRONG}`);
  for (const [computer, code] of Object.entries({ laptop: CORRECT, lab: WRONG })) {
    removeFile(join(workshop.root, '.workshop', 'copy-id'));
    workshop.save(step, code);
    await workshop.run('hand-in', computer, '--steps', '1');
    renameSync(join(workshop.root, `${computer}.zip`), join(inbox, `Ann_123_assignsubmission_file_${computer}.zip`));
  }
  const { stdout } = await workshop.run('grade', inbox, '--steps', '1', '--json');
  expect(JSON.parse(stdout).submissions).toMatchObject([
    { name: 'Ann', total: 10, note: expect.stringContaining('laptop.zip counts') },
  ]);
});

test('handing in unchanged work again leaves no second zip', async () => {
  const workshop = Workshop.fresh();
  await workshop.run('hand-in', 'ann', '--steps', '1');
  expect((await workshop.run('hand-in', 'ann', '--steps', '1')).stdout).not.toContain('ann-before-1.zip');
  workshop.save(step, WRONG);
  expect((await workshop.run('hand-in', 'ann', '--steps', '1')).stdout).toContain('ann-before-1.zip');
});
