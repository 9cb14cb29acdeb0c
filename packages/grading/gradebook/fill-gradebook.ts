import { decode, encodingOf } from '../../../src/platform/text/encoding.ts';
import { plural } from '../../../src/platform/text/line.ts';
import { UsageError } from '../../../src/platform/refusal.ts';
import { isLowerBound } from '../scoring/result.ts';
import type { SubmissionResult } from '../scoring/result-format.ts';
import { withPointsColumn } from './add-column.ts';
import { detectColumns, NO, type Columns } from './detect-columns.ts';
import { padRow, parseCsv, type Cell, type Table } from './csv-editor.ts';
import { readSheet } from './find-header.ts';
import { nameIn } from './match-keys.ts';
import { matchRows } from './match-rows.ts';
import { withFeedback } from './moodle-comment.ts';
import { conflictIn, hasConflict } from '../../../src/course/source/conflict-markers.ts';

/** A total as the gradebook shows it. */
export interface Grade {
  readonly score: string;
  readonly outOf: number;
}

/** What the gradebook has for a submission that matches one of its rows. */
export interface GradebookRow {
  /** Absent if the cell was left unchanged. */
  readonly grade?: Grade;
  /** The participant number, if this is a Moodle worksheet and the submission is one participant's. */
  readonly moodleId?: string;
}

/** The updated gradebook, and the learners whose points could not be entered. */
export interface FillResult {
  readonly bytes: Buffer;
  readonly count: number;
  readonly rows: ReadonlyMap<SubmissionResult, GradebookRow>;
  readonly isMoodle: boolean;
  /** The title of the column that received the points. */
  readonly column: string;
  /** The roster had no such column. */
  readonly isColumnNew: boolean;
  /** The title of the column that received the feedback, if any did. */
  readonly feedbackColumn?: string;
  /** The gradebook's maximum, if it differs from ours and the points were scaled. */
  readonly outOf?: number;
  /** False if the gradebook states no maximum, so that the points were not scaled. */
  readonly hasMaximum: boolean;
  /** Submissions that were entered by ID although their name differs. */
  readonly byIdOnly: readonly string[];
  /** Submissions that match no row, or more than one. */
  readonly unmatched: readonly string[];
  /** The gradebook is not in a Unicode encoding, so Russian or Greek names may be misread. */
  readonly isInCodePage: boolean;
  /** Learners in the gradebook who have neither a submission nor points. */
  readonly absent: readonly string[];
  /** How many learners have points but no submission in this run, as when late work is graded. */
  readonly alreadyGraded: number;
  /** Learners whose cell was left unchanged, each with the reason. */
  readonly skipped: readonly string[];
  /** Learners whose points were overwritten, each with the previous value. */
  readonly replaced: readonly string[];
}

/** The magic bytes of .xlsx and .ods files, and of .xls files. */
const WORKBOOK_SIGNATURES = ['504b0304', 'd0cf11e0'];

/** A score cell is filled in only if it matches one of these. Other text, such as `EX` or a formula, is kept. */
const NO_SCORE = /^\p{Pd}*$/u;
const SCORE = /^-?[\d.,'\s]+$/;
const BLACKBOARD_STATUS = /^(needs (grading|marking)|in progress)\s*(\(.*\))?$/i;
/** `1,000` is one or a thousand, depending on the locale. */
const AMBIGUOUS_NUMBER = /^\d[.,]\d{3}$/;

/**
 * Enters each learner's points into a gradebook exported from an LMS, and changes nothing else. `columnPrefix` selects
 * the points column by the start of its title, and `maximum` overrides the gradebook's own maximum. With
 * `feedbackOf`, each row that gets points also gets feedback in Moodle's comment column.
 */
export function fill(
  bytes: Buffer,
  results: readonly SubmissionResult[],
  maxPoints: number,
  columnPrefix?: string,
  maximum?: number,
  feedbackOf?: (result: SubmissionResult, grade: Grade) => string,
): FillResult {
  if (WORKBOOK_SIGNATURES.includes(bytes.toString('hex', 0, 4)))
    throw new UsageError('--into: workbooks and archives are not supported; save the gradebook as CSV');
  const text = decode(bytes);
  if (hasConflict(text)) throw new UsageError(`--into: the gradebook ${conflictIn(text)}`);
  const table = parseCsv(bytes);
  const { sheet: original, maximumRows } = readSheet(table.rows);
  const extended = withPointsColumn(original, columnPrefix);
  const sheet = extended ?? original;
  const addedCells = extended?.map((row) => [row.at(-1)!, row.at(-1)!.text] as const) ?? [];
  const columns = detectColumns(sheet, maximumRows, columnPrefix);
  const feedback = feedbackOf && columns.feedback;
  const rows = sheet
    .slice(columns.firstRow)
    .filter((row) => row.some(({ text }) => text.trim() !== ''))
    .map((row) => padRow(row, Math.max(columns.points, feedback ?? 0) + 1));
  if (rows.length === 0) throw new UsageError('the gradebook lists no learners; export it again with the full roster');
  const usesDecimalComma = columns.usesDecimalComma || impliesDecimalComma(table);
  const matches = matchRows(rows, columns, results);
  const placed = new Set(matches.rows.values());
  const unplaced = new Map(results.filter((result) => !placed.has(result)).map(({ name, total }) => [name, total]));
  const texts = new Map<Cell, string>();
  const comments = new Map<Cell, string>();
  const [absent, skipped, replaced]: [string[], string[], string[]] = [[], [], []];
  const grades = new Map<SubmissionResult, Grade>();
  let outOf: number | undefined;
  let alreadyGraded = 0;
  for (const row of rows) {
    const result = matches.rows.get(row);
    const [cell, name] = [row[columns.points]!, result?.name ?? nameIn(row, columns)];
    const rowMaximum = maximum ?? maximumOf(row, rows, columns) ?? maxPoints;
    const previous = cell.text.trim();
    const rival = result?.possibleDuplicates?.find(
      (other) => unplaced.has(other) && unplaced.get(other) !== result.total,
    );
    if (result === undefined) {
      if (matches.candidates.has(row)) continue;
      if (SCORE.test(previous)) alreadyGraded++;
      else absent.push(name);
    } else if (columns.editable !== undefined && NO.test(row[columns.editable]?.text ?? ''))
      skipped.push(`${nameIn(row, columns)} (the grade is locked or overridden in Moodle)`);
    else if (result.total === null) skipped.push(`${name} (could not be scored)`);
    else if (isLowerBound(result))
      skipped.push(`${name} (at least ${result.total} of ${maxPoints} points; check the code for the final score)`);
    else if (rival !== undefined) skipped.push(`${name} (${rival} may be the same person, and has another score)`);
    else if (![NO_SCORE, SCORE, BLACKBOARD_STATUS].some((pattern) => pattern.test(previous)))
      skipped.push(`${name} (the gradebook says ${previous})`);
    else {
      if (rowMaximum !== maxPoints) outOf = rowMaximum;
      const grade = scaleGrade(result.total, maxPoints, rowMaximum, usesDecimalComma);
      texts.set(cell, grade.score);
      grades.set(result, grade);
      const isChanged = !NO_SCORE.test(previous) && !isSameScore(previous, grade.score);
      if (isChanged) replaced.push(`${name} (${cell.text})`);
      const comment = feedback === undefined ? undefined : row[feedback];
      if (comment && feedbackOf) comments.set(comment, withFeedback(comment.text, feedbackOf(result, grade)));
    }
  }
  const idColumn = columns.internal?.system === 'moodle' ? columns.internal.column : undefined;
  const matched = new Map<SubmissionResult, GradebookRow>();
  for (const [row, result] of matches.rows) {
    // A group's submission matches several rows, and one file name cannot address them all.
    const id = idColumn === undefined || matched.has(result) ? undefined : /\d+/.exec(row[idColumn]?.text ?? '')?.[0];
    matched.set(result, { grade: grades.get(result), moodleId: id });
  }
  return {
    rows: matched,
    isMoodle: idColumn !== undefined,
    bytes: table.replaceCells(new Map([...addedCells, ...texts, ...comments])),
    count: texts.size,
    column: columns.title,
    isColumnNew: extended !== undefined,
    feedbackColumn: feedback === undefined ? undefined : columns.titles[feedback],
    outOf,
    hasMaximum: (maximum ?? columns.maximumColumn ?? columns.outOf) !== undefined,
    byIdOnly: matches.byIdOnly,
    unmatched: matches.unmatched,
    isInCodePage: encodingOf(bytes) === 'windows-1252',
    absent,
    alreadyGraded,
    skipped,
    replaced,
  };
}

/** Excel uses semicolons in locales with a decimal comma, where it would read 9.2 as a date. */
function impliesDecimalComma({ separator, rows }: Table): boolean {
  return separator === ';' && !rows.some((row) => row.some(({ text }) => /^\d+\.\d{1,2}$/.test(text)));
}

/** Undefined if the gradebook states no maximum. Throws if it states one that cannot be used for scaling. */
function maximumOf(
  row: readonly Cell[],
  rows: readonly (readonly Cell[])[],
  { maximumColumn: most, outOf, title }: Columns,
): number | undefined {
  const text = most === undefined ? outOf : textOrShared(row[most], rows, most);
  if (text === undefined) return undefined;
  const maximum = AMBIGUOUS_NUMBER.test(text.trim()) ? undefined : parsePositive(text);
  if (maximum !== undefined) return maximum;
  throw new UsageError(
    `cannot scale to the maximum of "${title}", which is ${JSON.stringify(text)}; set it with --out-of`,
  );
}

/** A short row lacks the cell, and takes the value that all other rows agree on. */
function textOrShared(cell: Cell | undefined, rows: readonly (readonly Cell[])[], column: number): string {
  if (cell !== undefined && cell.missingSeparators === undefined) return cell.text;
  const [shared = '', ...others] = new Set(rows.map((row) => row[column]?.text ?? '').filter((text) => text !== ''));
  return others.length === 0 ? shared : '';
}

function isSameScore(previous: string, next: string): boolean {
  return /^[\d.,'\s]+$/.test(previous) && parsePositive(previous) === parsePositive(next);
}

function parsePositive(text: string | undefined): number | undefined {
  // Every separator but the last one groups thousands.
  const value = Number(text?.replaceAll(/[\s']|[.,](?=.*[.,])/g, '').replace(',', '.') || Number.NaN);
  return value > 0 ? value : undefined;
}

/** Rounds to two decimals, the precision that an LMS keeps. */
export function scaleGrade(total: number, maxPoints: number, outOf: number, usesDecimalComma = false): Grade {
  const score = String(Math.round(100 * ((total / maxPoints) * outOf)) / 100);
  return { score: usesDecimalComma ? score.replace('.', ',') : score, outOf };
}

/** The summary for the instructor to read before uploading the gradebook. */
export function describeFillResult(
  result: FillResult,
  file: string,
  backupFile: string | undefined,
  maxPoints: number,
): string[] {
  const { count, column, outOf, hasMaximum, byIdOnly, unmatched, isInCodePage, absent, skipped, replaced } = result;
  const listLine = (label: string, names: readonly string[]): string[] =>
    names.length === 0 ? [] : [`${label}: ${names.join('; ')}`];
  const isEverySubmissionPlaced = unmatched.length === 0 && byIdOnly.length === 0;
  const learners = count === 1 ? '1 learner' : `${count} learners`;
  return [
    '',
    count === 0
      ? `${file} is unchanged: no points could be entered.`
      : `${file}: entered points for ${learners} in ${result.isColumnNew ? 'a new column, ' : ''}"${column}".`,
    ...(hasMaximum
      ? []
      : [`The gradebook states no maximum, so the points are out of ${maxPoints}. Use --out-of to scale them.`]),
    ...(backupFile === undefined ? [] : [`The previous gradebook was saved as ${backupFile}.`]),
    ...(outOf === undefined
      ? []
      : [`The gradebook column is out of ${outOf}, not ${maxPoints}, so the points were scaled.`]),
    ...listLine('Submitted but not matched to a row', unmatched),
    ...(unmatched.length > 0
      ? ["Rename each of these to its row's ID or whole name and grade it again, or enter its score yourself."]
      : []),
    ...listLine('Matched by ID only, probably a group; enter its other members manually', byIdOnly),
    ...(isInCodePage && unmatched.length > 0 ? ['If names look garbled, save the gradebook as CSV UTF-8.'] : []),
    ...listLine(
      isEverySubmissionPlaced
        ? 'In the gradebook, but no submission'
        : 'Not matched; compare with the submissions above',
      absent,
    ),
    ...(result.alreadyGraded === 0
      ? []
      : [`Kept the existing points of ${plural(result.alreadyGraded, 'other learner')}.`]),
    ...listLine('Left unchanged', skipped),
    ...listLine('Previous points replaced', replaced),
  ];
}
