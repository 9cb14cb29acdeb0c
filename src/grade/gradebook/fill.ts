import { decode, encodingOf } from '../../platform/fs/decode.ts';
import { UsageError } from '../../terminal/usage.ts';
import type { SubmissionResult } from '../result.ts';
import { columnsIn, NO, type Columns } from './columns.ts';
import { tableIn, type Cell, type Table } from './cells.ts';
import { nameIn } from './keys.ts';
import { matched } from './match.ts';
import { conflictIn, hasConflict } from '../../course/source/conflict-markers.ts';

/** A sheet with points in it, and whom that was not possible for. */
export interface Filled {
  readonly bytes: Buffer;
  readonly count: number;
  /** The column that has the points now. */
  readonly column: string;
  /** What the sheet counts out of, where that is not what we count out of: the points were multiplied. */
  readonly outOf?: number;
  /** False if the gradebook states no maximum, so that the points were not scaled. */
  readonly hasMaximum: boolean;
  /** Submissions that were entered by ID although their name differs. */
  readonly byIdOnly: readonly string[];
  /** Who has handed in, and is in no row, or in several. */
  readonly unmatched: readonly string[];
  /** The sheet is not in Unicode, so Russian or Greek names may be misread. */
  readonly isInCodePage: boolean;
  /** Who is in the sheet, and has handed in nothing. */
  readonly absent: readonly string[];
  /** Whose cell was left as it was, and why. */
  readonly left: readonly string[];
  /** Whose cell had other points, and which. */
  readonly replaced: readonly string[];
}

/** How .xlsx and .ods begin, and .xls. */
const WORKBOOKS = ['504b0304', 'd0cf11e0'];

/** Says of a cell that it is not for points: excused, or not meant to hand in. */
const NOT_FOR_POINTS = /^(EX|N\/A)$/i;
/** `1,000` is one or a thousand, depending on the locale. */
const AMBIGUOUS_NUMBER = /^\d[.,]\d{3}$/;

/**
 * Puts everybody's points into the sheet that a learning system exported. Nothing else in it changes.
 *
 * @param wanted how the column begins that is meant, where there are several
 * @param maximum overrides the gradebook's own maximum
 */
export function fill(
  bytes: Buffer,
  results: readonly SubmissionResult[],
  most: number,
  wanted?: string,
  maximum?: number,
): Filled {
  if (WORKBOOKS.includes(bytes.toString('hex', 0, 4)))
    throw new UsageError('--into: workbooks and archives are not supported; save the gradebook as CSV');
  const text = decode(bytes);
  if (hasConflict(text)) throw new UsageError(`--into: the gradebook ${conflictIn(text)}`);
  const table = tableIn(bytes);
  const columns = columnsIn(table.rows, wanted);
  const rows = table.rows
    .slice(columns.firstRow)
    .filter((row) => row.length > columns.points && row.some(({ text }) => text.trim() !== ''));
  if (rows.length === 0) throw new UsageError('the gradebook lists no learners; export it again with the full roster');
  const hasCommas = columns.hasCommas || isFromCommaCountry(table);
  const owners = matched(rows, columns, results);
  const texts = new Map<Cell, string>();
  const [absent, left, replaced]: [string[], string[], string[]] = [[], [], []];
  let outOf: number | undefined;
  for (const row of rows) {
    const result = owners.rows.get(row);
    const [cell, name] = [row[columns.points]!, result?.name ?? nameIn(row, columns)];
    const full = maximum ?? maximumOf(row, columns) ?? most;
    if (result === undefined) {
      if (!owners.candidates.has(row)) absent.push(name);
    } else if (columns.editable !== undefined && NO.test(row[columns.editable]?.text ?? ''))
      left.push(`${nameIn(row, columns)} (the grade is locked or overridden in Moodle)`);
    else if (result.total === null) left.push(`${name} (could not be read)`);
    else if (NOT_FOR_POINTS.test(cell.text.trim())) left.push(`${name} (the gradebook says ${cell.text.trim()})`);
    else {
      if (full !== most) outOf = full;
      texts.set(cell, written((result.total / most) * full, hasCommas));
      const isOther = /\d/.test(cell.text) && numberOf(cell.text) !== numberOf(texts.get(cell));
      if (isOther) replaced.push(`${name} (${cell.text})`);
    }
  }
  return {
    bytes: table.withTexts(texts),
    count: texts.size,
    column: columns.title,
    outOf,
    hasMaximum: (maximum ?? columns.most ?? columns.outOf) !== undefined,
    byIdOnly: owners.byIdOnly,
    unmatched: owners.unmatched,
    isInCodePage: encodingOf(bytes) === 'windows-1252',
    absent,
    left,
    replaced,
  };
}

/** Excel separates with semicolons where numbers have commas. There it would read 9.2 as a date. */
function isFromCommaCountry({ separator, rows }: Table): boolean {
  return separator === ';' && !rows.some((row) => row.some(({ text }) => /^\d+\.\d{1,2}$/.test(text)));
}

/** Undefined if the gradebook states no maximum. Throws if it states one that cannot be used for scaling. */
function maximumOf(row: readonly Cell[], { most, outOf, title }: Columns): number | undefined {
  const text = most === undefined ? outOf : (row[most]?.text ?? '');
  if (text === undefined) return undefined;
  const maximum = AMBIGUOUS_NUMBER.test(text.trim()) ? undefined : numberOf(text);
  if (maximum !== undefined) return maximum;
  throw new UsageError(
    `cannot scale to the maximum of "${title}", which is ${JSON.stringify(text)}; set it with --out-of`,
  );
}

function numberOf(text: string | undefined): number | undefined {
  // Every separator but the last one groups thousands.
  const value = Number(text?.replaceAll(/[\s']|[.,](?=.*[.,])/g, '').replace(',', '.') || Number.NaN);
  return value > 0 ? value : undefined;
}

/** Two decimals at most, which is what these systems keep. */
function written(points: number, hasCommas: boolean): string {
  const text = String(Math.round(100 * points) / 100);
  return hasCommas ? text.replace('.', ',') : text;
}

/** What whoever uploads the sheet should know first. */
export function tellFilled(
  { count, column, outOf, hasMaximum, byIdOnly, unmatched, isInCodePage, absent, left, replaced }: Filled,
  file: string,
  earlier: string | undefined,
  most: number,
): string[] {
  const listed = (what: string, names: readonly string[]): string[] =>
    names.length === 0 ? [] : [`${what}: ${names.join('; ')}`];
  const isEverySubmissionPlaced = unmatched.length === 0 && byIdOnly.length === 0;
  const who = count === 1 ? '1 learner' : `${count} learners`;
  return [
    '',
    count === 0
      ? `${file} is unchanged: no points could be entered.`
      : `${file}: entered points for ${who} in "${column}".`,
    ...(hasMaximum
      ? []
      : [`The gradebook states no maximum, so the points are out of ${most}. Use --out-of to scale them.`]),
    ...(earlier === undefined ? [] : [`The previous gradebook was saved as ${earlier}.`]),
    ...(outOf === undefined
      ? []
      : [`The gradebook column is out of ${outOf}, not ${most}, so the points were scaled.`]),
    ...listed('Submitted but not matched to a row; enter these manually', unmatched),
    ...listed('Matched by ID only, probably a group; enter its other members manually', byIdOnly),
    ...(isInCodePage && unmatched.length > 0 ? ['If names look garbled, save the gradebook as CSV UTF-8.'] : []),
    ...listed(
      isEverySubmissionPlaced
        ? 'In the gradebook, but no submission'
        : 'Not matched; compare with the submissions above',
      absent,
    ),
    ...listed('Left unchanged', left),
    ...listed('Previous points replaced', replaced),
  ];
}
