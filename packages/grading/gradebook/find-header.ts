/** Finds the column titles of a gradebook that an instructor has laid out by hand. */
import type { Cell } from './csv-editor.ts';
import { isCanvasExport, isIdentity, isPointsPossible, isScoreTitle } from './detect-columns.ts';
import { isMaximumRow, splitMaximumRows, withPlainSpaces, type MaximumRows } from './maximum-rows.ts';

type Row = readonly Cell[];

const MAX_TITLE_ROWS = 10;
const SCORE_UNIT = /^(points|pts|score)$/i;

/** Returns the header and the learners, and separately the rows that state maximum points. */
export function readSheet(rows: readonly Row[]): { sheet: readonly Row[]; maximumRows: MaximumRows } {
  // Only the header can both begin with such a label and name a learner's column.
  const header = headerIndex(rows.map((row) => (isMaximumRow(row) && !textsOf(row).some(isIdentity) ? [] : row)));
  const table = rows.slice(header);
  const pointsPossible = table.findIndex(isPointsPossible);
  const nameColumn = Math.max(0, textsOf(table[0] ?? []).findIndex(isIdentity));
  const hasNoLearner = (row: Row): boolean => !textsOf(row)[nameColumn];
  // Canvas's own row stays in place, because it also says which columns are read-only.
  if (pointsPossible !== -1 && table.slice(1, pointsPossible).every(hasNoLearner)) {
    return { sheet: table, maximumRows: { above: [], below: [] } };
  }
  const { rest, maximumRows } = splitMaximumRows(rows, header);
  return { sheet: withSingleHeader(rest), maximumRows };
}

/** Returns the table with one header row at the top: title rows are dropped, and a two-row header is joined. */
function withSingleHeader(rows: readonly Row[]): readonly Row[] {
  const start = headerIndex(rows);
  const table = rows.slice(start);
  const [header, next = []] = table;
  // The rows below Canvas's header have a meaning of their own.
  if (header === undefined || isCanvasExport(table)) return table;
  if (continuesHeader(header, next)) return [joinTitles(header, next), ...table.slice(2)];
  const above = rows[start - 1] ?? [];
  const hasGroupTitles = textsOf(above)[0] === '' && filledCount(above) > 0;
  return hasGroupTitles ? [joinTitles(above, header), ...table.slice(1)] : table;
}

/** A title row has fewer cells filled in than the header. A learner's row, which may say "Student", has no more. */
function headerIndex(rows: readonly Row[]): number {
  const top = rows.slice(0, MAX_TITLE_ROWS + 1);
  const candidates = [...top.keys()].filter((index) => filledCount(top[index]!) >= 2);
  const titled = candidates.find((index) => {
    const texts = textsOf(top[index]!);
    const isFullest = top.slice(0, index).every((row) => filledCount(row) < filledCount(top[index]!));
    return texts.some(isIdentity) && (isFullest || texts.some(isScoreTitle));
  });
  return titled ?? candidates[0] ?? 0;
}

/** A second header row has words in it, but no learner. */
function continuesHeader(header: Row, next: Row): boolean {
  const below = textsOf(next);
  const identities = textsOf(header).flatMap((title, column) => (isIdentity(title) ? [below[column] ?? ''] : []));
  const hasNoLearner = identities.length > 0 && identities.every((text) => text === '' || isIdentity(text));
  return hasNoLearner && below.some((text) => /\p{L}/u.test(text)) && !below.some((text) => text.includes('@'));
}

/** A spreadsheet exports a merged cell as its text followed by empty cells, so an upper title extends to the right. */
function joinTitles(upperRow: Row, lowerRow: Row): Row {
  const [upper, lower] = [textsOf(upperRow), textsOf(lowerRow)];
  const longer = upperRow.length > lowerRow.length ? upperRow : lowerRow;
  let group = '';
  return longer.map((cell, column) => {
    const [above, below] = [upper[column] ?? '', lower[column] ?? ''];
    if (above !== '') group = isIdentity(above) ? '' : above;
    if (isIdentity(below)) return { ...cell, text: below };
    // A `Grade` that spans several assignments is not the title of the first one.
    const isMerged = (upper[column + 1] ?? '') === '' && (lower[column + 1] ?? '') !== '';
    const isScore = isScoreTitle(above) && (!isMerged || SCORE_UNIT.test(below));
    if (below === '' || isIdentity(above) || isScore) return { ...cell, text: above };
    return { ...cell, text: `${group} ${below}`.trim() };
  });
}

function textsOf(row: Row): string[] {
  return row.map(({ text }) => withPlainSpaces(text));
}

function filledCount(row: Row): number {
  return textsOf(row).filter((text) => text !== '').length;
}
