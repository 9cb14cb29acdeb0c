import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { STEPS } from '../../../../src/course/content/course-steps.ts';
import { releasedUpTo } from '../../../../src/course/content/released-steps.ts';
import { fileOf } from '../../../../src/course/content/step.ts';
import { parseCsv } from '../../gradebook/csv-editor.ts';
import { describeFillResult, fill } from '../../gradebook/fill-gradebook.ts';
import { describeUndelivered, writeFeedback } from '../../report/deliver-feedback.ts';
import { feedbackFiles, renderFeedback, type FeedbackFile } from '../../report/feedback.ts';
import { renderGradescope } from '../../report/gradescope.ts';
import { studentViewOf } from '../../report/student-view.ts';
import { INFINITE_LOOP } from '../../sandbox/explain.ts';
import { renderTable } from '../../report/table.ts';
import { judge } from '../../scoring/judge.ts';
import { textOf } from '../../../../src/platform/text/line.ts';
import { starterOf } from '../../../../src/course/content/gaps.ts';
import { solutionOf } from '../../../../src/course/content/material.ts';
import { benchFor } from '../bench.ts';
import { mark } from '../../scoring/result.ts';
import type { SubmissionResult } from '../../scoring/result-format.ts';
import { replaceFile } from '../../../../src/platform/fs/replace-file.ts';
import { ROOT, rumorHere } from '../../../../test/unit/support/cli.ts';
import { temporaryFolder } from '../../../../test/unit/support/code-folder.ts';
import { unzip } from '../../../../test/unit/support/unzip.ts';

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
  expect(read('Ann Ash_101')).toMatch(
    /Step 01, .* of 10 points\n.*\n  First failure: .*\n +given .*\n +your code .*\n +expected /,
  );
  expect(read('Ann Ash_101')).not.toContain('Bob');
  expect(read('Bob Birch_102')).toContain('First failure: The message is left out');
  expect(parseCsv(readFileSync(sheet)).rows[1]![6]!.text).toMatch(/^Très.*\nAnn<pre>.*your code/);
});

const SELECT_PEERS = fileOf(STEPS[0]!);
/** Node's own error message begins with the source of the function. */
const QUOTING = `import { selectPeers } from '../${SELECT_PEERS}';
export const push = () => Symbol.keyFor(selectPeers);
export const createNode = push;`;

async function feedbackOn(files: Record<string, string>, released = 0) {
  const bench = { ...(await benchFor(2)), released: releasedUpTo(released) };
  const result = await judge(bench, { name: 'ann', path: 'ann', files: new Map(Object.entries(files)) });
  const report = { steps: bench.steps, results: [result], twins: [] };
  return { result, texts: [renderFeedback(result, report), renderGradescope(report)] };
}

test.each([
  ['is missing', {}],
  ['imports its solution', { [SELECT_PEERS]: `export * from '../../solutions/${SELECT_PEERS}';` }],
])('feedback quotes no withheld solution if the earlier step %s', async (_, earlier) => {
  const files = { ...earlier, [fileOf(STEPS[1]!)]: QUOTING };
  const { result, texts } = await feedbackOn(files);
  expect(result.steps[1]!.reference.tests[0]!.message).toContain('const hasSelf');
  for (const text of texts) expect(text).toMatch(/^(?![^]*hasSelf)[^]*The message is left out/);
  for (const text of (await feedbackOn(files, 1)).texts) expect(text).toContain('const hasSelf');
});

test("feedback keeps a message only if the student's own code alone produces it", () => {
  const runWith = (text: string) => {
    const tests = [text, 'both', INFINITE_LOOP].map((message) => ({
      title: '',
      passed: false,
      further: false,
      message,
    }));
    return mark({ tests, trouble: { message: text }, refusal: text }, { scored: [] });
  };
  const step = { step: 2, folder: '', state: 'graded', own: runWith('mine'), reference: runWith('secret') } as const;
  const { own, reference } = studentViewOf(step);
  expect(own).toEqual(step.own);
  expect(JSON.stringify(reference)).not.toContain('secret');
  expect(reference.tests.slice(1).map(({ message }) => message)).toEqual(['both', INFINITE_LOOP]);
  expect(JSON.stringify(studentViewOf({ ...step, withheldIn: 'both' }))).not.toMatch(/mine|secret|"message":"both"/);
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
    resultOf('Ann', { notes: [{ text: 'Ann and Bob may be the same person' }] }),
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

test('a student who caught up reads which code was graded, and the table fits a screen', async () => {
  const bench = await benchFor(2);
  const push = STEPS[1]!;
  const solution = solutionOf(ROOT, push);
  const result = await judge(bench, {
    name: 'ann',
    path: 'ann',
    note: 'submitted late',
    identityNote: 'if ann is a group, these points belong to bob',
    files: new Map(bench.steps.map((step) => [fileOf(step), solutionOf(ROOT, step)])),
    record: new Map([[fileOf(push), { caughtUp: true, attempt: starterOf(solution, push.number, 1) }]]),
  });
  const feedback = renderFeedback(result, bench);
  expect(feedback).toMatch(/Step 01[^]*matches the reference solution[^]*Step 02.*\n +You caught up[^]*TODO step 02/);
  expect(feedback).toContain('submitted late');
  expect(feedback).not.toMatch(/bob|baseline/i);

  const report = { steps: bench.steps, results: [result], twins: [] };
  expect(renderTable(report).map(textOf).join()).toContain('belong to bob');
  expect(renderTable(report).length).toBeLessThan(24);
  expect(renderTable(report, true).map(textOf)).toContainEqual(expect.stringMatching(/^ {2}pass {2}baseline /));
});

test('a student reads why their submission could not be graded', () => {
  const result = resultOf('Ann', { problem: 'steps.zip is encrypted', total: null });
  expect(renderFeedback(result, { steps: [] })).toContain('could not be graded: steps.zip is encrypted');
});

test('emailed work gets the ID and scale of its worksheet row, and anyone whom Moodle would miss is named', () => {
  const results = [resultOf('Ann Ash'), resultOf('Cy Cedar'), resultOf('theo')];
  const gradebook = fill(Buffer.from(WORKSHEET), results, 10, undefined, undefined, () => 'text');
  const steps = STEPS.slice(0, 1);
  const files = feedbackFiles({ steps, results }, (result) => gradebook.rows.get(result));
  expect(files[0]!.name).toBe('Ann Ash_101_assignsubmission_file_feedback.txt');
  expect(files[0]!.bytes.toString()).toContain('Grade: 10 out of 20 (5 of 10 points)');
  // Cy's grade is locked, so the gradebook will not show this one.
  expect(files[1]!.bytes.toString()).toContain('Total: 5 of 10 points');
  expect(describeUndelivered(files, gradebook)).toEqual([
    expect.stringMatching(/^Cy Cedar has no comment/),
    expect.stringMatching(/^theo will get no feedback.*theo-feedback.txt/),
  ]);
});

function filesFor(number: number, ...names: string[]): FeedbackFile[] {
  const step = STEPS[number - 1]!;
  const run = mark({ tests: [] }, { scored: [] });
  const steps = [{ step: number, folder: step.folder, state: 'missing' as const, own: run, reference: run }];
  return feedbackFiles({ steps: [step], results: names.map((name) => resultOf(name, { steps })) });
}

test('a reused folder keeps only feedback on the same steps, and nothing is deleted', () => {
  const folder = join(temporaryFolder(), 'notes');
  writeFeedback(folder, filesFor(1, 'mira', 'theo'));
  replaceFile(join(folder, 'bob-feedback.txt'), 'Written by the instructor');

  const lines = writeFeedback(folder, filesFor(2, 'mira'));
  expect(lines.slice(1)).toEqual([expect.stringContaining('Moved 2 files'), expect.stringContaining('bob-feedback')]);
  expect(readdirSync(`${folder}-before-1`).sort()).toEqual(['mira-feedback.txt', 'theo-feedback.txt']);

  expect(writeFeedback(folder, filesFor(2, 'ines'))[1]).toMatch(/^Kept .*: mira-feedback.txt$/);
  expect(readdirSync(folder).sort()).toEqual(['bob-feedback.txt', 'ines-feedback.txt', 'mira-feedback.txt']);
});

test("an instructor's file stays in place, even under the name of a student's feedback", () => {
  const folder = join(temporaryFolder(), 'notes');
  replaceFile(join(folder, 'mira-feedback.txt'), 'Written by the instructor');
  for (let run = 0; run < 2; run++) {
    expect(writeFeedback(folder, filesFor(1, 'mira'))[1]).toContain('the feedback is in mira-feedback-2.txt');
  }
  expect(readFileSync(join(folder, 'mira-feedback.txt'), 'utf8')).toBe('Written by the instructor');
  expect(readdirSync(folder).sort()).toEqual(['mira-feedback-2.txt', 'mira-feedback.txt']);
  expect(readdirSync(join(folder, '..'))).toEqual(['notes']);
});

test('an unreadable submission belongs to its assignment, whether it comes late or before late work', () => {
  const folder = join(temporaryFolder(), 'notes');
  const results = [resultOf('theo', { problem: 'steps.zip is encrypted', total: null })];
  writeFeedback(folder, filesFor(1, 'mira'));
  writeFeedback(folder, feedbackFiles({ steps: STEPS.slice(0, 1), results }));
  writeFeedback(folder, filesFor(1, 'ines'));
  expect(readdirSync(folder).sort()).toEqual(['ines-feedback.txt', 'mira-feedback.txt', 'theo-feedback.txt']);
});

test('late work does not make the graded students look absent', () => {
  const graded = fill(Buffer.from(WORKSHEET), [resultOf('Ann Ash')], 10);
  const late = fill(graded.bytes, [resultOf('Cy Cedar')], 10);
  expect(late.absent).not.toContain('Ann Ash');
  expect(late.absent).toEqual(graded.absent.filter((name) => name !== 'Cy Cedar'));
  expect(describeFillResult(late, 'grades.csv', undefined, 10)).toContain(
    'Kept the existing points of 1 other learner.',
  );
});
