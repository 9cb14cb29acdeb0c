import { expect, test } from 'vitest';
import type { SubmissionResult } from '../../scoring/result-format.ts';
import { parseCsv } from '../../gradebook/csv-editor.ts';
import { fill, describeFillResult } from '../../gradebook/fill-gradebook.ts';

const person = (name: string, total: number | null, id?: string): SubmissionResult => ({
  name,
  id,
  total,
  path: name,
  steps: [],
  points: { own: 0, reference: 0 },
  seconds: 0,
});

/** A Moodle grading worksheet. */
const MOODLE = `\ufeffIdentifier,"Full name","Email address",Status,Grade,"Maximum Grade","Feedback comments"
"Participant 11","Ann Example",ann@example.org,Submitted,,100.00,"say ""hi"",\nor not"
"Participant 12","Ann Example",ann2@example.org,Submitted,12.00,100.00,
"Participant 13","Jürgen Müller",j@example.org,Submitted,,100.00,
"Participant 14","Zoe Absent",z@example.org,-,,100.00,
`;

/** A Canvas gradebook export. */
const CANVAS = `Student,ID,SIS Login ID,Section,Essay (77),Gossip (78),Current Score\r
,,,,,Manual Posting,\r
"    Points Possible",,,,10,50,(read only)\r
"Example, Ann",11,aexam,One,7,,70\r
"Müller, Jürgen",13,jm,"One, and Two",,EX,\r
"O'Neill, Cid",14,cid,One,,3,\r
`;

test('enters scaled points into a Moodle worksheet, and changes no other byte', () => {
  const filled = fill(
    Buffer.from(MOODLE),
    [
      person('Ann Example (11)', 50, '11'),
      person('Ann Example (12)', 33.3, '12'),
      person('Müller Jürgen', 0),
      person('Nobody Known', 5),
    ],
    50,
  );
  const expected = MOODLE.replace('Submitted,,100.00,"say', 'Submitted,100,100.00,"say')
    .replace('12.00,100.00', '66.6,100.00')
    .replace('j@example.org,Submitted,,', 'j@example.org,Submitted,0,');
  expect(filled.bytes.toString()).toBe(expected);
  expect(filled).toMatchObject({
    count: 3,
    column: 'Grade',
    outOf: 100,
    unmatched: ['Nobody Known'],
    absent: ['Zoe Absent'],
    skipped: [],
  });
});

test('fills one Canvas column, matches names without separators, and skips excused learners', () => {
  const filled = fill(
    Buffer.from(CANVAS),
    [person('exampleann', 41.5), person('müllerjürgen', 10, '13'), person('oneillcid', null, '14')],
    50,
    'gossip',
  );
  expect(filled.bytes.toString()).toBe(CANVAS.replace('One,7,,70', 'One,7,41.5,70'));
  expect(filled).toMatchObject({
    count: 1,
    column: 'Gossip (78)',
    outOf: undefined,
    skipped: ['müllerjürgen (the gradebook says EX)', 'oneillcid (could not be scored)'],
  });
});

test('rejects an ambiguous or unknown column, and a file that is not a gradebook', () => {
  expect(() => fill(Buffer.from(CANVAS), [], 50)).toThrow(/Pass --column .*"Essay \(77\)", "Gossip \(78\)"$/);
  expect(() => fill(Buffer.from(CANVAS), [], 50, 'quiz')).toThrow(
    /^--column quiz: no match among the columns "Student"/,
  );
  expect(() => fill(Buffer.from('hello'), [], 50)).toThrow(/not a usable gradebook/);
});

test('a name that matches two rows fills neither', () => {
  const filled = fill(Buffer.from(MOODLE), [person('Ann Example', 50)], 50);
  expect([filled.count, filled.unmatched]).toEqual([0, ['Ann Example (2 rows match)']]);
});

test.each([
  [
    'semicolons, commas in numbers, and Latin-1',
    Buffer.from('ID;Name;Bewertung;Bestwertung\r\n"Teilnehmer/in 11";"Jürgen M";;"50,00"', 'latin1'),
    'latin1',
    '"7,5"',
  ],
  ['semicolons and whole numbers', Buffer.from('ID;Name;Grade;Maximum\n11;Jürgen M;;50', 'latin1'), 'latin1', '7,5'],
  ['semicolons and points', Buffer.from('ID;Name;Grade;Maximum\n11;Jürgen M;;50.00', 'latin1'), 'latin1', '7.5'],
  [
    'tabs, as a spreadsheet writes Unicode',
    Buffer.from('\ufeffID\tName\tGrade\tMaximum\r\n11\tJürgen M\t\t50\r\n', 'utf16le'),
    'utf16le',
    '7.5',
  ],
] as const)('preserves the format of a gradebook with %s', (_, bytes, encoding, written) => {
  const filled = fill(bytes, [person('Jürgen M', 7.5, '11')], 50);
  const before = bytes.toString(encoding);
  const expected = before.replace(/(?<=Jürgen M"?[;\t,])/, written.replaceAll('"', ''));
  expect([filled.bytes.toString(encoding), expected === before]).toEqual([expected, false]);
});

test('a name with a comma is not listed as two people', () => {
  const filled = fill(Buffer.from(CANVAS.replace('One,,3,', 'One,,,')), [person('exampleann', 1)], 50, 'gossip');
  expect(describeFillResult(filled, 'grades.csv', undefined, 50).at(-1)).toContain("Müller, Jürgen; O'Neill, Cid");
});

test.each([
  ['Blackboard', 'Gossip [Total Pts: 100 Score] |123'],
  ['Brightspace', 'Gossip Points Grade <Numeric MaxPoints:100 Weight:10>'],
])('takes the maximum from a %s column title, not from the next column', (_, title) => {
  const sheet = (points: string): string => `Last Name,First Name,${title},Essay\nExample,Ann,${points},7\n`;
  expect(fill(Buffer.from(sheet('')), [person('Ann Example', 10)], 20, 'Gossip').bytes.toString()).toBe(sheet('50'));
});

test("does not mistake the next assignment's points for the maximum", () => {
  const sheet = (points: string): string => `Name,Gossip,Essay\nAnn Example,${points},7\n`;
  expect(fill(Buffer.from(sheet('')), [person('Ann Example', 10)], 20, 'Gossip').bytes.toString()).toBe(sheet('10'));
});

test('recognizes a Moodle worksheet by its structure in any language', () => {
  const sheet = (points: string): string => `ID,氏名,評点,最大評点\n参加者11,Ann,${points},100.00\n`;
  expect(fill(Buffer.from(sheet('')), [person('Ann', 10)], 20, '評点').bytes.toString()).toBe(sheet('50'));
});

const from = (system: SubmissionResult['system'], name: string, id: string): SubmissionResult => ({
  ...person(name, 7, id),
  system,
});

/** The first cell of each row that was filled. */
function filledIn(sheet: string, column: string, ...people: SubmissionResult[]): string[] {
  const before = sheet.split('\n');
  const after = fill(Buffer.from(sheet), people, 50, column).bytes.toString().split('\n');
  return after.filter((line, i) => line !== before[i]).map((line) => line.split(/[,;]/)[0]!.replaceAll('"', ''));
}

test('an ID matches only IDs from the same system', () => {
  const ann = from('brightspace', 'Ann Lee', '11');
  const named = 'OrgDefinedId,Last Name,First Name,Gossip\n#11,Lee,Bob,\n#12,Lee,Ann,\n';
  expect(filledIn(named, 'Gossip', ann)).toEqual(['#12']);
  expect(filledIn('OrgDefinedId,Gossip\n#11,\n', 'Gossip', ann)).toEqual([]);
  expect(filledIn(CANVAS, 'Gossip', from('gradescope', 'Ann Lee', '11'))).toEqual([]);
});

test.each([
  ['a classmate’s ID', 'Cid Other', '14', 'Zoe Absent'],
  ['a classmate’s name', 'Zoe Absent', '99', 'a different ID'],
])('a submission with %s fills no row, and is listed with the reason', (_, name, id, reason) => {
  const filled = fill(Buffer.from(MOODLE), [from('moodle', name, id)], 50);
  expect([filled.count, filled.unmatched]).toEqual([0, [expect.stringContaining(reason)]]);
});

test.each([
  ['moodle', 'Red-Ann Ash', '11', 'Identifier,Full name,Group,Grade,Maximum grade\nParticipant 11,Ann Ash,Red,,50'],
  ['canvas', 'müllerjürgen', '13', 'Student,ID,Section,Grade (7)\n"Müller, Jürgen",13,A,'],
  ['canvas', 'mller_jrgen', '13', 'Student,ID,Section,Grade (7)\n"Müller, Jürgen",13,A,'],
  ['blackboard', 'aash', 'aash', 'Last Name,First Name,Username,Grade\nAsh,Ann,aash,'],
  ['blackboard', 'Ann Ash', 'aash', 'Last Name,First Name,Username,Grade\nAsh,Ann,aash,\nAsh,Ann,aash2,'],
  ['brightspace', 'N011 - Ann Ash', '7', 'OrgDefinedId,Last Name,First Name,Grade\n#N011,Ash,Ann,\n#N012,Ash,Ann,'],
  ['gradescope', 'Will Adams', '1001', 'SID,Name,Grade\n1001,William Adams,\n1002,Will Turner,'],
  ['moodle', 'Ravi so Kumar', '11', 'Identifier,Full name,Grade,Maximum grade\nParticipant 11,Ravi s/o Kumar,,50'],
  ['gradescope', 'Ann Ash', '555', 'Name,Email,Grade\nAnn Ash,ann@example.org,'],
] as const)('%s fills the first row for %s', (system, name, id, csv) => {
  const { bytes, byIdOnly } = fill(Buffer.from(csv), [from(system, name, id)], 50, 'Grade');
  const changed = csv.split('\n').flatMap((line, row) => (bytes.toString().split('\n')[row] === line ? [] : [row]));
  expect([changed, byIdOnly]).toEqual([[1], []]);
});

test.each([
  ['Bob Birch', '7777'],
  ['Bob Birch', 'other@example.org'],
  ['Bob Birch', '5001'],
  ['Cy Cedar', '5002'],
])("Gradescope's %s with the ID %s fills no row", (name, id) => {
  const sheet = 'SID,Name,Email,Grade\n5001,Ann Ash,ann@example.org,\n5002,Bob Birch,bob@example.org,\n';
  expect(filledIn(sheet, 'Grade', from('gradescope', name, id))).toEqual([]);
});

test.each([
  ['First name,Middle name,Last name,Grade\nAna,Rosa,Diaz,\n', 'Rosa'],
  ['Name,Partner,Grade\nCy Wu,gone,\n', 'gone'],
  ['Name,Seat,Grade\nBo Stone,2,\n', 'Zed Quux/2'],
  ['Name,Email,Grade\nRosa Marin Vidal,rosa.marin@example.org,\n', 'Rosa Marin'],
])('in %j, no cell is an ID that %s would fit', (sheet, name) => {
  expect(filledIn(sheet, 'Grade', person(name, 5))).toEqual([]);
});

test.each(['rosa.marin', '1234567', 'Rosa Marin Vidal (1234567)'])('%s fits a row by its ID', (name) => {
  const sheet = 'Name,Email,Matrikel-Nr,Grade\nRosa Marin Vidal,rosa.marin@example.org,1234567,\n';
  expect(filledIn(sheet, 'Grade', person(name, 5))).toEqual(['Rosa Marin Vidal']);
});

test("a second submission does not fill a namesake's empty row", () => {
  const twice = [from('moodle', 'Ann Example', '11'), person('Ann Example', 1)];
  expect(filledIn(MOODLE, 'Grade', ...twice)).toEqual(['Participant 11']);
});

test('matches names that are anonymized or spelled without accents', () => {
  const withId = ['Participant 13', 'Jürgen Müller', 'Jurgen Muller'].map((name) => from('moodle', name, '13'));
  const byName = ['monday/Jürgen Müller', 'jurgen-muller', 'Mueller_Juergen'].map((name) => person(name, 1));
  for (const learner of [...withId, ...byName]) expect(filledIn(MOODLE, 'Grade', learner)).toEqual(['Participant 13']);
});

test("ignores Excel's sep= line and empty rows, and reports replaced points", () => {
  const filled = fill(Buffer.from('sep=;\nName;Grade\nAnn;3\n;\n'), [person('Ann', 7)], 50);
  expect(filled.bytes.toString()).toBe('sep=;\nName;Grade\nAnn;7\n;\n');
  expect(describeFillResult(filled, 'a.csv', undefined, 50).slice(2)).toEqual([
    expect.stringContaining('states no maximum'),
    'Previous points replaced: Ann (3)',
  ]);
});

test('rejects a workbook, and refuses to overwrite the name column', () => {
  expect(() => fill(Buffer.from('PK\x03\x04a,b\nc,d'), [], 50)).toThrow(/workbook.*CSV/);
  expect(() => fill(Buffer.from(CANVAS), [], 50, 'Student')).toThrow(/identifies learners/);
});

test('a UTF-16 gradebook keeps its byte order', () => {
  const bigEndian = (text: string): Buffer => Buffer.from(text, 'utf16le').swap16();
  const sheet = (points: string): Buffer => bigEndian(`\ufeffID\tName\tGrade\r\n11\tJürgen M\t${points}\r\n`);
  expect(fill(sheet(''), [person('Jürgen M', 7, '11')], 50).bytes).toEqual(sheet('7'));
});

test('reports the line of an unclosed quote', () => {
  expect(() => parseCsv(Buffer.from('Name,Grade\r\n"Bob,\r\nann,\r\n'))).toThrow(/^line 2 .* an unclosed quote/);
});

test('rejects a gradebook with merge conflict markers, and reports the line', () => {
  const conflicted = MOODLE.replace(/^"Participant 13".*\n/m, '<<<<<<< HEAD\n$&=======\n$&>>>>>>> main\n');
  expect(() => fill(Buffer.from(conflicted), [person('Ann', 5)], 50)).toThrow(/conflict markers.*starting at line 5/);
});

test('suggests UTF-8 when a name in a legacy encoding does not match', () => {
  const sheet = Buffer.from(MOODLE.slice(1).replace('Jürgen Müller', '\xc8\xe2\xe0\xed'), 'latin1');
  expect(describeFillResult(fill(sheet, [person('Иван', 5)], 50), 'a.csv', undefined, 50).join()).toContain(
    'CSV UTF-8',
  );
});

test.each([
  { system: undefined, rows: ['Name,Email,Comment,Grade,Maximum', 'Ann Ash,a@example.org,late,$,50'] },
  { system: undefined, rows: ['First name,Last name,Section,Grade,Grade max', 'Ann,Ash,Monday,$,50'] },
  { system: undefined, rows: ['Username,Grade,Out of', '11,$,50'] },
  { system: 'canvas', rows: ['Student,ID,Section,Gossip (78)', '    Points Possible,,,50', 'Ann Ash,11,A,$'] },
  { system: 'moodle', rows: ['Identifier,Status,Grade,Maximum grade', 'Participant 11,Submitted,$,50'] },
  {
    system: 'moodle',
    rows: [
      'Identifier,Full name,Grade,Maximum grade,Grade can be changed',
      'Participant 11,Ann Ash,$,50,Yes',
      'Participant 12,Bob Birch,,50,No',
    ],
  },
] as const)('fills in $rows.0 with its columns in every order', ({ system, rows }) => {
  const results = [person('Ann Ash', 5, '11'), person('Bob Birch', 5, '12')].map((each) => ({ ...each, system }));
  for (const order of permutations([...rows[0].split(',').keys()])) {
    const csv = rows.map((row) => order.map((column) => row.split(',')[column]).join(',')).join('\n');
    expect(fill(Buffer.from(csv.replace('$', '')), results, 10).bytes.toString()).toBe(csv.replace('$', '25'));
  }
});

test("does not scale to another assignment's maximum", () => {
  const csv = 'Name,Essay,Max,Grade\nAnn Ash,71,80,';
  expect(fill(Buffer.from(csv), [person('Ann Ash', 5, '11')], 10).bytes.toString()).toBe(`${csv}5`);
});

test.each(['absent', '=SUM(D2:E2)', '7 (late)', '85%'])('leaves %j in a score cell, and says so', (text) => {
  const csv = `Name,Grade\nAnn,${text}\n`;
  const filled = fill(Buffer.from(csv), [person('Ann', 5)], 10);
  expect([filled.bytes.toString(), filled.skipped]).toEqual([csv, [`Ann (the gradebook says ${text})`]]);
});

test.each([
  ['-', []],
  ['0.00', []],
  ['-1', ['Ann (-1)']],
  ['Needs Grading', ['Ann (Needs Grading)']],
])('replaces %j in a score cell, and reports %j', (text, replaced) => {
  const filled = fill(Buffer.from(`Name,Grade\nAnn,${text}`), [person('Ann', 0)], 10);
  expect([filled.bytes.toString(), filled.replaced]).toEqual(['Name,Grade\nAnn,0', replaced]);
});

test.each([
  ['Distributed Systems\n\nName,Grade,Maximum\nAnn Ash,$,50', undefined],
  ['Distributed Systems,,\nTerm,Fall,2026\nName,Grade,Maximum\nAnn Ash,$,50', undefined],
  ['Gossip, fall term\nName;Grade;Maximum\nAsh, Ann;$;50', undefined],
  ['Gossip\nTeilnehmer\tBewertung\tMaximum\nAnn Ash\t$\t50', undefined],
  ['Who,Role,Grade,Maximum\nAnn Ash,Student,$,50', undefined],
  [',,Essay,,Gossip,\nName,ID,Points,Max,Points,Max\nAnn Ash,11,7,10,$,50', 'Gossip'],
  ['Name,Essay,,Gossip,\n,Points,Max,Points,Max\nAnn Ash,7,10,$,50', 'Gossip'],
  ['Name,Section,Essay,,Gossip,\n,,Points,Max,Points,Max\nAnn Ash,A,7,10,$,50', 'Gossip'],
  ['Name,Section,Gossip,\n,,Max,Points\nAnn Ash,A,50,$', 'Gossip'],
  ['Name,Grade,\n,Points,Max\nAnn Ash,$,50', undefined],
  ['Name,Grade,,Maximum\n,Essay,Gossip,\nAnn Ash,,$,50', 'Gossip'],
  ['Given Name(s),Family name,Grade,Maximum\nAnn,Ash,$,50', undefined],
  ['Student,,Gossip,\nFirst name,Last name,Points,Max\nAnn,Ash,$,50', 'Gossip'],
  ['Name,Essay,Gossip\nMax points,10,50\nAnn Ash,7,$', 'Gossip'],
  ['Family name,Given name,Grade,Maximum\nAsh,Ann,$,50\nAsh,Bob,,50', undefined],
])('fills in the layout %j', (csv, column) => {
  const filled = fill(Buffer.from(csv.replace('$', '')), [person('Ann Ash', 5)], 10, column);
  expect(filled.bytes.toString()).toBe(csv.replace('$', '25'));
});

test.each([
  'Last Name,First Name,Email Address,Essay,Gossip\nDate,,,Sep 1,Oct 1\nPoints,,,10,50\nAsh,Ann,ann@example.org,7,$',
  'Max points,10,50\nName,Essay,Gossip\nAnn Ash,7,$',
  'Name,Gossip\n\nMax points :,50\nAnn Ash,$',
  'ID,Name,Gossip\n,Out of,50\n11,Ann Ash,$',
  'Name,Gossip\nAnn Ash,$\n\nMax points,50',
  'Name,Gossip\nAnn Ash,$\nPoints Possible,50',
  'Name,Gossip\nPoints Possible,50\nAnn Ash,$',
  'Name,Gossip,Gossip max\nAnn Ash,$,50\nMaximum,41,',
])('reads the maximum of %j, with any kind of space', (layout) => {
  for (const space of [' ', '  ', '\u00a0', '\u202f', '\u3000']) {
    const csv = layout.replaceAll(' ', space);
    const filled = fill(Buffer.from(csv.replace('$', '')), [person('Ann Ash', 5)], 10, 'Gossip');
    expect([filled.bytes.toString(), filled.absent]).toEqual([csv.replace('$', '25'), []]);
  }
});

test.each([
  'Name,Grade\nAnn Ash,\nMax,7',
  'Last name,First name,Grade\nPoints,Bob,7\nAsh,Ann,',
  'Name,Grade\nAnn Ash,\nBob,7\nAverage,7\nMaximum,7',
])("does not take a learner's score in %j for the maximum", (csv) => {
  expect(fill(Buffer.from(csv), [person('Ann Ash', 5)], 10)).toMatchObject({ count: 1, hasMaximum: false });
});

test('rejects two rows that state different maximums', () => {
  const csv = Buffer.from('Name,Grade\nAnn,\nOut of,20\nMax points,50');
  expect(() => fill(csv, [person('Ann', 5)], 10)).toThrow('"20 or 50"; set it with --out-of');
});

test('asks which column is meant if one Grade title spans several assignments', () => {
  const csv = Buffer.from('Name,Grade,\n,Essay,Gossip\nAnn,15,');
  expect(() => fill(csv, [person('Ann', 5)], 10)).toThrow(/which column.*"Grade Essay", "Grade Gossip"/);
});

test("keeps a remark that begins like Blackboard's status", () => {
  const csv = Buffer.from('Name,Grade\nAnn,in progress - extension until Friday');
  expect(fill(csv, [person('Ann', 5)], 10).bytes).toEqual(csv);
});

test('completes a short row, and scales it like the others', () => {
  const csv = 'Name,Essay,Grade,Maximum\r\nAnn\r\nBob,3,,50\r\nCid,4';
  const filled = fill(Buffer.from(csv), [person('Ann', 5), person('Cid', 10)], 10);
  expect(filled.bytes.toString()).toBe('Name,Essay,Grade,Maximum\r\nAnn,,25\r\nBob,3,,50\r\nCid,4,50');
});

const WORKSHEET = `Identifier,Full name,Group,Grade,Maximum grade,Grade can be changed,Feedback comments
Participant 11,Ann Ash,Red,,50,Yes,Well done.
Participant 12,Bob Birch,Red,,50,Yes,
Participant 13,Cid Cedar,Blue,,50,No,
`;

test("adds feedback to Moodle's comment, once, and leaves a locked grade alone", () => {
  const results = [person('Ann Ash', 5), person('Cid Cedar', 5)];
  const fillWith = (csv: Buffer, text: string) => fill(csv, results, 10, undefined, undefined, () => text);
  const filled = fillWith(fillWith(Buffer.from(WORKSHEET), 'old').bytes, 'a < b');
  const comment = 'Well done.<pre>[Rumor Has It feedback]<br>a &#60; b<br>[End of feedback]</pre>';
  expect(filled.bytes.toString()).toBe(WORKSHEET.replace(',,50,Yes,Well done.', `,25,50,Yes,${comment}`));
  expect(filled).toMatchObject({ feedbackColumn: 'Feedback comments', skipped: [expect.stringContaining('locked')] });
  expect(fill(Buffer.from(WORKSHEET), results, 10).feedbackColumn).toBeUndefined();
});

test("a learner's submission gets its participant number from Moodle, and a group's gets none", () => {
  const idsIn = (csv: string, name: string) => {
    const { isMoodle, rows } = fill(Buffer.from(csv), [person(name, 5)], 10);
    return [isMoodle, ...[...rows.values()].map(({ moodleId }) => moodleId)];
  };
  expect(idsIn(WORKSHEET, 'Bob Birch')).toEqual([true, '12']);
  expect(idsIn(WORKSHEET, 'Red')).toEqual([true, undefined]);
  expect(idsIn('Name,Grade,Maximum\nBob Birch,,50', 'Bob Birch')).toEqual([false, undefined]);
});

test("a submission with an ID wins over one with only the name, and a member's own over the group's", () => {
  const results = [person('Red', 10), person('Ann Ash', 2), from('moodle', 'Ann Ash', '11')];
  const { rows } = parseCsv(fill(Buffer.from(WORKSHEET), results, 10).bytes);
  expect(rows.map((row) => row[3]!.text)).toEqual(['Grade', '35', '50', '']);
});

test.each(['Yes/No', 'Workflow,Yes/No'])('finds a locked grade by its place in the columns %s', (titles) => {
  const state = titles.includes(',') ? 'Released,' : '';
  const csv = `ID,Name,Bewertung,Bestwertung,${titles}\nTeilnehmer 11,Ann,,50,${state}Nein`;
  expect(fill(Buffer.from(csv), [person('Ann', 5)], 10).count).toBe(0);
});

test.each([
  ['Identifier,Name,Grade,Scale\nParticipant 11,Ann,,good', 'Grade', 'uses a scale'],
  ['ID,Name,Grade,?\nParticipant 11,Ann,,"bad\ngood"\nParticipant 12,Bob,,"bad\ngood"', 'Grade', 'uses a scale'],
  ['Grade,Email\n,ann@example.org', 'Email', 'identifies learners'],
  ['Who,Grade\nAnn,', 'Who', 'identifies learners'],
])('refuses %j with --column %s, because it %s', (csv, column, reason) => {
  expect(() => fill(Buffer.from(csv), [person('Ann', 5)], 10, column)).toThrow(reason);
});

test.each([
  ['Student,ID,Section,Gossip (78)\nAnn Ash,11,A,$', '2.5'],
  ['Student,ID,Section,Gossip (78),Max\nAnn Ash,11,A,$,50', '2.5'],
  ['Name,Grade\nMax points,"50,0"\nAnn Ash,$', '"12,5"'],
  ['First name,Grade\nAnn Ash,$', '2.5'],
  ['Name,Max,Grade\nAnn Ash,50,$', '12.5'],
  ['Name,ID,Max,Grade\nAnn Ash,11,50,$', '12.5'],
  ['Name,Grade,Max of the course\nAnn Ash,$,50', '12.5'],
])('enters 2.5 of 10 points in %j as %s', (csv, score) => {
  const filled = fill(Buffer.from(csv.replace('$', '')), [person('Ann Ash', 2.5)], 10);
  expect(filled.bytes.toString()).toBe(csv.replace('$', score));
});

test("a Canvas ID under a group's name fills that member's row, and an anonymous one fills none", () => {
  const filled = fill(
    Buffer.from(CANVAS),
    [from('canvas', 'teamred', '11'), from('canvas', 'x', 'anon_7')],
    50,
    'Gossip',
  );
  expect(filled).toMatchObject({
    count: 1,
    byIdOnly: ['teamred (Example, Ann)'],
    unmatched: [expect.stringContaining('SpeedGrader')],
  });
});

test('the summary calls a learner absent only if every submission found its row', () => {
  const summaryFor = (...names: string[]) => {
    const results = names.map((name) => person(name, 5));
    return describeFillResult(
      fill(Buffer.from('Name,Grade,Max\nAnn,,10\nBob,,10'), results, 10),
      'a.csv',
      undefined,
      10,
    );
  };
  expect(summaryFor('Ann').slice(1)).toEqual([
    'a.csv: entered points for 1 learner in "Grade".',
    'In the gradebook, but no submission: Bob',
  ]);
  expect(summaryFor('Zoe').slice(1)).toEqual([
    'a.csv is unchanged: no points could be entered.',
    'Submitted but not matched to a row: Zoe',
    "Rename each of these to its row's ID or whole name and grade it again, or enter its score yourself.",
    'Not matched; compare with the submissions above: Ann; Bob',
  ]);
});

function permutations(items: readonly number[]): number[][] {
  if (items.length === 0) return [[]];
  return items.flatMap((item, i) => permutations(items.toSpliced(i, 1)).map((rest) => [item, ...rest]));
}

test('leaves the cell of a lower bound empty, and lists it', () => {
  const run = { points: 4, atLeast: true, tests: [] };
  const steps = [{ state: 'graded', own: run, reference: run }] as unknown as SubmissionResult['steps'];
  const roster = 'Name,Grade\nAnn Example,\nBen Sample,\n';
  const filled = fill(Buffer.from(roster), [{ ...person('Ann Example', 4), steps }, person('Ben Sample', 7)], 10);
  expect(filled.bytes.toString()).toBe('Name,Grade\nAnn Example,\nBen Sample,7\n');
  expect(filled.skipped).toEqual(['Ann Example (at least 4 of 10 points; check the code for the final score)']);
});

test.each([
  [10, ''],
  [3, '3'],
])('a possible duplicate that has no row and %i points leaves "%s" in the cell', (points, cell) => {
  const results = [{ ...person('ann', 3), possibleDuplicates: ['ann_final'] }, person('ann_final', points)];
  expect(fill(Buffer.from('Name,Grade\nAnn,\n'), results, 10).bytes.toString()).toBe(`Name,Grade\nAnn,${cell}\n`);
});

test.each([
  ['Name\r\nAnn\r\nBen\r\n', undefined, 'Name,Grade\r\nAnn,7\r\nBen,\r\n'],
  ['Name;Email\nAnn;a@example.org\nBen\n', undefined, 'Name;Email;Grade\nAnn;a@example.org;7\nBen;;\n'],
  ['Name,Notes\nAnn,\n', undefined, 'Name,Notes,Grade\nAnn,,7\n'],
  ['Name,Essay\nAnn,3\nBen,', 'Gossip', 'Name,Essay,Gossip\nAnn,3,7\nBen,,'],
])('the roster %j gets a column for the points, once', (roster, column, expected) => {
  const once = fill(Buffer.from(roster), [person('Ann', 7)], 10, column).bytes;
  expect(once.toString()).toBe(expected);
  expect(fill(once, [person('Ann', 7)], 10, column).bytes.toString()).toBe(expected);
});

test('in a Canvas quiz, digits at the end of a name are told from the ID', () => {
  const gradebook = CANVAS.replace('"Example, Ann"', 'Student 2');
  const results = [{ ...person('student_', 10, '211'), system: 'canvas' as const }];
  expect(fill(Buffer.from(gradebook), results, 10, 'Gossip').bytes.toString()).toContain(
    'Student 2,11,aexam,One,7,50,',
  );
});

test('a row that one zip matches by name, and another by email, gets neither score', () => {
  const roster = 'Name,Email,Grade\nAnn Miller,ann@example.org,\n';
  const { count, unmatched } = fill(Buffer.from(roster), [person('Ann Miller', 0), person('ann', 10)], 10);
  expect([count, unmatched[1]]).toEqual([0, 'ann (another submission matches Ann Miller too)']);
});

test('a gradebook in Windows-1252 matches Š, Ž and œ, and keeps its bytes', () => {
  const sheet = (cell: string) =>
    Buffer.from(`Name,Grade\r\n\x8Aime \x8Eagar,${cell}\r\n"Anne Leb\x9Cuf",\r\n`, 'latin1');
  const { rows, replaceCells } = parseCsv(sheet(''));
  expect(rows.map(([name]) => name!.text)).toEqual(['Name', 'Šime Žagar', 'Anne Lebœuf']);
  expect(replaceCells(new Map([[rows[1]![1]!, '10 œ →']]))).toEqual(sheet('10 \x9C ?'));
});
