import { describe, expect, test } from 'vitest';
import { starterOf } from '../../../../src/course/content/gaps.ts';
import { ALL_STEPS } from '../../../../src/course/content/course-steps.ts';
import { fileOf } from '../../../../src/course/content/step.ts';
import { RUBRICS } from '../../../../src/course/declarations/declared-course.ts';
import { pointsOf } from '../../scoring/result.ts';
import { withResumedAttempts } from '../../scoring/authorship.ts';
import { withReference } from '../../scoring/course-helpers.ts';
import { whyInconclusive } from '../../scoring/inconclusive.ts';
import { judge, openBench, setUp } from '../../scoring/judge.ts';
import { inLanes } from '../../scoring/lanes.ts';
import {
  mayBeMisplaced,
  ungradedFileNotes,
  withLooseHelpers,
  withMisplacedWork,
} from '../../scoring/misplaced-work.ts';
import { ownOf, solutionOf, storeInMemory } from '../bench.ts';

const [PEERS, PUSH] = [ALL_STEPS[0]!, ALL_STEPS[1]!];
const [FIRST, SECOND] = [fileOf(PEERS), fileOf(PUSH)];
const STARTER = starterOf(solutionOf(PEERS), 1);
/** One of its two gaps is written. */
const HALF_PUSH = starterOf(solutionOf(PUSH), 2, 1);
const bench = await setUp([PEERS, PUSH], storeInMemory());

function submissionOf(files: Record<string, string>, fields = {}) {
  return { name: 'ann', path: 'ann', files: new Map(Object.entries(files)), ...fields };
}

async function grade(files: Record<string, string>, fields = {}) {
  const { steps, total, points, note } = await judge(bench, submissionOf(files, fields));
  return { steps: steps.map((step) => `${step.state} ${pointsOf(step)}`), total, points, note };
}

test('two finished steps earn 20 points, without a note', async () => {
  expect(await grade({ [FIRST]: ownOf(PEERS), [SECOND]: ownOf(PUSH) })).toEqual({
    steps: ['graded 10', 'graded 10'],
    total: 20,
    points: { own: 20, reference: 20 },
  });
});

test('an unwritten first step does not cost the second', async () => {
  const { steps, total, points, note } = await grade({ [FIRST]: STARTER, [SECOND]: ownOf(PUSH) });
  expect([steps, total, points.reference, note]).toEqual([['untouched 0', 'graded 10'], 10, 10, undefined]);
  expect(points.own).toBeLessThan(10);
});

test('a step without its earlier one runs on the reference, and the note says so', async () => {
  expect(await grade({ [SECOND]: ownOf(PUSH) }, { solutions: [FIRST, SECOND] })).toMatchObject({
    steps: ['missing 0', 'graded 10'],
    note:
      '02: submitted from an edition that already had the solution (points unchanged); ' +
      '02: tested on the reference solutions of the earlier steps, which the submission lacks',
  });
});

test('a caught-up step earns what its attempt earned', async () => {
  const record = new Map([
    [FIRST, { caughtUp: true }],
    [SECOND, { caughtUp: true, attempt: HALF_PUSH }],
  ]);
  const { steps } = await grade({ [FIRST]: solutionOf(PEERS), [SECOND]: solutionOf(PUSH) }, { record });
  expect(steps).toEqual(['caught-up 0', 'graded 5']);
});

test('an attempt that was restored in an editor is graded as the file that it now is', async () => {
  const files = { [FIRST]: `${STARTER}let a;`, [SECOND]: starterOf(solutionOf(PUSH), 2) };
  const record = new Map([[FIRST, { caughtUp: true, attempt: files[FIRST]! }]]);
  expect(withResumedAttempts(submissionOf(files, { record })).record!.get(FIRST)).toEqual({ caughtUp: false });
});

test('a wrong earlier step costs the next one nothing, and is not called missing', async () => {
  const files = { [FIRST]: `${ownOf(PEERS)}throw new Error('broken');`, [SECOND]: HALF_PUSH };
  const { steps, note } = await judge(bench, submissionOf(files, { record: new Map() }));
  expect(steps[1]).toMatchObject({ own: { points: 0 }, reference: { points: 5 } });
  expect(note).toMatch(/^01 earns at least 0 of 10 points: [^;]*$/);
});

test('a file in a message is graded without it, unless its code is damaged', async () => {
  expect(await grade({ [FIRST]: `Is this right?\n${ownOf(PEERS)}Thank you` })).toMatchObject({
    total: 10,
    note: `${FIRST} was graded without the text around its code`,
  });
  expect(await grade({ [FIRST]: `${ownOf(PEERS)}}` })).toMatchObject({
    total: null,
    note: '01 has a syntax error outside its gaps, so it has no score',
  });
});

test.each([
  ['/** Step 01: peers */', undefined, undefined],
  ['', { kind: 'todo' }, undefined],
  ['', { kind: 'missing-import' }, '01 imports a file that was not submitted'],
  ['/** Step 02: push */', undefined, '01 seems to be the file for step 02'],
  [STARTER.slice(0, STARTER.indexOf('\n', 5)).replace('01', '02'), undefined, undefined],
])('a failing file %j, with the failure %j, is in doubt: %s', (text, failure, doubt) => {
  const run = { tests: [{ passed: false, failure }] };
  const result = { step: 1, folder: PEERS.folder, state: 'graded', own: run, reference: run };
  expect(whyInconclusive(result as never, submissionOf({ [FIRST]: text }))).toBe(doubt);
});

const passing = (titles: readonly string[]) => titles.map((title) => ({ title, passed: true }));
const { scored, baseline = [] } = RUBRICS[PEERS.folder]!;

test.each([
  [{ tests: [{ title: 'a', passed: false, thrown: { message: 'no' } }] }, /in test\/01-peer-selection.test.ts: a\nno$/],
  [{ tests: [{ title: 'a', passed: false, skipped: true }] }, 'while "a" is skipped'],
  [{ tests: [], trouble: { message: 'no memory' } }, 'no memory\nTo see where: node rumor step 1'],
  [{ tests: [] }, 'it has no tests'],
  [{ tests: passing(['a']) }, `has no test titled "${scored[0]}"`],
  [{ tests: passing([...scored, ...baseline]) }, 'the starter for step 01-peer-selection passes its tests'],
])('grading is refused if every run has the result %#', async (result, message) => {
  const store = { get: () => ({ ...result, printed: '' }) as never, set() {} };
  await expect(openBench([PEERS], store)).rejects.toThrow(message);
});

test('one submission that fails does not keep the other lanes from finishing', async () => {
  const done: string[] = [];
  async function work(name: string, index: number): Promise<void> {
    if (name === 'ben') throw new Error('disk full');
    done.push(`${index} ${name}`);
  }
  await inLanes(2, ['ann'], work);
  await expect(inLanes(2, ['ben', 'cy', 'di'], work)).rejects.toThrow('disk full');
  expect(done).toEqual(['0 ann', '1 cy', '2 di']);
});

test("reference code gets the solutions' helper, if the student's differs", () => {
  const helper = '01-peer-selection/pick.ts';
  const modulesOf = (files: Record<string, string>) =>
    new Map(Object.entries(files).map(([name, code]) => [name, { code }]));
  const reference = modulesOf({ [FIRST]: 'require("./pick.ts"); require("chalk")', [helper]: 'right' });
  expect(withReference(modulesOf({ [helper]: 'right' }), reference, [FIRST])).toEqual(reference);
  expect(withReference(modulesOf({ [helper]: 'mine' }), reference, [FIRST])).toEqual(
    modulesOf({
      [FIRST]: 'require("./pick.ts.reference.ts"); require("chalk")',
      [helper]: 'mine',
      [`${helper}.reference.ts`]: 'right',
    }),
  );
});

test('what cannot be read has no total, which is not the same as 0', async () => {
  const unread = new Map([[FIRST, 'is too large']]);
  expect(await grade({}, { unread })).toMatchObject({ steps: ['unread null', 'missing 0'], total: null });
  expect(await grade({}, { problem: 'a damaged archive' })).toMatchObject({
    steps: ['unread null', 'unread null'],
    total: null,
  });
});

describe('work in the wrong place', () => {
  const copy = (path: string, code = ownOf(PEERS)) => ({ path, file: FIRST, code });

  test.each([
    ['replaces a missing file', {}, [copy('final.ts')], true],
    ['replaces a starter', { [FIRST]: STARTER }, [copy('final.ts'), copy('same.ts'), copy('start.ts', STARTER)], true],
    ['does not replace other work', { [FIRST]: `${STARTER}let a;` }, [copy('final.ts')], false],
    ['is not chosen from two versions', {}, [copy('final.ts'), copy('old.ts', `${STARTER}let a;`)], false],
    ['is not taken from solutions/', {}, [copy('solutions/mine.ts')], false],
    ['is not the solution under another name', {}, [copy('final.ts', solutionOf(PEERS))], false],
  ])('%s', async (_, files, others, isUsed) => {
    const found = await withMisplacedWork(submissionOf(files, { others }), bench.copies);
    expect(found.files.get(FIRST) === ownOf(PEERS)).toBe(isUsed);
    expect(found.note).toBe(isUsed ? `${FIRST} was read from final.ts` : undefined);
  });

  test('a helper that was uploaded alone goes where it is imported from', () => {
    const others = ['pick.ts', 'unused.ts'].map((path) => ({ path, helper: `// ${path}` }));
    const found = withLooseHelpers(submissionOf({ [FIRST]: "import { pick } from './lib/pick.ts';" }, { others }));
    expect([...found.files].slice(1)).toEqual([['01-peer-selection/lib/pick.ts', '// pick.ts']]);
    expect(found.others).toEqual([others[1]]);
  });

  const resultOf = ({ folder }: typeof PEERS, state: string, passed = false) =>
    ({
      folder,
      state,
      own: { tests: [{ passed }] },
    }) as never;
  const [done, missing] = [resultOf(PEERS, 'graded', true), resultOf(PUSH, 'missing')];

  test('a missing step is in doubt if a version of it exists, or if nothing else was begun', () => {
    const [version, report] = [{ path: 'a.ts', file: SECOND }, { path: 'a.pdf' }].map((other) =>
      submissionOf({}, { others: [other] }),
    );
    expect(mayBeMisplaced(missing, [done, missing], version!)).toBe(true);
    expect(mayBeMisplaced(missing, [done, missing], report!)).toBe(false);
    expect(mayBeMisplaced(missing, [missing], report!)).toBe(true);
  });

  test.each([
    ['a stray file', [done, missing], {}, ['a.pdf'], 'a.pdf was not graded'],
    ['no file, if every step is done', [done], {}, ['a.pdf'], undefined],
    [
      'a file beside a missing step',
      [done, missing],
      { '02-push/b.ts': '', '02-push/.c.ts': '', '01-peer-selection/d.ts': '' },
      [],
      '02-push/b.ts was not graded',
    ],
    ['five files at most', [missing], {}, 'gfedcba'.split(''), 'a, b, c, d, e, 2 more were not graded'],
  ])('the note names %s', (_, steps, files, paths, fact) => {
    const [note] = ungradedFileNotes(steps, submissionOf(files, { others: paths.map((path) => ({ path })) }));
    expect(note?.text.split(', but')[0]).toBe(fact);
  });
});
