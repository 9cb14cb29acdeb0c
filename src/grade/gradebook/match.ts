import type { SubmissionResult } from '../result.ts';
import type { Cell } from './cells.ts';
import type { Columns } from './columns.ts';
import { idsIn, isStranger, keysOfPerson, keysOfRow, nameIn, plain } from './keys.ts';

type Row = readonly Cell[];

interface Matched {
  readonly rows: ReadonlyMap<Row, SubmissionResult>;
  readonly unmatched: readonly string[];
}

/** The rows that fit somebody, and by what: 0 is their id, and the less sure, the higher. */
interface Claim {
  readonly fits: readonly Row[];
  readonly rank: number;
  readonly doubt?: string;
}

const BY_NAME = ['name', 'letters', 'ascii'] as const;

/** Whose row is whose. A row is given away only if it alone fits somebody, and nobody else fits it as well. */
export function matched(rows: readonly Row[], columns: Columns, results: readonly SubmissionResult[]): Matched {
  const systems = [...new Set(results.map(({ system }) => system))];
  const byId = new Map(systems.map((system) => [system, indexOf(rows, (row) => idsIn(row, columns, system))]));
  const byName = BY_NAME.map((kind) => ({ kind, find: indexOf(rows, (row) => keysOfRow(row, columns)[kind]) }));
  const claims = results.map((result) => {
    const withId = byId.get(result.system)!(result.id === undefined ? [] : [plain(result.id)]);
    const named = byName.map(({ kind, find }, i) => ({ fits: find(keysOfPerson(result)[kind]), rank: i + 1 }));
    return { result, ...claimOf(result, withId, named.find(({ fits }) => fits.length > 0) ?? named[0]!, columns) };
  });
  const rivals = indexOf(claims, ({ fits }) => (fits.length === 1 ? fits : []));
  const found = new Map<Row, SubmissionResult>();
  const unmatched: string[] = [];
  for (const { result, fits, rank, doubt } of claims) {
    const why = fits.length > 1 ? `${fits.length} rows match` : doubt;
    if (fits.length === 1 && rivals(fits).filter((each) => each.rank <= rank).length === 1) found.set(fits[0]!, result);
    else unmatched.push(why === undefined ? result.name : `${result.name} (${why})`);
  }
  return { rows: found, unmatched };
}

/** Where id and name lead to different people, neither is believed. */
function claimOf(result: SubmissionResult, withId: readonly Row[], named: Claim, columns: Columns): Claim {
  const doubted = (doubt: string): Claim => ({ fits: [], rank: 0, doubt });
  const both = withId.filter((row) => named.fits.includes(row));
  if (both.length > 0) return { fits: both, rank: 0 };
  const [row] = withId;
  if (row !== undefined) {
    const isAnother = named.fits.length > 0 || isStranger(result, row, columns);
    return isAnother ? doubted(`in the gradebook, ${result.id} is ${nameIn(row, columns)}`) : { fits: withId, rank: 0 };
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
