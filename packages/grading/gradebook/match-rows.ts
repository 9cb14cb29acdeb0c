import type { SubmissionResult } from '../scoring/result-format.ts';
import { claimRow, nameOf, type Claim } from './claim-row.ts';
import type { Columns } from './detect-columns.ts';
import { buildLookup, groupKey, groupsIn, idsIn, nameIn } from './match-keys.ts';
import { normalize } from './name-forms.ts';
import { Roster, type Row } from './roster.ts';

interface MatchResult {
  readonly rows: ReadonlyMap<Row, SubmissionResult>;
  readonly unmatched: readonly string[];
  /** Rows that some submission may belong to, whether or not it was entered. */
  readonly candidates: ReadonlySet<Row>;
  /** Canvas submissions whose name is not that of the learner with their ID, which is how it exports a group. */
  readonly byIdOnly: readonly string[];
}

interface Upload {
  readonly result: SubmissionResult;
  readonly claim: Claim | { readonly kind: 'group'; readonly members: readonly Row[] };
}

/** An LMS's word counts more than a file's name, and a member's own submission more than the group's. */
const PRECEDENCE = ['lms-id', 'name', 'group'];

/** Assigns a row to a submission only if it is certainly theirs, and no other submission has an equal claim. */
export function matchRows(rows: readonly Row[], columns: Columns, results: readonly SubmissionResult[]): MatchResult {
  const uploads = claimRows(rows, columns, results);
  const claimsOn = buildLookup(uploads, claimedRows);
  const rankOf = ({ claim }: Upload): number => PRECEDENCE.indexOf(claim.kind);
  const found = new Map<Row, SubmissionResult>();
  const candidates = new Set<Row>();
  const unmatched: string[] = [];
  const byIdOnly: string[] = [];
  for (const upload of uploads) {
    const { result, claim } = upload;
    const claimed = claimedRows(upload);
    for (const row of claim.kind === 'uncertain' ? claim.likely : claimed) candidates.add(row);
    const won = claimed.filter((row) =>
      claimsOn([row]).every((each) => each === upload || rankOf(each) > rankOf(upload)),
    );
    for (const row of won) found.set(row, result);
    if (won.length === 0) {
      const names = claimed.map((row) => nameIn(row, columns)).join(' and ');
      const reason = claim.kind === 'uncertain' ? claim.reason : `another submission matches ${names} too`;
      unmatched.push(reason === undefined ? result.name : `${result.name} (${reason})`);
    } else if ('isByIdOnly' in claim) byIdOnly.push(`${result.name} (${nameIn(won[0]!, columns)})`);
  }
  return { rows: found, unmatched, candidates, byIdOnly };
}

function claimRows(rows: readonly Row[], columns: Columns, results: readonly SubmissionResult[]): Upload[] {
  const gradebook = { roster: new Roster(rows, columns), columns };
  const byGroup = buildLookup(rows, (row) => groupsIn(row, columns));
  const systems = [...new Set(results.map(({ system }) => system))];
  const byId = new Map(systems.map((system) => [system, buildLookup(rows, (row) => idsIn(row, columns, system))]));
  const withIdOf = ({ system, id }: SubmissionResult): Row[] =>
    byId.get(system)!(id === undefined ? [] : [normalize(id)]);
  return results.map((result) => {
    // A group's ID is not a participant number, even if the two happen to be equal.
    const members = byGroup([groupKey(nameOf(result))]);
    if (members.length > 0) return { result, claim: { kind: 'group', members } };
    return { result, claim: claimRow(result, withIdOf(result), gradebook) };
  });
}

function claimedRows({ claim }: Upload): readonly Row[] {
  if (claim.kind === 'uncertain') return [];
  return claim.kind === 'group' ? claim.members : [claim.row];
}
