import type { SubmissionResult } from '../result.ts';
import type { Cell } from './cells.ts';
import type { Columns } from './columns.ts';
import { groupKey, groupsIn, idsIn, isStranger, keysOfPerson, keysOfRow, nameIn, plain } from './keys.ts';

type Row = readonly Cell[];

interface Matched {
  readonly rows: ReadonlyMap<Row, SubmissionResult>;
  readonly unmatched: readonly string[];
  /** Rows that some submission may belong to, whether or not it was entered. */
  readonly candidates: ReadonlySet<Row>;
  /** Canvas submissions whose name is not that of the learner with their ID, which is how it exports a group. */
  readonly byIdOnly: readonly string[];
}

/** The rows that fit somebody, and by what: 0 is their id, and the less sure, the higher. */
interface Claim {
  readonly fits: readonly Row[];
  readonly rank: number;
  readonly doubt?: string;
  /** Every row that fits gets the points. */
  readonly isGroup?: true;
  readonly isByIdOnly?: true;
}

const BY_NAME = ['name', 'letters', 'ascii'] as const;
/** A member's own submission takes precedence over the group's. */
const GROUP_RANK = BY_NAME.length + 1;

/** Whose row is whose. A row is given away only if it alone fits somebody, and nobody else fits it as well. */
export function matched(rows: readonly Row[], columns: Columns, results: readonly SubmissionResult[]): Matched {
  const systems = [...new Set(results.map(({ system }) => system))];
  const byId = new Map(systems.map((system) => [system, indexOf(rows, (row) => idsIn(row, columns, system))]));
  const byName = BY_NAME.map((kind) => ({ kind, find: indexOf(rows, (row) => keysOfRow(row, columns)[kind]) }));
  const byGroup = indexOf(rows, (row) => groupsIn(row, columns));
  const candidates = new Set<Row>();
  const claims = results.map((result): Claim & { result: SubmissionResult } => {
    // A group's ID is not a participant number, even if the two happen to be equal.
    const members = byGroup([groupKey(result.name.replace(` (${result.id})`, ''))]);
    for (const row of members) candidates.add(row);
    if (members.length > 0) return { result, fits: members, rank: GROUP_RANK, isGroup: true };

    const withId = byId.get(result.system)!(result.id === undefined ? [] : [plain(result.id)]);
    const byEachName = byName.map(({ kind, find }, i) => ({ fits: find(keysOfPerson(result)[kind]), rank: i + 1 }));
    const named = byEachName.find(({ fits }) => fits.length > 0) ?? byEachName[0]!;
    const claim = claimOf(result, withId, named, columns);
    for (const row of claim.fits.length > 0 ? claim.fits : [...withId, ...named.fits]) candidates.add(row);
    return { result, ...claim };
  });

  const rivals = indexOf(claims, claimedRows);
  const found = new Map<Row, SubmissionResult>();
  const unmatched: string[] = [];
  const byIdOnly: string[] = [];
  for (const claim of claims) {
    const { result, fits, rank, doubt } = claim;
    const won = claimedRows(claim).filter((row) => rivals([row]).filter((each) => each.rank <= rank).length === 1);
    for (const row of won) found.set(row, result);
    const why = fits.length > 1 ? `${fits.length} rows match` : doubt;
    if (won.length === 0) unmatched.push(why === undefined ? result.name : `${result.name} (${why})`);
    else if (claim.isByIdOnly) byIdOnly.push(`${result.name} (${nameIn(won[0]!, columns)})`);
  }
  return { rows: found, unmatched, candidates, byIdOnly };
}

function claimedRows({ fits, isGroup }: Claim): readonly Row[] {
  return isGroup || fits.length === 1 ? fits : [];
}

/** Where id and name lead to different people, neither is believed. */
function claimOf(result: SubmissionResult, withId: readonly Row[], named: Claim, columns: Columns): Claim {
  const doubted = (doubt: string): Claim => ({ fits: [], rank: 0, doubt });
  const both = withId.filter((row) => named.fits.includes(row));
  if (both.length > 0) return { fits: both, rank: 0 };
  const [row] = withId;
  if (row !== undefined) {
    const isAnother = named.fits.length > 0 || isStranger(result, row, columns);
    const isCanvas = result.system === 'canvas' && columns.internal?.system === 'canvas';
    if (isAnother && isCanvas && named.fits.length === 0) return { fits: withId, rank: 0, isByIdOnly: true };
    return isAnother ? doubted(`in the gradebook, ${result.id} is ${nameIn(row, columns)}`) : { fits: withId, rank: 0 };
  }
  if (result.system === 'canvas' && result.id?.startsWith('anon_')) {
    return doubted("anonymous: Canvas's gradebook has no anonymous IDs, so enter it in SpeedGrader");
  }
  const needsId = result.id !== undefined && result.system !== undefined && result.system === columns.internal?.system;
  return needsId && named.fits.length > 0 ? doubted('the gradebook lists this name with a different ID') : named;
}

/** Finds those that have any of some keys. */
function indexOf<T, Key>(all: readonly T[], keysOf: (each: T) => readonly Key[]): (keys: readonly Key[]) => T[] {
  const index = new Map<Key, Set<T>>();
  for (const each of all) for (const key of keysOf(each)) index.set(key, (index.get(key) ?? new Set<T>()).add(each));
  return (keys) => [...new Set(keys.flatMap((key) => [...(index.get(key) ?? [])]))];
}
