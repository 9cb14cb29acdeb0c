import { exponentOf } from './estimate.ts';
import type { Compared, LabRow, LabTable } from './comparison.ts';
import { FIGURES, figuresOf, type Figure } from './tables.ts';

/** A table as sentences, one a row and figure, for who does not see columns. */
export function plainTable(table: LabTable): string[] {
  const { number, title, decay, written, rows } = table;
  if (!written) return [`${headingOf(number, title)}.`, `Your step 04 does not implement ${decay} decay yet (a bonus task), so there is nothing to measure.`];
  const figures = figuresOf(rows);
  return [
    `${headingOf(number, title)}.`,
    ...figures.flatMap((figure) => [`${figure}, ${FIGURES[figure]}:`, ...rows.map(({ k, figures: of }) => figureSentence(figure, k, of[figure]!))]),
    'Theory says that s is e to the minus m. If so, the exponent, minus ln s / m, is close to 1:',
    ...rows.map(exponentSentence),
  ];
}

function figureSentence(figure: Figure, k: number, { paper, measured, standardError, deviation }: Compared): string {
  const parts = [
    `measured ${short(measured)}`,
    ...(standardError === null ? [] : [`standard error ${short(standardError, 2)}`]),
    ...(paper === undefined ? ['nothing published'] : [`paper ${paper}`]),
    ...(deviation === undefined ? [] : [`deviation ${signedPercent(deviation)}`]),
  ];
  return `${figure} at k ${k}: ${parts.join(', ')}.`;
}

function exponentSentence({ k, figures: { s, m }, exponent }: LabRow): string {
  const paper = s?.paper === undefined || m?.paper === undefined ? null : exponentOf(s.paper, m.paper);
  return `exponent at k ${k}: ${exponent === null ? 'undefined, because no node was missed' : `measured ${exponent.toFixed(3)}`}${paper === null ? '' : `, paper ${paper.toFixed(2)}`}.`;
}

const COLUMNS = ['k', 'paper', 'measured', 'std error', 'deviation'] as const;
const WIDTHS = [3, 10, 11, 12, 12] as const;

/** A table as lines of text, at most 70 characters wide: a block for each figure, a line for each k. */
export function renderTable(table: LabTable): string[] {
  return table.written ? measuredTable(table) : unwrittenTable(table);
}

/** Only a sentence: an empty table would push the measured one off the screen. */
function unwrittenTable({ number, title, decay }: LabTable): string[] {
  return [
    headingOf(number, title),
    '',
    ` Your step 04 does not implement ${decay} decay yet (a bonus task),`,
    ' so there is nothing to measure.',
  ];
}

function measuredTable(table: LabTable): string[] {
  const figures = figuresOf(table.rows);
  return [
    headingOf(table.number, table.title),
    ...figures.flatMap((figure) => ['', ` ${figure}, ${FIGURES[figure]}`, cells(COLUMNS), ...table.rows.map((row) => figureLine(row.k, row.figures[figure]!))]),
    '',
    ' Theory says s = e^(−m). If that is true, −ln(s) / m is close to 1:',
    cells(['k', 'paper', 'measured']),
    ...table.rows.map(exponentLine),
  ];
}

function headingOf(number: number | null, title: string): string {
  return `${number === null ? 'Not in the paper' : `Table ${number}`}: ${title}`;
}

function figureLine(k: number, { paper, measured, standardError, deviation }: Compared): string {
  return cells([
    String(k),
    paper === undefined ? '-' : String(paper),
    short(measured),
    standardError === null ? '-' : short(standardError, 2),
    deviation === undefined ? '-' : signedPercent(deviation),
  ]);
}

function exponentLine({ k, figures, exponent }: LabRow): string {
  const { s, m } = figures;
  const paper = s?.paper === undefined || m?.paper === undefined ? null : exponentOf(s.paper, m.paper);
  return cells([String(k), paper === null ? '-' : paper.toFixed(2), exponent === null ? '-' : exponent.toFixed(3)]);
}

function cells(texts: readonly string[]): string {
  return texts.map((text, column) => text.padStart(WIDTHS[column]!)).join('');
}

/** So many digits that count, and never in the form 1e-7. */
export function short(value: number, digits = 3): string {
  if (value === 0) return '0';
  const decimals = Math.max(0, digits - 1 - Math.floor(Math.log10(Math.abs(value))));
  return value.toFixed(Math.min(decimals, 8));
}

export function signedPercent(share: number): string {
  const text = (share * 100).toFixed(1);
  return `${share > 0 ? '+' : ''}${text} %`;
}
