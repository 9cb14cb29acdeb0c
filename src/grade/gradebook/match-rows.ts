import type { SubmissionResult } from '../result-format.ts';
import type { Cell } from './csv-editor.ts';
import type { Columns } from './detect-columns.ts';
import {
  groupKey,
  groupsIn,
  idsIn,
  hasUnrelatedName,
  keysOfSubmission,
  keysOfRow,
  nameIn,
  normalize,
} from './match-keys.ts';
import { phraseMatcher } from './match-phrases.ts';

type Row = readonly Cell[];

interface MatchResult {
  readonly rows: ReadonlyMap<Row, SubmissionResult>;
  readonly unmatched: readonly string[];
  /** Rows that some submission may belong to, whether or not it was entered. */
  readonly candidates: ReadonlySet<Row>;
  /** Canvas submissions whose name is not that of the learner with their ID, which is how it exports a group. */
  readonly byIdOnly: readonly string[];
}

/** The rows that match a submission. Rank 0 is a match by ID, and higher ranks are less reliable. */
interface Claim {
  readonly matches: readonly Row[];
  readonly rank: number;
  readonly conflict?: string;
  /** Every matching row gets the points. */
  readonly isGroup?: true;
  readonly isByIdOnly?: true;
}

const BY_NAME = ['name', 'letters', 'ascii'] as const;
const PHRASE_RANK = BY_NAME.length + 1;
/** A member's own submission takes precedence over the group's. */
const GROUP_RANK = PHRASE_RANK + 1;

/** Assigns a row to a submission only if the match is unambiguous, and no other submission matches it equally well. */
export function matchRows(rows: readonly Row[], columns: Columns, results: readonly SubmissionResult[]): MatchResult {
  const systems = [...new Set(results.map(({ system }) => system))];
  const byId = new Map(systems.map((system) => [system, buildLookup(rows, (row) => idsIn(row, columns, system))]));
  const byName = BY_NAME.map((kind) => ({ kind, find: buildLookup(rows, (row) => keysOfRow(row, columns)[kind]) }));
  const uploads = results.map(({ name }) => name);
  const byPhrase = phraseMatcher(rows, columns, uploads);
  const byGroup = buildLookup(rows, (row) => groupsIn(row, columns));
  const candidates = new Set<Row>();
  const claims = results.map((result): Claim & { result: SubmissionResult } => {
    // A group's ID is not a participant number, even if the two happen to be equal.
    const members = byGroup([groupKey(result.name.replace(` (${result.id})`, ''))]);
    for (const row of members) candidates.add(row);
    if (members.length > 0) return { result, matches: members, rank: GROUP_RANK, isGroup: true };

    const withId = byId.get(result.system)!(result.id === undefined ? [] : [normalize(result.id)]);
    const byEachName = byName.map(({ kind, find }, i) => ({
      matches: find(keysOfSubmission(result)[kind]),
      rank: i + 1,
    }));
    // Where an LMS has said whose upload it is, part of a name must not contradict it.
    const { matches: byPart, doubtful } = byPhrase(result.id === undefined ? result.name : '');
    const exact = byEachName.find(({ matches }) => matches.length > 0);
    // An exact name is compared without its suffix, which may be an ID, as in `Ann Lee (alee)`.
    const bySuffix = byPhrase(result.id === undefined ? (/ \([^()]*\)$/.exec(result.name)?.[0] ?? '') : '').matches;
    const named = exact === undefined || bySuffix.length > 0 ? { matches: byPart, rank: PHRASE_RANK } : exact;
    if (exact === undefined && doubtful !== undefined) {
      candidates.add(doubtful);
      return { result, matches: [], rank: 0, conflict: `only part of it matches ${nameIn(doubtful, columns)}` };
    }
    const claim = claimOf(result, withId, named, columns);
    for (const row of claim.matches.length > 0 ? claim.matches : [...withId, ...named.matches]) candidates.add(row);
    return { result, ...claim };
  });

  const claimsOn = buildLookup(claims, claimedRows);
  const found = new Map<Row, SubmissionResult>();
  const unmatched: string[] = [];
  const byIdOnly: string[] = [];
  for (const claim of claims) {
    const { result, matches, rank, conflict } = claim;
    // Without an ID, a weaker match such as `ann` for `ann@example.org` may still be that learner's better work.
    const isRival = (other: typeof claim): boolean =>
      other.rank <= rank || (rank > 0 && other.isGroup === undefined && other.result.total !== result.total);
    const won = claimedRows(claim).filter((row) => claimsOn([row]).filter(isRival).length === 1);
    for (const row of won) found.set(row, result);
    const contested =
      matches.length === 1 ? `another submission matches ${nameIn(matches[0]!, columns)} too` : undefined;
    const reason = matches.length > 1 ? `${matches.length} rows match` : (conflict ?? contested);
    if (won.length === 0) unmatched.push(reason === undefined ? result.name : `${result.name} (${reason})`);
    else if (claim.isByIdOnly) byIdOnly.push(`${result.name} (${nameIn(won[0]!, columns)})`);
  }
  return { rows: found, unmatched, candidates, byIdOnly };
}

function claimedRows({ matches, isGroup }: Claim): readonly Row[] {
  return isGroup || matches.length === 1 ? matches : [];
}

/** If the ID and the name point to different learners, neither is trusted. */
function claimOf(result: SubmissionResult, withId: readonly Row[], named: Claim, columns: Columns): Claim {
  const rejected = (conflict: string): Claim => ({ matches: [], rank: 0, conflict });
  const both = withId.filter((row) => named.matches.includes(row));
  if (both.length > 0) return { matches: both, rank: 0 };
  const [row] = withId;
  if (row !== undefined) {
    const isDifferentPerson = named.matches.length > 0 || hasUnrelatedName(result, row, columns);
    const isCanvas = result.system === 'canvas' && columns.internal?.system === 'canvas';
    if (isDifferentPerson && isCanvas && named.matches.length === 0)
      return { matches: withId, rank: 0, isByIdOnly: true };
    return isDifferentPerson
      ? rejected(`in the gradebook, ${result.id} is ${nameIn(row, columns)}`)
      : { matches: withId, rank: 0 };
  }
  if (result.system === 'canvas' && result.id?.startsWith('anon_')) {
    return rejected("anonymous: Canvas's gradebook has no anonymous IDs, so enter it in SpeedGrader");
  }
  const needsId = result.id !== undefined && result.system !== undefined && result.system === columns.internal?.system;
  return needsId && named.matches.length > 0 ? rejected('the gradebook lists this name with a different ID') : named;
}

/** Returns a function that finds the items with any of the given keys. */
function buildLookup<T, Key>(all: readonly T[], keysOf: (each: T) => readonly Key[]): (keys: readonly Key[]) => T[] {
  const index = new Map<Key, Set<T>>();
  for (const each of all) for (const key of keysOf(each)) index.set(key, (index.get(key) ?? new Set<T>()).add(each));
  return (keys) => [...new Set(keys.flatMap((key) => [...(index.get(key) ?? [])]))];
}
