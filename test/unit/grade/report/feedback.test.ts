import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { fileOf, STEPS } from '../../../../src/course/content/steps.ts';
import { parseCsv } from '../../../../src/grade/gradebook/csv-editor.ts';
import { fill } from '../../../../src/grade/gradebook/fill-gradebook.ts';
import { feedbackFiles } from '../../../../src/grade/report/feedback.ts';
import type { SubmissionResult } from '../../../../src/grade/result.ts';
import { replaceFile } from '../../../../src/platform/fs/replace-file.ts';
import { rumorHere } from '../../support/cli.ts';
import { temporaryFolder } from '../../support/code-folder.ts';
import { unzip } from '../../classroom/unzip.ts';

const WORKSHEET = `Identifier,Full name,Grade,Maximum grade,Grade can be changed,Last modified (grade),Feedback comments
Participant 101,Ann Ash,,20.00,Yes,-,"Très ""bien"",
Ann"
Participant 102,Bob Birch
Participant 103,Cy Cedar,,20.00,No,-,Locked
`;

function resultOf(name: string, changes: Partial<SubmissionResult> = {}): SubmissionResult {
  return { name, path: name, steps: [], points: { own: 5, reference: 5 }, total: 5, seconds: 0, ...changes };
}

test("each student gets their first failure, under the name that Moodle's upload expects", async () => {
  const folder = temporaryFolder();
  const submit = (student: string, step: number, source: string) =>
    replaceFile(join(folder, 'export', `${student}_assignsubmission_file`, fileOf(STEPS[step - 1]!)), source);
  submit('Ann Ash_101', 1, 'export const selectPeers = (self, members, count) => members.slice(0, count);');
  // Bob's step 02 runs on the reference, and prints one of its functions.
  submit('Bob Birch_102', 1, `export * from '../../solutions/${fileOf(STEPS[0]!)}';`);
  submit(
    'Bob Birch_102',
    2,
    `import { selectPeers } from '../${fileOf(STEPS[0]!)}'; throw Error('got ' + selectPeers);`,
  );
  const [sheet, archive] = [join(folder, 'grades.csv'), join(folder, 'feedback.zip')];
  replaceFile(sheet, WORKSHEET);
  const flags = ['--steps', '1-2', '--into', sheet, '--feedback', archive];
  expect((await rumorHere(['grade', join(folder, 'export'), ...flags])).code).toBe(0);

  unzip(archive, folder);
  const read = (student: string) => readFileSync(join(folder, `${student}_assignsubmission_file_feedback.txt`), 'utf8');
  expect(read('Ann Ash_101')).toMatch(/Step 01, .* of 10 points\n.*\n  First failure: .*\n +your code .*\n +expected /);
  expect(read('Ann Ash_101')).not.toContain('Bob');
  expect(read('Bob Birch_102')).toContain('got function selectPeers() { [native code] }');
  expect(parseCsv(readFileSync(sheet)).rows[1]![6]!.text).toMatch(/^Très.*\nAnn<pre>.*your code/);
});

test.each(['utf8', 'latin1', 'utf16le'] as const)('comments in %s survive grading twice', (encoding) => {
  const results = ['Ann Ash', 'Bob Birch', 'Cy Cedar'].map((name) => resultOf(name));
  const enter = (bytes: Buffer, text: string) => fill(bytes, results, 20, undefined, 20, () => text).bytes;
  const original = Buffer.from(encoding === 'utf16le' ? `\ufeff${WORKSHEET}` : WORKSHEET, encoding);
  const first = enter(original, 'old [End of feedback] text');
  const second = enter(first, '=1,"<b>"\n$& …');
  const html = '=1,&#34;&#60;b&#62;&#34;<br>$&#38; &#8230;';
  const block = `<pre>[Rumor Has It feedback]<br>${html}<br>[End of feedback]</pre>`;
  const [, ...rows] = parseCsv(second).rows;
  expect(rows.map((row) => [row[2]!.text, row[6]!.text])).toEqual([
    ['5', `Très "bien",\nAnn${block}`],
    ['5', block],
    ['', 'Locked'],
  ]);
});

test("a student's name cannot redirect a file, and the instructor's notes stay out of it", () => {
  const results = [
    resultOf('.x_102_assignsubmission_file', { system: 'moodle', id: '101' }),
    resultOf('../ann', { note: 'may be the same learner as Bob' }),
    resultOf('Ann', { problem: 'it also contains Bob.zip', total: null }),
  ];
  const files = feedbackFiles({ steps: [], results });
  expect(files.map(({ name }) => name)).toEqual([
    'x 102 assignsubmission file_101_assignsubmission_file_feedback.txt',
    'ann-feedback.txt',
    'Ann-feedback-2.txt',
  ]);
  expect(Buffer.concat(files.map(({ bytes }) => bytes)).toString()).not.toContain('Bob');
});

test.each([
  ['export.zip', 'outside the submissions'],
  ['grades.csv', 'expected a folder'],
])('--feedback %s is rejected before grading', async (path, message) => {
  const { code, stderr } = await rumorHere(['grade', 'export.zip', '--feedback', path]);
  expect([code, stderr]).toEqual([2, expect.stringContaining(message)]);
});
