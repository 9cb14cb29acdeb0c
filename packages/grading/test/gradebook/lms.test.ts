import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { STEPS } from '../../../../src/course/content/course-steps.ts';
import { rumorHere } from '../../../../test/unit/support/cli.ts';
import { temporaryFolder } from '../../../../test/unit/support/code-folder.ts';
import { ownOf } from '../bench.ts';

/** Grades an export in which every file is a correct step 01. */
async function gradeInto(gradebook: string, files: string[], ...flags: string[]) {
  const folder = temporaryFolder();
  const sheet = join(temporaryFolder(), 'sheet.csv');
  for (const name of files) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), ownOf(STEPS[0]!));
  }
  writeFileSync(sheet, gradebook);
  const result = await rumorHere(['grade', folder, '--steps', '1', '--into', sheet, ...flags]);
  return { ...result, sheet: readFileSync(sheet, 'utf8') };
}

const moodle = (prefix: string) => `${prefix}_assignsubmission_file/select-peers.ts`;
const MOODLE = `Identifier,Full name,Status,Group,Grade,Maximum grade,Grade can be changed
Participant 101,Ann Ash,Submitted,Pair_1,,20.00,Yes
Participant 102,Bob Birch,Submitted,Pair_1,,20.00,Yes
Participant 103,Cy Cedar,Submitted,Pair 11,,20.00,No
`;
const CANVAS = `Student,ID,SIS Login ID,Section,Gossip (78),Final Score
    Points Possible,,,,20.00,(read only)
"Ash, Ann",101,u1,S,,
"Birch, Bob",102,u2,S,,
`;
const ANN = ['ashann_101_9001_select-peers-0b9f6a52-7c1d-4e0a-9a55-3f2d1c7e8b41.ts'];

test("the grade of a Moodle group goes to its members, not the participant with the group's ID", async () => {
  const { code, sheet, stdout } = await gradeInto(MOODLE, [moodle('Pair 1_103')]);
  expect([code, sheet]).toEqual([0, MOODLE.replaceAll('Pair_1,,', 'Pair_1,20,')]);
  expect(stdout, 'file times are not submission times').not.toMatch(/\d{4}-\d\d-\d\d/);
});

test('a Canvas group grade goes to the member in the file name; the others are not reported missing', async () => {
  const { sheet, stderr } = await gradeInto(CANVAS, ['pair1_101_9001_select-peers.ts']);
  expect(sheet).toBe(CANVAS.replace('u1,S,', 'u1,S,20'));
  expect(stderr).toContain('enter its other members manually: pair1 (Ash, Ann)');
  expect(stderr).not.toContain('no submission');
});

test.each([
  [MOODLE, moodle('Cy Cedar_103'), 'Cy Cedar (the grade is locked'],
  [MOODLE, moodle('Ann Ash_999'), 'compare with the submissions above: Bob Birch; Cy Cedar'],
  [CANVAS, 'anon_Ab1Cd_9001_select-peers.ts', 'enter it in SpeedGrader'],
])('fails with an explanation when no gradebook row is updated (%#)', async (sheet, file, reason) => {
  expect(await gradeInto(sheet, [file])).toMatchObject({ code: 1, sheet, stderr: expect.stringContaining(reason) });
});

test.each([
  ['Participant ', 'Participant'],
  ['Teilnehmer/in', 'Teilnehmerin'],
])('anonymous marking in Moodle: %s', async (label, folder) => {
  const blind = `Identifier,Status,Grade,Maximum grade\n${label}7,Submitted,,20.00\n${label}8,Missing,,20.00\n`;
  const { sheet, stderr } = await gradeInto(blind, [moodle(`${folder}_7`)]);
  expect(sheet).toBe(blind.replace('Submitted,', 'Submitted,20'));
  expect(stderr).toContain(`no submission: ${label}8`);
});

test.each([
  ['uses a scale', 'Identifier,Full name,Grade,Scale\nParticipant 101,Ann Ash,,"Fail\nPass"\n', []],
  ['is read-only', CANVAS, ['--column', 'Final']],
  ['--out-of', CANVAS.replace('20.00', '0.00'), []],
  ['--out-of', CANVAS.replace('20.00', '"1,000"'), []],
  ['--out-of', MOODLE.replaceAll('20.00', '###'), []],
  ['worth only 10 points', CANVAS, ['--min-points', '11']],
])('rejected before grading: %s (%#)', async (reason, sheet, flags) => {
  const stderr = expect.stringContaining(reason);
  expect(await gradeInto(sheet, ANN, ...flags)).toEqual({ code: 2, sheet, stdout: '', stderr });
});

test.each([
  [20, CANVAS, []],
  [20, CANVAS.replace('Points Possible', 'Mögliche Punkte'), []],
  [1000, CANVAS.replace('20.00', '"1,000.00"'), []],
  [5, CANVAS.replace('20.00', ''), ['--out-of', '5']],
])('a Canvas upload with a UUID suffix is scaled to %i (%#)', async (points, gradebook, flags) => {
  expect((await gradeInto(gradebook, ANN, ...flags)).sheet).toBe(gradebook.replace('u1,S,', `u1,S,${points}`));
});

test('--min-points sets the exit code, and results.json is written either way', async () => {
  const results = join(temporaryFolder(), 'results.json');
  const failing = await gradeInto(CANVAS, ANN, '--steps', '1-2', '--min-points', '10.1', '--gradescope', results);
  expect([failing.code, JSON.parse(readFileSync(results, 'utf8')).score]).toEqual([1, 10]);
  expect((await gradeInto(CANVAS, ANN, '--min-points', '10')).code).toBe(0);
});
