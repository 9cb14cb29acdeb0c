import { UsageError } from '../../terminal/usage.ts';
import type { SubmissionResult } from '../result.ts';
import { columnsIn, type Columns } from './columns.ts';
import { tableIn, type Cell } from './cells.ts';
import { keysOfPerson, keysOfRow } from './match.ts';

/** A sheet with points in it, and whom that was not possible for. */
export interface Filled {
  readonly bytes: Buffer;
  readonly count: number;
  /** The column that has the points now. */
  readonly column: string;
  /** What the sheet counts out of, where that is not what we count out of: the points were multiplied. */
  readonly outOf?: number;
  /** Who has handed in, and is in no row, or in several. */
  readonly unmatched: readonly string[];
  /** Who is in the sheet, and has handed in nothing. */
  readonly absent: readonly string[];
  /** Whose cell was left as it was, and why. */
  readonly left: readonly string[];
}

/** Says of a cell that it is not for points: excused, or not meant to hand in. */
const NOT_FOR_POINTS = /^(EX|N\/A)$/i;

/**
 * Puts everybody's points into the sheet that a learning system exported. Nothing else in it changes.
 *
 * @param wanted how the column begins that is meant, where there are several
 */
export function fill(bytes: Buffer, results: readonly SubmissionResult[], most: number, wanted?: string): Filled {
  const table = tableIn(bytes);
  const columns = columnsIn(table.rows, wanted);
  const owners = matched(table.rows.slice(columns.firstRow), columns, results);
  const texts = new Map<Cell, string>();
  const [absent, left]: [string[], string[]] = [[], []];
  let outOf: number | undefined;
  for (const [row, result] of owners.rows) {
    const [cell, name] = [row[columns.points]!, result?.name ?? row[columns.name]?.text ?? ''];
    if (result === undefined) absent.push(name);
    else if (result.total === null) left.push(`${name} (could not be read)`);
    else if (NOT_FOR_POINTS.test(cell.text.trim())) left.push(`${name} (the sheet says ${cell.text.trim()})`);
    else {
      const full = numberOf(columns.most === undefined ? columns.outOf : row[columns.most]?.text) ?? most;
      if (full !== most) outOf = full;
      texts.set(cell, written((result.total / most) * full, columns.hasCommas));
    }
  }
  return {
    bytes: table.withTexts(texts),
    count: texts.size,
    column: columns.title,
    outOf,
    unmatched: owners.unmatched,
    absent,
    left,
  };
}

function numberOf(text: string | undefined): number | undefined {
  const value = Number(text?.trim().replace(',', '.') || Number.NaN);
  return value > 0 ? value : undefined;
}

/** Two decimals at most, which is what these systems keep. */
function written(points: number, hasCommas: boolean): string {
  const text = String(Math.round(100 * points) / 100);
  return hasCommas ? text.replace('.', ',') : text;
}

type Row = readonly Cell[];

interface Matched {
  readonly rows: ReadonlyMap<Row, SubmissionResult | undefined>;
  readonly unmatched: readonly string[];
}

/** Whose row is whose. First by what the system calls them, then by name; only where there is one of each. */
function matched(rows: readonly Row[], columns: Columns, results: readonly SubmissionResult[]): Matched {
  const found = new Map<Row, SubmissionResult | undefined>(
    rows.filter((row) => row.length > columns.points).map((row) => [row, undefined]),
  );
  const open = new Set(results);
  for (const strength of ['id', 'name', 'letters'] as const) {
    const wanted = new Map<string, SubmissionResult[]>();
    for (const result of open)
      for (const key of keysOfPerson(result)[strength]) wanted.set(key, [...(wanted.get(key) ?? []), result]);
    const offered = new Map<string, Set<Row>>();
    for (const [row, taken] of found) {
      if (taken === undefined)
        for (const key of keysOfRow(row, columns)[strength])
          offered.set(key, (offered.get(key) ?? new Set()).add(row));
    }
    for (const [key, [result, ...others]] of wanted) {
      const [row, ...more] = offered.get(key) ?? [];
      if (
        row === undefined ||
        others.length > 0 ||
        more.length > 0 ||
        found.get(row) !== undefined ||
        !open.delete(result!)
      )
        continue;
      found.set(row, result);
    }
  }
  if (found.size === 0) throw new UsageError('there is nobody in the sheet; export it again, with everybody in it');
  return { rows: found, unmatched: [...open].map(({ name }) => name) };
}

/** What whoever uploads the sheet should know first. */
export function tellFilled(
  { count, column, outOf, unmatched, absent, left }: Filled,
  file: string,
  earlier: string | undefined,
  most: number,
): string[] {
  const listed = (what: string, names: readonly string[]): string[] =>
    names.length === 0 ? [] : [`${what}: ${names.join('; ')}`];
  const who = count === 1 ? '1 person has' : `${count} people have`;
  return [
    '',
    `${file}: ${who} their points in "${column}".`,
    ...(earlier === undefined ? [] : [`The sheet as it was is ${earlier} now.`]),
    ...(outOf === undefined
      ? []
      : [`The sheet counts out of ${outOf}, and not ${most}: the points were multiplied.`]),
    ...listed('Handed in, and not found in the sheet; enter them yourself', unmatched),
    ...listed('In the sheet, and handed in nothing', absent),
    ...listed('Left as it was', left),
  ];
}
