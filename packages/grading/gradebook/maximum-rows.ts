/** Finds the rows of a gradebook that state maximum points instead of a learner's scores. */
import type { Cell } from './csv-editor.ts';

type Row = readonly Cell[];

/** `Max` alone could be a learner. */
const MAXIMUM = /^(max(imum|\.)? (grade|points|pts|score|marks?)|maximum|out of|points possible|possible points)$/i;
/** Google Classroom puts a `Date` row and a `Points` row below its header. Either word could also be a name. */
const POINTS = /^((total )?points|puntos|punkte|pontos|punti|punten)$/i;
const DATE = /^(date|fecha|datum|data)$/i;
/** Next to a row of statistics, these labels mean the best score in the class. */
const BEST_SCORE = /^(maximum|max(imum|\.)? (grade|score|mark))$/i;
const STATISTIC = /^((class )?(average|mean|median)|minimum|min(imum|\.)? (grade|score|mark))$/i;

export interface MaximumRows {
  readonly above: readonly Row[];
  readonly below: readonly Row[];
}

/** Takes those rows out of the table. `above` and `below` are relative to the first learner. */
export function splitMaximumRows(rows: readonly Row[], header: number): { rest: Row[]; maximumRows: MaximumRows } {
  const labeled = rows.filter((row, index) => index !== header && isMaximumRow(row));
  const isDateRow = (row: Row, index: number): boolean =>
    index === header + 1 && DATE.test(labelOf(row)) && POINTS.test(labelOf(rows[index + 1] ?? []));
  const rest = rows.filter((row, index) => !labeled.includes(row) && !isDateRow(row, index));
  const firstLearner = rows.findIndex((row, index) => index > header && rest.includes(row) && labelOf(row) !== '');
  const above = labeled.filter((row) => rows.indexOf(row) < firstLearner);
  const hasStatistics = rows.some((row) => STATISTIC.test(labelOf(row)));
  const below = labeled.filter((row) => !above.includes(row) && !(hasStatistics && BEST_SCORE.test(labelOf(row))));
  return { rest, maximumRows: { above, below } };
}

/** Rows that disagree give a text that is no number, so the instructor is asked for the maximum. */
export function maximumIn(rows: readonly Row[], column: number): string | undefined {
  const texts = rows.map((row) => row[column]?.text.trim() ?? '').filter((text) => text !== '');
  return texts.length === 0 ? undefined : [...new Set(texts)].join(' or ');
}

/** Spreadsheets and web pages leave no-break, zero-width and repeated spaces in cells. */
export function withPlainSpaces(text: string): string {
  return text.replace(/[\s\u200b]+/g, ' ').trim();
}

export function isMaximumRow(row: Row): boolean {
  const [label, values] = [labelOf(row), filledCells(row).slice(1)];
  const isNumber = (text: string): boolean => /^\d[\d.,' ]*$/.test(text);
  if (POINTS.test(label)) return values.length > 0 && values.every(isNumber);
  // The second row of a header may begin with the same words.
  return MAXIMUM.test(label) && (row[0]!.text.trim() !== '' || values.some(isNumber));
}

function labelOf(row: Row): string {
  return (filledCells(row)[0] ?? '').replace(/ ?:$/, '');
}

function filledCells(row: Row): string[] {
  return row.map(({ text }) => withPlainSpaces(text)).filter((text) => text !== '');
}
