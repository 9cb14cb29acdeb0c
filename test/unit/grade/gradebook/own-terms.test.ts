/** A gradebook's own maximum, names and IDs are read, whichever site wrote it. */
import { expect, test } from 'vitest';
import { fill } from '../../../../src/grade/gradebook/fill-gradebook.ts';
import type { SubmissionResult } from '../../../../src/grade/result-format.ts';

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
  'hw2_Ann_Lee_final',
  'week 3 alee',
])('the upload %s is matched by whole words', (name) => {
  expect(fillIn(ROSTER, name).rows).toEqual(['alee,Lee,Ann,10', 'bstone2,Stone,Bo,']);
});

test.each([
  ['Ann Lee and Bo Stone', 'Ann Lee and Bo Stone (2 rows match)'],
  ['Ann Lee(bstone2)', 'Ann Lee(bstone2) (2 rows match)'],
  ['kaleen', 'kaleen'],
  ['Ann Stone', 'Ann Stone'],
])('the upload %s is listed instead of guessed', (name, listed) => {
  expect(fillIn(ROSTER, name)).toEqual({ rows: ['alee,Lee,Ann,', 'bstone2,Stone,Bo,'], unmatched: [listed] });
});
