import { expect, test } from 'vitest';
import type { SubmissionResult } from '../../../../src/grade/result.ts';
import { tableIn } from '../../../../src/grade/gradebook/cells.ts';
import { fill, tellFilled } from '../../../../src/grade/gradebook/fill.ts';

const person = (name: string, total: number | null, id?: string): SubmissionResult => ({
  name,
  id,
  total,
  path: name,
  steps: [],
  points: { own: 0, reference: 0 },
  seconds: 0,
});

/** As Moodle writes its grading worksheet. */
const MOODLE = `\ufeffIdentifier,"Full name","Email address",Status,Grade,"Maximum Grade","Feedback comments"
"Participant 11","Ann Example",ann@example.org,Submitted,,100.00,"say ""hi"",\nor not"
"Participant 12","Ann Example",ann2@example.org,Submitted,12.00,100.00,
"Participant 13","Jürgen Müller",j@example.org,Submitted,,100.00,
"Participant 14","Zoe Absent",z@example.org,-,,100.00,
`;

/** As Canvas writes its gradebook. */
const CANVAS = `Student,ID,SIS Login ID,Section,Essay (77),Gossip (78),Current Score\r
,,,,,Manual Posting,\r
"    Points Possible",,,,10,50,(read only)\r
"Example, Ann",11,aexam,One,7,,70\r
"Müller, Jürgen",13,jm,"One, and Two",,EX,\r
"O'Neill, Cid",14,cid,One,,3,\r
`;

test("the points go into Moodle's sheet, out of what it counts, and no other byte changes", () => {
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
    left: [],
  });
});

test("and into one column of Canvas's, where a name is letters only, and who is excused stays so", () => {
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
    left: ['müllerjürgen (the gradebook says EX)', 'oneillcid (could not be read)'],
  });
});

test('which column is meant is asked where there are several, and a file that is no sheet is refused', () => {
  expect(() => fill(Buffer.from(CANVAS), [], 50)).toThrow(/Pass --column .*"Essay \(77\)", "Gossip \(78\)"$/);
  expect(() => fill(Buffer.from(CANVAS), [], 50, 'quiz')).toThrow(
    /^--column quiz: no match among the columns "Student"/,
  );
  expect(() => fill(Buffer.from('hello'), [], 50)).toThrow(/not a usable gradebook/);
});

test('two of one name get nothing by it', () => {
  const filled = fill(Buffer.from(MOODLE), [person('Ann Example', 50)], 50);
  expect([filled.count, filled.unmatched]).toEqual([0, ['Ann Example (2 rows match)']]);
});

test.each([
  [
    'semicolons, commas in numbers, and an encoding of the West',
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
] as const)('a sheet with %s stays one', (_, bytes, encoding, written) => {
  const filled = fill(bytes, [person('Jürgen', 7.5, '11')], 50);
  const { rows } = tableIn(bytes);
  const { from, to } = rows[1]![2]!;
  const before = bytes.toString(encoding);
  expect(filled.bytes.toString(encoding)).toBe(before.slice(0, from) + written.replaceAll('"', '') + before.slice(to));
});

test('a name with a comma is not listed as two people', () => {
  const filled = fill(Buffer.from(CANVAS), [person('exampleann', 1)], 50, 'gossip');
  expect(tellFilled(filled, 'grades.csv', undefined, 50).at(-1)).toContain("Müller, Jürgen; O'Neill, Cid");
});

test.each([
  ['Blackboard', 'Gossip [Total Pts: 100 Score] |123'],
  ['Brightspace', 'Gossip Points Grade <Numeric MaxPoints:100 Weight:10>'],
])('a sheet of %s counts out of what its title says, whatever stands in the next column', (_, title) => {
  const sheet = (points: string): string => `Last Name,First Name,${title},Essay\nExample,Ann,${points},7\n`;
  expect(fill(Buffer.from(sheet('')), [person('Ann Example', 10)], 20, 'Gossip').bytes.toString()).toBe(sheet('50'));
});

test('the points of the next assignment are not what a sheet counts out of', () => {
  const sheet = (points: string): string => `Name,Gossip,Essay\nAnn Example,${points},7\n`;
  expect(fill(Buffer.from(sheet('')), [person('Ann Example', 10)], 20, 'Gossip').bytes.toString()).toBe(sheet('10'));
});

test("Moodle's worksheet is known by its form in any language", () => {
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

test('an id matches only ids of its kind', () => {
  const ann = from('brightspace', 'Ann Lee', '11');
  const named = 'OrgDefinedId,Last Name,First Name,Gossip\n#11,Lee,Bob,\n#12,Lee,Ann,\n';
  expect(filledIn(named, 'Gossip', ann)).toEqual(['#12']);
  expect(filledIn('OrgDefinedId,Gossip\n#11,\n', 'Gossip', ann)).toEqual([]);
  expect(filledIn(CANVAS, 'Gossip', from('gradescope', 'Ann Lee', '11'))).toEqual([]);
});

test.each([
  ['the id of another', 'Cid Other', '14', 'Zoe Absent'],
  ['the name of another', 'Zoe Absent', '99', 'a different ID'],
])('somebody with %s fills no row, and is listed with the reason', (_, name, id, why) => {
  const filled = fill(Buffer.from(MOODLE), [from('moodle', name, id)], 50);
  expect([filled.count, filled.unmatched]).toEqual([0, [expect.stringContaining(why)]]);
});

test('a second hand-in does not go to a namesake whose row is still free', () => {
  const twice = [from('moodle', 'Ann Example', '11'), person('Ann Example', 1)];
  expect(filledIn(MOODLE, 'Grade', ...twice)).toEqual(['Participant 11']);
});

test('a name may be hidden, changed, or spelled without its accents', () => {
  const withId = ['Participant 13', 'Jürgen Married', 'mllerjrgen'].map((name) => from('moodle', name, '13'));
  const byName = ['monday/Jürgen Müller', 'jurgen-muller', 'Mueller_Juergen'].map((name) => person(name, 1));
  for (const who of [...withId, ...byName]) expect(filledIn(MOODLE, 'Grade', who)).toEqual(['Participant 13']);
});

test("Excel's sep= line and empty rows are nobody, and points that are replaced are told", () => {
  const filled = fill(Buffer.from('sep=;\nName;Grade\nAnn;3\n;\n'), [person('Ann', 7)], 50);
  expect(filled.bytes.toString()).toBe('sep=;\nName;Grade\nAnn;7\n;\n');
  expect(tellFilled(filled, 'a.csv', undefined, 50).slice(2)).toEqual([
    expect.stringContaining('states no maximum'),
    'Previous points replaced: Ann (3)',
  ]);
});

test('a workbook is refused, and so are points in place of the names', () => {
  expect(() => fill(Buffer.from('PK\x03\x04a,b\nc,d'), [], 50)).toThrow(/workbook.*CSV/);
  expect(() => fill(Buffer.from(CANVAS), [], 50, 'Student')).toThrow(/identifies learners/);
});

test('a sheet in UTF-16 keeps its byte order', () => {
  const bigEndian = (text: string): Buffer => Buffer.from(text, 'utf16le').swap16();
  const sheet = (points: string): Buffer => bigEndian(`\ufeffID\tName\tGrade\r\n11\tJürgen M\t${points}\r\n`);
  expect(fill(sheet(''), [person('Jürgen', 7, '11')], 50).bytes).toEqual(sheet('7'));
});

test('a quote that is never closed is named with its line', () => {
  expect(() => tableIn(Buffer.from('Name,Grade\r\n"Bob,\r\nann,\r\n'))).toThrow(/^line 2 .* an unclosed quote/);
});

test('a sheet with a conflict of git is refused, with the line', () => {
  const torn = MOODLE.replace(/^"Participant 13".*\n/m, '<<<<<<< HEAD\n$&=======\n$&>>>>>>> main\n');
  expect(() => fill(Buffer.from(torn), [person('Ann', 5)], 50)).toThrow(/conflict markers.*starting at line 5/);
});

test('where a sheet in a code page hides a name, it says how to save it', () => {
  const sheet = Buffer.from(MOODLE.slice(1).replace('Jürgen Müller', '\xc8\xe2\xe0\xed'), 'latin1');
  expect(tellFilled(fill(sheet, [person('Иван', 5)], 50), 'a.csv', undefined, 50).join()).toContain('CSV UTF-8');
});
