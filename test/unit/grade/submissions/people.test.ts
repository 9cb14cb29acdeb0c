import { mkdirSync, mkdtempSync, utimesSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { removeFolder } from '../../../../src/platform/fs/remove.js';
import { fileOf, STEPS } from '../../../../src/course/content/steps.ts';
import { zip } from '../../../../src/platform/fs/zip-writer.ts';
import { findSubmissions } from '../../../../src/grade/submissions/find-submissions.ts';
import { findPeople } from '../../../../src/grade/submissions/take-in.ts';
import { mayBeOnePerson } from '../../../../src/grade/submissions/same-person.ts';

const folder = mkdtempSync(join(tmpdir(), 'rumor-people-'));
afterAll(() => removeFolder(folder));

type Tree = Readonly<Record<string, string | Buffer>>;
const [FIRST, SECOND] = STEPS.map(fileOf) as [string, string];

function zipOf(tree: Tree): Buffer {
  return Buffer.concat([
    ...zip(Object.entries(tree).map(([name, content]) => ({ name, bytes: Buffer.from(content) }))),
  ]);
}

function work(whose: string): Buffer {
  return zipOf({ [`steps/${FIRST}`]: whose, [`steps/${SECOND}`]: whose });
}

let made = 0;

function written(tree: Tree): string {
  const top = join(folder, `${made++}`);
  for (const [name, content] of Object.entries(tree)) {
    mkdirSync(dirname(join(top, name)), { recursive: true });
    writeFileSync(join(top, name), content);
  }
  return top;
}

type Row = readonly [name: string, id: string | undefined, what: string];

/** Each row: who, and what was read of them. */
function rowsIn(path: string): Row[] {
  const [handed] = findSubmissions([path]);
  return [...findPeople(handed!)]
    .map(({ read }) => read())
    .map(({ name, id, files, problem }): Row => [
      name,
      id,
      problem === undefined ? [...new Set(files.values())].join() : `not read: ${problem}`,
    ])
    .sort(([a], [b]) => (a < b ? -1 : 1));
}

/** The same export, as it was downloaded and unpacked, has the same rows. */
function expectRows(tree: Tree, rows: readonly unknown[]): void {
  expect(rowsIn(written(tree))).toEqual(rows);
  const top = written({ 'export.zip': zipOf(tree) });
  expect(rowsIn(join(top, 'export.zip'))).toEqual(rows);
  expect(rowsIn(written({ '.DS_Store': 'x', 'export.zip': zipOf(tree) }))).toEqual(rows);
}

const NO_FILE = expect.stringContaining('no step files');

describe('an export is taken apart by person', () => {
  test("Moodle's, with folders, texts and hidden names", () => {
    const tree = {
      'Ann Example_1234567_assignsubmission_file_/ann.zip': work('ann'),
      'Ann Example_1234567_assignsubmission_onlinetext_/onlinetext.html': '<p>here it is</p>',
      'Ann Example_1234568_assignsubmission_file_/ann.zip': work('another ann'),
      'Müller-Lüdenscheidt Jürgen_12_assignsubmission_onlinetext_/onlinetext.html': '<p>tomorrow</p>',
      'Participant_99_assignsubmission_file_/push.ts': 'somebody',
      'Old Style_7_assignsubmission_file_steps.zip': work('old'),
    };
    expectRows(tree, [
      ['Ann Example', '1234567', 'ann'],
      ['Ann Example', '1234568', 'another ann'],
      ['Müller-Lüdenscheidt Jürgen', '12', NO_FILE],
      ['Old Style', '7', 'old'],
      ['Participant 99', '99', 'somebody'],
    ]);
  });

  test("Canvas's, with late ones, later ones and loose files", () => {
    const tree = {
      'exampleann_12345_678901_ann.zip': work('first'),
      'exampleann_12345_678902_ann-1.zip': work('second'),
      'bob_LATE_12346_678903_steps.zip': work('bob'),
      'cid_12347_678904_select-peers.ts': 'cid',
      'cid_12347_678905_push-2.ts': 'cid',
      'dee_12348_text.html': 'no file',
      'anon_Ab1Cd_678906_steps.zip': work('hidden'),
    };
    expectRows(tree, [
      ['anon_Ab1Cd', 'anon_Ab1Cd', 'hidden'],
      ['bob', '12346', 'bob'],
      ['cid', '12347', 'cid'],
      ['dee', '12348', NO_FILE],
      ['exampleann', '12345', 'second'],
    ]);
  });

  test("Gradescope's, whose people are in a file beside the folders", () => {
    const metadata = [
      ...[
        '---',
        'submission_1:',
        '  :created_at: 2026-01-31 23:59:00.123 Z',
        '  :submitters:',
        "  - :name: Ann O'Neill",
      ],
      ...["    :sid: '007'", '    :email: ann@example.org', '  :history: []', 'submission_2:', '  :submitters:'],
      ...["  - :sid: '8'", '    :name: "J\\xFCrgen"', '  - :name: Bob', '    :email: bob@example.org', ''],
    ].join('\n');
    const tree = {
      'assignment_1_export/submission_metadata.yml': metadata,
      [`assignment_1_export/submission_1/${FIRST}`]: 'ann',
      'assignment_1_export/submission_2/steps.zip': work('two'),
    };
    expectRows(tree, [
      ["Ann O'Neill", '007', 'ann'],
      ['Bob', 'bob@example.org', 'two'],
      ['Jürgen', '8', 'two'],
    ]);
  });

  test("Blackboard's, where the last attempt counts and a text has the name", () => {
    const tree = {
      'Gossip_annex_attempt_2026-01-30-10-00-00.txt': 'Name: Ann Example (annex)\r\nAssignment: Gossip\r\n',
      'Gossip_annex_attempt_2026-01-30-10-00-00_steps.zip': work('later'),
      'Gossip_annex_attempt_2026-01-29-10-00-00_steps.zip': work('earlier'),
      'Gossip_bob_attempt_2026-01-29-10-00-00_steps.zip': work('bob'),
    };
    expectRows(tree, [
      ['Ann Example', 'annex', 'later'],
      ['bob', 'bob', 'bob'],
    ]);
  });

  test("Brightspace's, where the last attempt counts", () => {
    const tree = {
      'index.html': 'x',
      '397063-255 - Mary-Ann Smith - Sep 24, 2026 926 PM/steps.zip': work('later'),
      '397063-255 - Mary-Ann Smith - Sep 24, 2026 926 AM/steps.zip': work('earlier'),
      '397064-255 - John Doe - Oct 1, 2026 1100 AM/steps.zip': work('john'),
    };
    expectRows(tree, [
      ['John Doe', '397064', 'john'],
      ['Mary-Ann Smith', '397063', 'later'],
    ]);
  });
});

test('the same files give the same, whatever they came through', () => {
  const people: Readonly<Record<string, Tree>> = {
    ann: { 'ann.zip': work('ann') },
    bob: { 'bob.zip': zipOf({ 'bob.zip': work('bob') }), 'notes.txt': 'see the archive' },
    cid: { 'select-peers.ts': 'cid', 'push.ts': 'cid' },
    dee: { 'dee.zip': work('first'), 'dee (1).zip': work('second') },
    eve: { 'eve.rar': 'Rar!' },
  };
  let file = 678_901;
  const packed = (nameOf: (person: string, id: number, name: string) => string): Tree =>
    Object.fromEntries(
      Object.entries(people).flatMap(([person, files], id) =>
        Object.entries(files).map(([name, content]) => [nameOf(person, id + 1, name), content]),
      ),
    );
  const ways = [
    packed((person, _, name) => `${person}/${name}`),
    packed((person, id, name) => `${person}_${id}_assignsubmission_file_/${name}`),
    packed((person, id, name) => `${person}_${id}_${file++}_${name.replace(' (', '-').replace(')', '')}`),
  ];
  const unread = expect.stringContaining('neither a folder nor an archive');
  for (const tree of ways) {
    const rows = rowsIn(written(tree)).map(([name, , what]) => [name, what]);
    expect(rows).toEqual([
      ['ann', 'ann'],
      ['bob', 'bob'],
      ['cid', 'cid'],
      ['dee', 'second'],
      ['eve', unread],
    ]);
  }
});

test('copies of one name are one person, and names that anybody could have are not', () => {
  expectRows(
    {
      'ann.zip': work('1'),
      'ann (1).zip': work('2'),
      'steps.zip': work('bob'),
      'steps (1).zip': work('cid'),
      [`dee/v1/${FIRST}`]: 'old',
      [`dee/v2/${FIRST}`]: 'new',
    },
    [
      ['ann', undefined, '2'],
      ['dee', undefined, 'new'],
      ['steps', undefined, 'bob'],
      ['steps (1)', undefined, 'cid'],
    ],
  );
});

test.each([
  ['ann - Kopie', 'ann'],
  ['ann copy 2', 'ann'],
  ['Copy of zoe', 'zoe'],
])('of %s and %s, whichever was changed last counts, and of two of one age the copy', (copy, name) => {
  const top = written({ [`${copy}/${FIRST}`]: 'the copy', [`${name}/${FIRST}`]: 'the first one' });
  for (const [copied, last] of [
    [10, 'the first one'],
    [20, 'the copy'],
    [30, 'the copy'],
  ] as const) {
    utimesSync(join(top, name, FIRST), 20 * 86_400, 20 * 86_400);
    utimesSync(join(top, copy, FIRST), copied * 86_400, copied * 86_400);
    expect(rowsIn(top)).toEqual([[name, undefined, last]]);
  }
});

test('what is no hand-in is passed over, and named; an empty folder is somebody', () => {
  const top = written({
    [`ann/${FIRST}`]: 'ann',
    '.DS_Store': 'x',
    'Thumbs.db': 'x',
    'desktop.ini': 'x',
    'notes.txt': 'x',
  });
  mkdirSync(join(top, 'bob'));
  const passedOver: string[] = [];
  const rows = [
    ...findPeople({ path: top }, false, { expect: () => {}, passOver: (name) => passedOver.push(name) }),
  ].map(({ name }) => name);
  expect([rows, passedOver.sort()]).toEqual([
    ['ann', 'bob'],
    ['.DS_Store', 'Thumbs.db', 'desktop.ini', 'notes.txt'],
  ]);
});

test('one person of two who wrote something is a row of two, on disk and in an archive', () => {
  const tree = { [`ann/steps/${FIRST}`]: 'ann', 'bob/notes.txt': 'tomorrow' };
  const rows = [
    ['ann', undefined, 'ann'],
    ['bob', undefined, NO_FILE],
  ];
  expect(rowsIn(written(tree))).toEqual(rows);
  expect(rowsIn(join(written({ 'class.zip': zipOf(tree) }), 'class.zip'))).toEqual(rows);
});

test('ann-push.ts is of Ann where a class lies, and old-push.ts is nobody beside the steps of somebody', () => {
  const old = zipOf({ [`steps/${FIRST}`]: 'bob', 'old-push.ts': 'old' });
  const tree = { 'ann-push.ts': 'ann', 'ann_select-peers.ts': 'ann', 'bob.zip': old };
  expect(rowsIn(written(tree)).map(([name]) => name)).toEqual(['ann', 'bob']);
  expect(rowsIn(join(written(tree), 'bob.zip')).map(([name]) => name)).toEqual(['bob']);
});

test('files that are called by their steps are those of one person', () => {
  const tree = { '01-peer-selection.ts': 'ann', '02-push.ts': 'ann', 'Step 3 - merge.ts': 'ann' };
  expect(rowsIn(written(tree)).map(([, , what]) => what)).toEqual(['ann']);
  expect(rowsIn(written({ ...tree, 'bob-push.ts': 'bob' })).map(([, , what]) => what)).toEqual(['ann', 'bob']);
});

test('a class that is sorted by step has a row for each person', () => {
  const steps = { [FIRST]: ['ann', 'bob', 'cid'], [SECOND]: ['ann', 'bob'], '03-merge/merge.ts': ['ann'] };
  const sortedBy = (nameOf: (step: string, who: string, file: string) => string): Tree =>
    Object.fromEntries(
      Object.entries(steps).flatMap(([path, people]) => {
        const [step, file] = path.split('/') as [string, string];
        return people.map((who) => [nameOf(step, who, file), who]);
      }),
    );
  const rows = ['ann', 'bob', 'cid'].map((who) => [who, undefined, who]);
  const expectSorted = (tree: Tree, expected: readonly unknown[]): void => {
    expect(rowsIn(written(tree))).toEqual(expected);
    expect(rowsIn(join(written({ 'class.zip': zipOf(tree) }), 'class.zip'))).toEqual(expected);
  };
  expectSorted(
    sortedBy((step, who, file) => `${step}/${who}/${file}`),
    rows,
  );
  expectSorted(
    sortedBy((step, who) => `${step}/${who}.ts`),
    rows,
  );
  const ids = { ann: '71', bob: '72', cid: '73' };
  const canvas = sortedBy((step, who, file) => `${step}/${who}_${ids[who as 'ann']}_9${step.slice(0, 2)}_${file}`);
  expectSorted(
    canvas,
    Object.entries(ids).map(([who, id]) => [who, id, who]),
  );
});

test('an export that was downloaded twice has each person once, as they are in the later one', () => {
  const exported = (...people: readonly (readonly [who: string, what: string])[]): Buffer =>
    zipOf(Object.fromEntries(people.map(([who, what]) => [`${who}_assignsubmission_file_/steps.zip`, work(what)])));
  const [first, second] = [
    exported(['Ann_1', 'early'], ['Bob_2', 'bob'], ['Dee_4', 'one']),
    exported(['Ann_1', 'late'], ['Cid_3', 'cid'], ['Dee_5', 'two']),
  ];
  const rows = [
    ['Ann', '1', 'late'],
    ['Bob', '2', 'bob'],
    ['Cid', '3', 'cid'],
    ['Dee', '4', 'one'],
    ['Dee', '5', 'two'],
  ];
  const copies = { 'CS1-Gossip-70.zip': first, 'CS1-Gossip-70 (1).zip': second };
  expect(rowsIn(written({ ...copies, '.DS_Store': 'x' }))).toEqual(rows);
  const among = rows.map(([who, , what]) => [`CS1-Gossip-70/${who}`, undefined, what]);
  expect(rowsIn(written({ ...copies, 'eve.zip': work('eve') }))).toEqual([...among, ['eve', undefined, 'eve']]);
});

test('nobody hands in for another by the name of a folder in their archive', () => {
  const forged = zipOf({ [`Bob_2_assignsubmission_file_/${FIRST}`]: 'mallory' });
  expect(rowsIn(written({ 'mallory.zip': forged, 'ann.zip': work('ann') }))).toEqual([
    ['ann', undefined, 'ann'],
    ['mallory/Bob', undefined, 'mallory'],
  ]);
});

test('a small archive of the large kind (zip64) is read', () => {
  // As programs write it that do not know beforehand how much will come.
  const small = zipOf({ [FIRST]: 'ann' });
  const end = small.length - 22;
  const large = Buffer.alloc(56);
  large.write('PK\x06\x06', 0, 'latin1');
  large.writeBigUInt64LE(1n, 32);
  large.writeBigUInt64LE(BigInt(small.readUInt32LE(end + 16)), 48);
  const locator = Buffer.alloc(20);
  locator.write('PK\x06\x07', 0, 'latin1');
  locator.writeBigUInt64LE(BigInt(end), 8);
  small.writeUInt16LE(0xffff, end + 10);
  small.writeUInt32LE(0xffffffff, end + 16);
  const top = written({ 'ann.zip': Buffer.concat([small.subarray(0, end), large, locator, small.subarray(end)]) });
  expect(rowsIn(join(top, 'ann.zip'))).toEqual([['ann', undefined, 'ann']]);
});

test('a damaged archive beside one that is read is told, and one without steps is not', () => {
  const noteWith = (later: Buffer): string | undefined => {
    const path = written({ 'ann_1_901_ann.zip': work('ann'), 'ann_1_902_ann-1.zip': later });
    return [...findPeople({ path })][0]!.read().note;
  };
  expect(noteWith(work('later').subarray(0, 50))).toEqual(expect.stringMatching(/ann-1\.zip was not read: .*corrupt/));
  expect(noteWith(zipOf({ 'picture.png': 'x' }))).toBeUndefined();
});

test('archives that are called after the folder they lie in are of one person, unless they are numbered', () => {
  const tree = {
    'ann/ann-step1.zip': zipOf({ [FIRST]: 'one' }),
    'ann/Ann_step2.zip': zipOf({ [SECOND]: 'one' }),
    'bob/bob.zip': work('bob'),
    'bob/bob_final.zip': work('bob'),
    'bob/screenshots.zip': zipOf({ 'picture.png': 'x' }),
    'team/team-1.zip': work('cid'),
    'team/team-2.zip': work('dee'),
  };
  expect(rowsIn(written(tree)).map(([name]) => name)).toEqual(['ann', 'bob', 'team/team-1', 'team/team-2']);
});

test('as many people are expected as are found, though one handed in twice', () => {
  const path = written({ 'ann.zip': work('1'), 'ann (1).zip': work('2'), 'bob.zip': work('bob') });
  let expected = 1;
  const found = [...findPeople({ path }, false, { expect: (more) => void (expected += more), passOver: () => {} })];
  expect([expected, found.length]).toEqual([2, 2]);
});

test('files with the name of their writer in front are read, and those of two writers are not mixed', () => {
  const whatOf = (tree: Tree): string[] => rowsIn(written({ ...tree, 'zoe.zip': work('zoe') })).map((row) => row[2]);
  for (const before of ['ann/', 'Ann Example_1_assignsubmission_file_/', 'exampleann_1_901_']) {
    const tree = { [`${before}Ann_push.ts`]: 'ann', [`${before}Ann_select-peers.ts`]: 'ann' };
    expect(whatOf(tree)).toEqual(['ann', 'zoe']);
  }
  expect(whatOf({ 'monday.zip': zipOf({ 'ann-push.ts': 'ann', 'bob-push.ts': 'bob' }) })).toEqual([NO_FILE, 'zoe']);
  expect(whatOf({ 'ann.zip': zipOf({ 'push.ts': 'ann', 'test-push.ts': 'a test' }) })).toEqual(['ann', 'zoe']);
});

test.each([
  ['31 maart 2026 2359', '1 mei 2026 0900'],
  ['9 février 2026 2359', '10 février 2026 900'],
  ['31 de enero de 2026 900', '31 de enero de 2026 1000'],
  ['30 juin 2026 1000', '1 juil. 2026 1000'],
  ['Jan 31, 2026 9_00 AM', 'Jan 31, 2026 10_00 AM'],
])("of Brightspace's attempts %s and %s, the later one counts", (earlier, later) => {
  const tree = { [`1-2 - Ann - ${earlier}/a.zip`]: work('earlier'), [`1-2 - Ann - ${later}/a.zip`]: work('later') };
  expectRows(tree, [['Ann', '1', 'later']]);
});

const NOT_READ = expect.stringMatching(/^not read/);

test("who is in Gradescope's list and has no folder is a row", () => {
  const list = ['Ann', 'Bob'].map((name, i) => `submission_${i}:\n  :submitters:\n  - :name: ${name}\n`).join('');
  expectRows({ 'submission_metadata.yml': list, 'submission_0/push.ts': 'ann' }, [
    ['Ann', undefined, 'ann'],
    ['Bob', undefined, NOT_READ],
  ]);
});

test('an archive is known by its content, and a lone file that may be somebody is a row', () => {
  const read = { ann: work('ann'), 'bob.zip.txt': work('bob'), 'cid.lee': work('cid') };
  const lone = { 'dee.pdf': 'x', 'dee_report.docx': work('x'), 'eve.7z': 'x', '.fay.zip.icloud': 'x', 'gus.ts': 'x' };
  const nobody = { 'Report Ann.pdf': 'x', 'bob.rar': 'x', 'CS101 syllabus.pdf': 'x', 'grades.xlsx': work('x') };
  expectRows({ ...read, ...lone, ...nobody }, [
    ...['ann', 'bob', 'cid.lee'].map((name) => [name, undefined, name.slice(0, 3)]),
    ...['dee', 'eve', 'fay', 'gus'].map((name) => [name, undefined, NOT_READ]),
  ]);
  expect(rowsIn(join(written(read), 'ann'))).toEqual([['ann', undefined, 'ann']]);
});

test.each(['push-2.ts', 'push_final.ts', 'push.v2.ts', 'push.ts.ts'])('%s is read, beside an archive too', (name) => {
  for (const ann of ['ann', 'ann_1_assignsubmission_file_']) {
    const tree = { [`${ann}/ann.zip`]: zipOf({ [FIRST]: '1' }), [`${ann}/${name}`]: '2', [`bob/${name}`]: 'bob' };
    expect(rowsIn(written(tree)).map(([, , what]) => what)).toEqual(['1,2', 'bob']);
  }
});

test('an export has each person once, beside its sheet, its archive or its second download', () => {
  const tree = { 'ann_1_901_a.zip': work('ann'), 'bob_2_902_b.zip': work('bob') };
  const unpacked = Object.fromEntries(Object.entries(tree).map(([name, bytes]) => [`submissions/${name}`, bytes]));
  const packed = { 'submissions.zip': zipOf(tree) };
  for (const each of [unpacked, { ...unpacked, ...packed }, { ...packed, 'submissions (1).zip': zipOf(tree) }])
    expect(rowsIn(written({ ...each, 'grades.csv': 'x' })).map(String)).toEqual(['ann,1,ann', 'bob,2,bob']);
});

test('a last attempt that cannot be read is told with its reason', () => {
  const path = written({ 'ann.zip': work('ann'), 'ann (1).zip': 'cut' });
  expect([...findPeople({ path })][0]!.read().note).toMatch(/ann \(1\)\.zip was not read: .*corrupt/);
});

test.each<[string, Tree]>([
  ['versions', { 'ann.zip': work('old'), 'ann_v2.zip': work('ann') }],
  ['parts', { 'ann/part-a.zip': zipOf({ [FIRST]: 'ann' }), 'ann/part-b.zip': zipOf({ [SECOND]: 'ann' }) }],
  ['a folder for each step', { 'ann.zip': zipOf({ [`one/${FIRST}`]: 'ann', [`two/${SECOND}`]: 'ann' }) }],
  ['two kinds of archive', { 'ann/mine.rar': 'x', 'ann/mine.zip': work('ann') }],
  ['a photo', { 'ann.zip': zipOf({ [`steps/${FIRST}`]: 'ann', 'IMG_20260131_120000_1.jpg': 'x' }) }],
  ['a correction', { 'ann/steps.zip': zipOf({ [SECOND]: 'old' }), 'ann/push.ts': 'ann' }],
  ['her name behind that of the file', { 'ann/push_ann.ts': 'ann' }],
])('somebody with %s is one row', (_, tree) => {
  expect(rowsIn(written({ ...tree, 'bob.zip': work('bob') })).map(String)).toEqual(['ann,,ann', 'bob,,bob']);
});

test('of a hand-in in pieces, what is missing may be in a piece that was not read', () => {
  const tree = { 'ann_1_901_a.zip': zipOf({ [FIRST]: 'ann' }), 'ann_1_902_b.zip': 'cut', 'ann_1_903_merge.pdf': 'x' };
  const { unread, others } = [...findPeople({ path: written(tree) })][0]!.read();
  expect([unread?.get(SECOND), others?.map(({ path }) => path)]).toEqual([
    expect.stringContaining('b.zip'),
    ['903/merge.pdf'],
  ]);
});

test.each([
  ['backup', 'rumor', ['ann,,second']],
  ['rumor_old', 'rumor', ['ann,,second']],
  ['rumor', 'rumor - Copy', ['ann,,second']],
  ['homework', 'rumor', ['ann,,second']],
  ['cid old', 'rumor', ['ann/cid old,,first', 'ann/rumor,,second']],
])('in one archive, folders that are called after nobody are one row: %s and %s', (one, other, rows) => {
  const both = zipOf({ [`${one}/steps/${FIRST}`]: 'first', [`${other}/steps/${FIRST}`]: 'second' });
  expect(rowsIn(written({ 'ann.zip': both, 'bob.zip': work('bob') })).map(String)).toEqual([...rows, 'bob,,bob']);
});

test('rows that may be one person say so', () => {
  const doubtful = ['ann/laptop', 'ann/office', 'bob', 'bob_monday'];
  const rows = [...doubtful, 'bobby', 'cy a', 'cy b', 'lab/a', 'lab/b', 'lab/c', 'lab/d'].map((name) => ({ name }));
  const notes = mayBeOnePerson([...rows, { name: 'bob lee', system: 'moodle' }]);
  expect([[...notes.keys()], notes.get('bob')]).toEqual([doubtful, 'bob and bob_monday may be the same person']);
});

test('a hand-in that was unzipped among the others hides nobody', () => {
  const tree = { 'ann.zip': work('ann'), 'bob.zip': work('bob'), [`steps/${FIRST}`]: 'ann' };
  expect(rowsIn(written(tree)).map(String)).toEqual(['ann,,ann', 'bob,,bob', 'unzipped steps,,ann']);
  const [path, named] = [written({ ...tree, 'package.json': '{}' }), [] as string[]];
  const rows = [...findPeople({ path }, false, { expect: () => {}, passOver: (name) => named.push(name) })];
  expect([rows.length, named]).toEqual([1, ['ann.zip', 'bob.zip']]);
});

test('`final` wins a tie', () => {
  const tied = zipOf({ 'ann/final.zip': work('ann'), 'ann/v1.zip': work('old'), 'bob.zip': work('bob') });
  expect(rowsIn(written({ 'class.zip': tied })).map(String)).toEqual(['ann,,ann', 'bob,,bob']);
});
