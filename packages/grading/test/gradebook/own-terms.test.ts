/** A gradebook's own maximum, names and IDs are read, whichever site wrote it. */
import { expect, test } from 'vitest';
import { fill } from '../../gradebook/fill-gradebook.ts';
import type { SubmissionResult } from '../../scoring/result-format.ts';

const ROSTER = 'ID,Last Name,First Name,grade\nalee,Lee,Ann,\nbstone2,Stone,Bo,\n';

function fillIn(csv: string, ...names: string[]) {
  const results = names.map((name) => ({ name, path: name, steps: [], total: 10 }) as unknown as SubmissionResult);
  const { bytes, unmatched } = fill(Buffer.from(csv), results, 10);
  return { rows: bytes.toString().trim().split('\n').slice(1), unmatched };
}

test("GitHub Classroom's points are scaled to points_available", () => {
  const csv = 'assignment_name,github_username,points_awarded,points_available\ngossip,annl,0,100\ngossip,bo-s,0,100\n';
  expect(fillIn(csv, 'gossip-annl').rows).toEqual(['gossip,annl,100,100', 'gossip,bo-s,0,100']);
});

test.each([
  'Lee, Ann(alee)',
  'Gossip/Lee, Ann(alee)/Submission attachment(s)/steps',
  'alee - Ann Lee',
  'ann_lee (1)',
  'leeann',
  'monday/alee.zip',
])('the upload %s is a name, an ID or both', (name) => {
  expect(fillIn(ROSTER, name).rows).toEqual(['alee,Lee,Ann,10', 'bstone2,Stone,Bo,']);
});

test.each([
  ['Ann Lee and Bo Stone', 'Ann Lee and Bo Stone (closest rows: Ann Lee or Bo Stone)'],
  ['Ann Lee(bstone2)', 'Ann Lee(bstone2) (closest row: Ann Lee)'],
  ['hw2_Ann_Lee_final', 'hw2_Ann_Lee_final (closest row: Ann Lee)'],
  ['Ann Lee Wong', 'Ann Lee Wong (closest row: Ann Lee)'],
  ['Ann Lee (Wong)', 'Ann Lee (Wong) (closest row: Ann Lee)'],
  ['ann', 'ann (closest row: Ann Lee)'],
  ['Bo Stone/alee', 'Bo Stone/alee (2 rows match: Ann Lee or Bo Stone)'],
  ['kaleen', 'kaleen'],
  ['Ann Stone', 'Ann Stone (closest rows: Ann Lee or Bo Stone)'],
])('the upload %s is listed instead of guessed', (name, listed) => {
  expect(fillIn(ROSTER, name)).toEqual({ rows: ['alee,Lee,Ann,', 'bstone2,Stone,Bo,'], unmatched: [listed] });
});

const SIMILAR = [
  'ID,Username,Last Name,First Name,grade',
  ...['101,jdoe,Doe,Jo,', '102,will,Adams,William,', '103,cwu,Wu,Cy,', '104,bst,Stone,Bo,'],
  ...['105,alee,Lee,Ann,', '106,alee2,Lee,Ann,', '107,kim,Kimball,Di,', '108,kpark,Park,Kim,', ''],
].join('\n');

test.each([
  ['Will Turner', undefined],
  ['cs-101-zed', undefined],
  ['Bo Stone (cwu)', undefined],
  ['Bo Stone (bst)', '104'],
  ['will', '102'],
  ['will hw2 final', undefined],
  ['kim', undefined],
  ['class/104', '104'],
  ['Lee, Ann(alee2)', '106'],
  ['Park, Kim(kpark)', '108'],
])('among similar names, %s is entered for ID %s', (name, id) => {
  const { rows, unmatched } = fillIn(SIMILAR, name);
  expect(rows.filter((row) => row.endsWith(',10')).map((row) => row.slice(0, 3))).toEqual(id ? [id] : []);
  expect(unmatched).toHaveLength(id ? 0 : 1);
});

/** The names in the rows that get points. */
function enteredFor(roster: string[], ...uploads: string[]) {
  const { rows } = fillIn(['Name,Grade', ...roster.map((name) => `"${name}",`)].join('\n'), ...uploads);
  return roster.filter((_, index) => rows[index]!.endsWith(',10'));
}

test.each([
  [['Marin, Rosa'], ['Rosa Marin Vidal'], []],
  [['Marin, Rosa'], ['Rosa Marin Vidal', 'Rosa Marin'], ['Marin, Rosa']],
  [['Marin Vidal, Rosa'], ['Rosa Marin'], []],
  [['Marin Vidal, Rosa'], ['Rosa Vidal Marin'], []],
  [['Marin, Rosa', 'Marin Vidal, Rosa'], ['Rosa Marin Vidal'], ['Marin Vidal, Rosa']],
  [['Thúy Lê'], ['Thủy Lê'], []],
  [['Thúy Lê'], ['Thuy Lê'], []],
  [['Thúy Lê'], ['Thủy Lê', 'Thúy Lê'.normalize('NFD')], ['Thúy Lê']],
  [['Thúy Đỗ'], ['thuy_do'], ['Thúy Đỗ']],
  [['Thuy Le'], ['Thúy Lê'], ['Thuy Le']],
  [['Thuy Le', 'Thúy Lê'], ['Thúy Lê'], ['Thúy Lê']],
  [['Thủy Lê', 'Thúy Lê'], ['Thuy Le'], []],
  [['Li Na Wang'], ['Lina Wang'], []],
  [['Li Na', 'Lina Wang'], ['lina'], []],
  [["Anne-Marie O'Neill"], ['Anne Marie O’Neill'], ["Anne-Marie O'Neill"]],
  [["Anne-Marie O'Neill"], ['anne-marie-o-neill'], ["Anne-Marie O'Neill"]],
])('in the roster %j, the uploads %j fill %j', (roster, uploads, expected) => {
  expect(enteredFor(roster, ...uploads)).toEqual(expected);
});
