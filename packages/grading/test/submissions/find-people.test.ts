import { mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { removeFolder } from '../../../../src/platform/fs/remove.js';
import { STEPS } from '../../../../src/course/content/course-steps.ts';
import { fileOf } from '../../../../src/course/content/step.ts';
import { zip } from '../../../../src/platform/fs/zip-writer.ts';
import { currentStarter } from '../../../../src/course/source/edition.ts';
import { ROOT } from '../../../../src/platform/fs/root.ts';
import { serializeRecord } from '../../../../src/course/content/submission-record.ts';
import { findSubmissions } from '../../submissions/find-submissions.ts';
import { findPeople } from '../../submissions/take-in.ts';
import { findPossibleDuplicates } from '../../submissions/possible-duplicates.ts';
import { onDisk } from '../../submissions/on-disk.ts';

const folder = mkdtempSync(join(tmpdir(), 'rumor-people-'));
afterAll(() => removeFolder(folder));

type Tree = Readonly<Record<string, string | Buffer>>;
const [FIRST, SECOND] = STEPS.map(fileOf) as [string, string];

function zipOf(tree: Tree): Buffer {
  return Buffer.concat([
    ...zip(Object.entries(tree).map(([name, content]) => ({ name, bytes: Buffer.from(content) }))),
  ]);
}

function work(content: string): Buffer {
  return zipOf({ [`steps/${FIRST}`]: content, [`steps/${SECOND}`]: content });
}

/** A zip that says whose it is. */
function signed(content: string, copy: string, day = 1, name = 'ann'): Buffer {
  const learner = { name, copy, time: `2027-01-0${day}T12:00:00.000Z` };
  return zipOf({ [`steps/${FIRST}`]: content, 'steps/submission.json': serializeRecord(new Map(), { learner }) });
}

let treeCount = 0;

function writeTree(tree: Tree): string {
  const root = join(folder, `${treeCount++}`);
  for (const [name, content] of Object.entries(tree)) {
    mkdirSync(dirname(join(root, name)), { recursive: true });
    writeFileSync(join(root, name), content);
  }
  return root;
}

type Row = readonly [name: string, id: string | undefined, what: string];

/** Each learner's name, ID and file contents. */
function rowsIn(path: string): Row[] {
  const [input] = findSubmissions([path]);
  return [...findPeople(onDisk(input!))]
    .map(({ read }) => read())
    .map(({ name, id, files, problem }): Row => [
      name,
      id,
      problem === undefined ? [...new Set(files.values())].join() : `not read: ${problem}`,
    ])
    .sort(([a], [b]) => (a < b ? -1 : 1));
}

/** Checks that an export gives the same rows whether it is zipped or extracted. */
function expectRows(tree: Tree, rows: readonly unknown[]): void {
  expect(rowsIn(writeTree(tree))).toEqual(rows);
  const root = writeTree({ 'export.zip': zipOf(tree) });
  expect(rowsIn(join(root, 'export.zip'))).toEqual(rows);
  expect(rowsIn(writeTree({ '.DS_Store': 'x', 'export.zip': zipOf(tree) }))).toEqual(rows);
}

const NO_FILE = expect.stringContaining('no step files');

describe('splitting an LMS export by learner', () => {
  test('Moodle: folders, online text and anonymous participants', () => {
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

  test('Canvas: late submissions, resubmissions and individual files', () => {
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

  test('Gradescope: submitters come from the metadata file', () => {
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

  test('Blackboard: the last attempt counts, and the name comes from the receipt', () => {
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

  test('Brightspace: the last attempt counts', () => {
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

test('the same files give the same rows from folders, Moodle and Canvas', () => {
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
  const layouts = [
    packed((person, _, name) => `${person}/${name}`),
    packed((person, id, name) => `${person}_${id}_assignsubmission_file_/${name}`),
    packed((person, id, name) => `${person}_${id}_${file++}_${name.replace(' (', '-').replace(')', '')}`),
  ];
  const unread = expect.stringContaining('neither a folder nor an archive');
  for (const tree of layouts) {
    const rows = rowsIn(writeTree(tree)).map(([name, , contents]) => [name, contents]);
    expect(rows).toEqual([
      ['ann', 'ann'],
      ['bob', 'bob'],
      ['cid', 'cid'],
      ['dee', 'second'],
      ['eve', unread],
    ]);
  }
});

test("merges identical copies with a learner's name, but not copies with a generic name", () => {
  expectRows(
    {
      'ann.zip': work('2'),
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
])('%s and %s are both graded if their answers differ', (copy, name) => {
  const root = writeTree({ [`${copy}/${FIRST}`]: 'the copy', [`${name}/${FIRST}`]: 'the first one' });
  expect(new Set(rowsIn(root).map(([, , contents]) => contents))).toEqual(new Set(['the copy', 'the first one']));
});

test('only zips from the same copy are resubmissions, and the recorded time orders them', () => {
  expectRows(
    {
      'user.zip': signed('second', 'A', 2, 'user'),
      'user (1).zip': signed('a namesake', 'B', 3, 'user'),
      'user (2).zip': signed('first', 'A', 1, 'user'),
      'user (3).zip': work('an older version'),
      'user (4).zip': signed('on a shared computer', 'A', 4, 'bob'),
    },
    [
      ['user', undefined, 'second'],
      ['user (1)', undefined, 'a namesake'],
      ['user (3)', undefined, 'an older version'],
      ['user (4)', undefined, 'on a shared computer'],
    ],
  );
});

test('a zip with a generic name gets the name that it records', () => {
  const tree = {
    'ann.zip': signed('first', 'A'),
    'homework.zip': signed('second', 'A', 2),
    '007.zip': signed('x', 'B'),
  };
  expect(rowsIn(writeTree(tree)).map(String)).toEqual(['007,,x', 'ann,,second']);
});

test("an LMS's identity comes first, and a later starter does not replace work from another computer", () => {
  const starter = currentStarter(ROOT, STEPS[0]!);
  expectRows(
    {
      'exampleann_101_9001_laptop.zip': signed('from the laptop', 'A', 1),
      'exampleann_101_9002_desktop.zip': signed(starter, 'B', 2),
      'sampleben_102_9003_ann.zip': signed('on the same laptop', 'A', 3),
    },
    [
      ['exampleann', '101', 'from the laptop'],
      ['sampleben', '102', 'on the same laptop'],
    ],
  );
});

test("reads the user's ID from the names in a Canvas quiz", () => {
  expectRows(
    {
      'example_ann101_question_555_9001_ann.zip': work('ann'),
      'van_der_berg-smit_ben102_question_555_9002_steps_2026_01_31.zip': work('ben'),
      '_103_question_555_9003_li.zip': work('li'),
    },
    [
      ['103', '103', 'li'],
      ['example_ann', '101', 'ann'],
      ['van_der_berg-smit_ben', '102', 'ben'],
    ],
  );
});

test('reports unrelated files as skipped, and treats an empty folder as a learner', () => {
  const root = writeTree({
    [`ann/${FIRST}`]: 'ann',
    '.DS_Store': 'x',
    'Thumbs.db': 'x',
    'desktop.ini': 'x',
    'notes.txt': 'x',
  });
  mkdirSync(join(root, 'bob'));
  const passedOver: string[] = [];
  const rows = [
    ...findPeople(onDisk({ path: root }), false, { expect: () => {}, passOver: (name) => passedOver.push(name) }),
  ].map(({ name }) => name);
  expect([rows, passedOver.sort()]).toEqual([
    ['ann', 'bob'],
    ['.DS_Store', 'Thumbs.db', 'desktop.ini', 'notes.txt'],
  ]);
});

test('a learner without step files still gets a row, on disk and in an archive', () => {
  const tree = { [`ann/steps/${FIRST}`]: 'ann', 'bob/notes.txt': 'tomorrow' };
  const rows = [
    ['ann', undefined, 'ann'],
    ['bob', undefined, NO_FILE],
  ];
  expect(rowsIn(writeTree(tree))).toEqual(rows);
  expect(rowsIn(join(writeTree({ 'class.zip': zipOf(tree) }), 'class.zip'))).toEqual(rows);
});

test('a file name prefix identifies a learner in a class folder, but not inside a submission', () => {
  const old = zipOf({ [`steps/${FIRST}`]: 'bob', 'old-push.ts': 'old' });
  const tree = { 'ann-push.ts': 'ann', 'ann_select-peers.ts': 'ann', 'bob.zip': old };
  expect(rowsIn(writeTree(tree)).map(([name]) => name)).toEqual(['ann', 'bob']);
  expect(rowsIn(join(writeTree(tree), 'bob.zip')).map(([name]) => name)).toEqual(['bob']);
});

test('files named after their steps belong to one learner', () => {
  const tree = { '01-peer-selection.ts': 'ann', '02-push.ts': 'ann', 'Step 3 - merge.ts': 'ann' };
  expect(rowsIn(writeTree(tree)).map(([, , contents]) => contents)).toEqual(['ann']);
  expect(rowsIn(writeTree({ ...tree, 'bob-push.ts': 'bob' })).map(([, , contents]) => contents)).toEqual([
    'ann',
    'bob',
  ]);
});

test('a class that is grouped by step has one row per learner', () => {
  const steps = { [FIRST]: ['ann', 'bob', 'cid'], [SECOND]: ['ann', 'bob'], '03-merge/merge.ts': ['ann'] };
  const sortedBy = (nameOf: (step: string, learner: string, file: string) => string): Tree =>
    Object.fromEntries(
      Object.entries(steps).flatMap(([path, people]) => {
        const [step, file] = path.split('/') as [string, string];
        return people.map((learner) => [nameOf(step, learner, file), learner]);
      }),
    );
  const rows = ['ann', 'bob', 'cid'].map((learner) => [learner, undefined, learner]);
  const expectSorted = (tree: Tree, expected: readonly unknown[]): void => {
    expect(rowsIn(writeTree(tree))).toEqual(expected);
    expect(rowsIn(join(writeTree({ 'class.zip': zipOf(tree) }), 'class.zip'))).toEqual(expected);
  };
  expectSorted(
    sortedBy((step, learner, file) => `${step}/${learner}/${file}`),
    rows,
  );
  expectSorted(
    sortedBy((step, learner) => `${step}/${learner}.ts`),
    rows,
  );
  const ids = { ann: '71', bob: '72', cid: '73' };
  const canvas = sortedBy(
    (step, learner, file) => `${step}/${learner}_${ids[learner as 'ann']}_9${step.slice(0, 2)}_${file}`,
  );
  expectSorted(
    canvas,
    Object.entries(ids).map(([learner, id]) => [learner, id, learner]),
  );
});

test('an export that was downloaded twice lists each learner once, with the later work', () => {
  const exported = (...people: readonly (readonly [who: string, what: string])[]): Buffer =>
    zipOf(
      Object.fromEntries(
        people.map(([learner, contents]) => [`${learner}_assignsubmission_file_/steps.zip`, work(contents)]),
      ),
    );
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
  expect(rowsIn(writeTree({ ...copies, '.DS_Store': 'x' }))).toEqual(rows);
  const among = rows.map(([learner, , contents]) => [`CS1-Gossip-70/${learner}`, undefined, contents]);
  expect(rowsIn(writeTree({ ...copies, 'eve.zip': work('eve') }))).toEqual([...among, ['eve', undefined, 'eve']]);
});

test('a folder name inside an archive cannot impersonate another learner', () => {
  const forged = zipOf({ [`Bob_2_assignsubmission_file_/${FIRST}`]: 'mallory' });
  expect(rowsIn(writeTree({ 'mallory.zip': forged, 'ann.zip': work('ann') }))).toEqual([
    ['ann', undefined, 'ann'],
    ['mallory/Bob', undefined, 'mallory'],
  ]);
});

test('reads a small zip64 archive', () => {
  // Streaming writers use zip64 because they do not know the size in advance.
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
  const root = writeTree({ 'ann.zip': Buffer.concat([small.subarray(0, end), large, locator, small.subarray(end)]) });
  expect(rowsIn(join(root, 'ann.zip'))).toEqual([['ann', undefined, 'ann']]);
});

test('reports an extra archive that is corrupt, but not one that has no steps', () => {
  const noteWith = (later: Buffer): string | undefined => {
    const path = writeTree({ 'ann_1_901_ann.zip': work('ann'), 'ann_1_902_ann-1.zip': later });
    return [...findPeople(onDisk({ path }))][0]!.read().note;
  };
  expect(noteWith(work('later').subarray(0, 50))).toEqual(expect.stringMatching(/ann-1\.zip was not read: .*corrupt/));
  expect(noteWith(zipOf({ 'picture.png': 'x' }))).toBeUndefined();
});

test('archives named after their folder belong to one learner, unless they are numbered', () => {
  const tree = {
    'ann/ann-step1.zip': zipOf({ [FIRST]: 'one' }),
    'ann/Ann_step2.zip': zipOf({ [SECOND]: 'one' }),
    'bob/bob.zip': work('bob'),
    'bob/bob_final.zip': work('bob'),
    'bob/screenshots.zip': zipOf({ 'picture.png': 'x' }),
    'team/team-1.zip': work('cid'),
    'team/team-2.zip': work('dee'),
  };
  expect(rowsIn(writeTree(tree)).map(([name]) => name)).toEqual(['ann', 'bob', 'team/team-1', 'team/team-2']);
});

test('the expected total counts a learner who submitted twice only once', () => {
  const path = writeTree({ 'ann.zip': signed('1', 'A'), 'ann (1).zip': signed('2', 'A'), 'bob.zip': work('bob') });
  let expected = 1;
  const found = [
    ...findPeople(onDisk({ path }), false, { expect: (more) => void (expected += more), passOver: () => {} }),
  ];
  expect([expected, found.length]).toEqual([2, 2]);
});

test("reads files prefixed with the author's name, without mixing two authors", () => {
  const contentsOf = (tree: Tree): string[] =>
    rowsIn(writeTree({ ...tree, 'zoe.zip': work('zoe') })).map((row) => row[2]);
  for (const before of ['ann/', 'Ann Example_1_assignsubmission_file_/', 'exampleann_1_901_']) {
    const tree = { [`${before}Ann_push.ts`]: 'ann', [`${before}Ann_select-peers.ts`]: 'ann' };
    expect(contentsOf(tree)).toEqual(['ann', 'zoe']);
  }
  expect(contentsOf({ 'monday.zip': zipOf({ 'ann-push.ts': 'ann', 'bob-push.ts': 'bob' }) })).toEqual([NO_FILE, 'zoe']);
  expect(contentsOf({ 'ann.zip': zipOf({ 'push.ts': 'ann', 'test-push.ts': 'a test' }) })).toEqual(['ann', 'zoe']);
});

test.each([
  ['31 maart 2026 2359', '1 mei 2026 0900'],
  ['9 février 2026 2359', '10 février 2026 900'],
  ['31 de enero de 2026 900', '31 de enero de 2026 1000'],
  ['30 juin 2026 1000', '1 juil. 2026 1000'],
  ['Jan 31, 2026 9_00 AM', 'Jan 31, 2026 10_00 AM'],
])('the later of the Brightspace attempts %s and %s counts', (earlier, later) => {
  const tree = { [`1-2 - Ann - ${earlier}/a.zip`]: work('earlier'), [`1-2 - Ann - ${later}/a.zip`]: work('later') };
  expectRows(tree, [['Ann', '1', 'later']]);
});

const NOT_READ = expect.stringMatching(/^not read/);

test("a learner in Gradescope's metadata gets a row even without a folder", () => {
  const list = ['Ann', 'Bob'].map((name, i) => `submission_${i}:\n  :submitters:\n  - :name: ${name}\n`).join('');
  expectRows({ 'submission_metadata.yml': list, 'submission_0/push.ts': 'ann' }, [
    ['Ann', undefined, 'ann'],
    ['Bob', undefined, NOT_READ],
  ]);
});

test('detects archives by content, and adds a row for a file that may be named after a learner', () => {
  const read = { ann: work('ann'), 'bob.zip.txt': work('bob'), 'cid.lee': work('cid') };
  const lone = { 'dee.pdf': 'x', 'dee_report.docx': work('x'), 'eve.7z': 'x', '.fay.zip.icloud': 'x', 'gus.ts': 'x' };
  const skipped = { 'Report Ann.pdf': 'x', 'bob.rar': 'x', 'CS101 syllabus.pdf': 'x', 'grades.xlsx': work('x') };
  expectRows({ ...read, ...lone, ...skipped }, [
    ...['ann', 'bob', 'cid.lee'].map((name) => [name, undefined, name.slice(0, 3)]),
    ...['dee', 'eve', 'fay', 'gus'].map((name) => [name, undefined, NOT_READ]),
  ]);
  expect(rowsIn(join(writeTree(read), 'ann'))).toEqual([['ann', undefined, 'ann']]);
});

test.each(['push-2.ts', 'push_final.ts', 'push.v2.ts', 'push.ts.ts'])('reads %s, even next to an archive', (name) => {
  for (const ann of ['ann', 'ann_1_assignsubmission_file_']) {
    const tree = { [`${ann}/ann.zip`]: zipOf({ [FIRST]: '1' }), [`${ann}/${name}`]: '2', [`bob/${name}`]: 'bob' };
    expect(rowsIn(writeTree(tree)).map(([, , contents]) => contents)).toEqual(['1,2', 'bob']);
  }
});

test('lists each learner once when an export is next to its gradebook, its archive or a second download', () => {
  const tree = { 'ann_1_901_a.zip': work('ann'), 'bob_2_902_b.zip': work('bob') };
  const unpacked = Object.fromEntries(Object.entries(tree).map(([name, bytes]) => [`submissions/${name}`, bytes]));
  const packed = { 'submissions.zip': zipOf(tree) };
  for (const each of [unpacked, { ...unpacked, ...packed }, { ...packed, 'submissions (1).zip': zipOf(tree) }])
    expect(rowsIn(writeTree({ ...each, 'grades.csv': 'x' })).map(String)).toEqual(['ann,1,ann', 'bob,2,bob']);
});

test('reports why the last attempt could not be read', () => {
  const path = writeTree({ 'ann.zip': work('ann'), 'ann (1).zip': 'cut' });
  expect([...findPeople(onDisk({ path }))][0]!.read().note).toMatch(/ann \(1\)\.zip was not read: .*corrupt/);
});

test.each<[string, Tree]>([
  ['versions', { 'ann.zip': signed('old', 'A'), 'ann_v2.zip': signed('ann', 'A', 2) }],
  ['parts', { 'ann/part-a.zip': zipOf({ [FIRST]: 'ann' }), 'ann/part-b.zip': zipOf({ [SECOND]: 'ann' }) }],
  ['a folder for each step', { 'ann.zip': zipOf({ [`one/${FIRST}`]: 'ann', [`two/${SECOND}`]: 'ann' }) }],
  ['two kinds of archive', { 'ann/mine.rar': 'x', 'ann/mine.zip': work('ann') }],
  ['a photo', { 'ann.zip': zipOf({ [`steps/${FIRST}`]: 'ann', 'IMG_20260131_120000_1.jpg': 'x' }) }],
  ['a correction', { 'ann/steps.zip': zipOf({ [SECOND]: 'old' }), 'ann/push.ts': 'ann' }],
  ['a name suffix on the file', { 'ann/push_ann.ts': 'ann' }],
])('a learner with %s gets one row', (_, tree) => {
  expect(rowsIn(writeTree({ ...tree, 'bob.zip': work('bob') })).map(String)).toEqual(['ann,,ann', 'bob,,bob']);
});

test('notes that a missing step may be in an unreadable upload', () => {
  const tree = { 'ann_1_901_a.zip': zipOf({ [FIRST]: 'ann' }), 'ann_1_902_b.zip': 'cut', 'ann_1_903_merge.pdf': 'x' };
  const { unread, others } = [...findPeople(onDisk({ path: writeTree(tree) }))][0]!.read();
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
])('merges folders in an archive only if their names are generic: %s and %s', (one, other, rows) => {
  const both = zipOf({ [`${one}/steps/${FIRST}`]: 'first', [`${other}/steps/${FIRST}`]: 'second' });
  expect(rowsIn(writeTree({ 'ann.zip': both, 'bob.zip': work('bob') })).map(String)).toEqual([...rows, 'bob,,bob']);
});

test('adds a note to rows that may be the same learner', () => {
  const ambiguous = ['ann/laptop', 'ann/office', 'bob', 'bob_monday'];
  const rows = [...ambiguous, 'bobby', 'cy a', 'cy b', 'lab/a', 'lab/b', 'lab/c', 'lab/d'].map((name) => ({ name }));
  const notes = findPossibleDuplicates([...rows, { name: 'bob lee', system: 'moodle' }]);
  expect([[...notes.keys()], notes.get('bob')]).toEqual([ambiguous, ['bob', 'bob_monday']]);
});

test('a submission that was unzipped among the others does not hide them', () => {
  const tree = { 'ann.zip': work('ann'), 'bob.zip': work('bob'), [`steps/${FIRST}`]: 'ann' };
  expect(rowsIn(writeTree(tree)).map(String)).toEqual(['ann,,ann', 'bob,,bob', 'unzipped steps,,ann']);
  const [path, named] = [writeTree({ ...tree, 'package.json': '{}' }), [] as string[]];
  const rows = [...findPeople(onDisk({ path }), false, { expect: () => {}, passOver: (name) => named.push(name) })];
  expect([rows.length, named]).toEqual([1, ['ann.zip', 'bob.zip']]);
});

test('`final` wins a tie', () => {
  const tied = zipOf({ 'ann/final.zip': work('ann'), 'ann/v1.zip': work('old'), 'bob.zip': work('bob') });
  expect(rowsIn(writeTree({ 'class.zip': tied })).map(String)).toEqual(['ann,,ann', 'bob,,bob']);
});
