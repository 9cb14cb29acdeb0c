/** Gives a plain roster a column for the points. An LMS ignores a column that it did not export, so it gets none. */
import { padRow, type Cell } from './csv-editor.ts';
import { columnsNamed, isCanvasExport, isIdentity, isScoreTitle } from './detect-columns.ts';
import { withPlainSpaces } from './maximum-rows.ts';

type Sheet = readonly (readonly Cell[])[];

/** A later run finds a column with this title by itself. */
const DEFAULT_TITLE = 'Grade';
/** Titles that only the exports of Blackboard and Brightspace have. */
const LMS_TITLE = /\[Total Pts|MaxPoints:|^End-of-Line Indicator$/;
const NO_SCORES = /^(section|group|team|class|year|phone|notes?|comments?|remarks?)$/i;

/** Returns the sheet with a new last column, or undefined if it may already have one for the points. */
export function withPointsColumn(sheet: Sheet, name?: string): Sheet | undefined {
  const [header = [], ...rows] = sheet;
  const titles = header.map(({ text }) => withPlainSpaces(text));
  const isGradebook = isCanvasExport(sheet) || titles.some((title) => isScoreTitle(title) || LMS_TITLE.test(title));
  if (isGradebook || !titles.some(isIdentity)) return undefined;
  if (name !== undefined && columnsNamed(titles, name).length > 0) return undefined;

  // With a name, only an empty column suggests that the name is mistyped. Without one, any scores may be ours.
  const mayHoldPoints = name === undefined ? /^[\d.,\s\p{Pd}]*$/u : /^\s*$/;
  const isCandidate = (title: string, column: number): boolean =>
    title !== '' &&
    !isIdentity(title) &&
    !NO_SCORES.test(title) &&
    rows.every((row) => mayHoldPoints.test(row[column]?.text ?? ''));
  if (!isScoreTitle(name ?? '') && titles.some(isCandidate)) return undefined;

  const width = Math.max(...sheet.map(({ length }) => length)) + 1;
  const padded = padRow(header, width);
  return [
    padded.with(-1, { ...padded.at(-1)!, text: name ?? DEFAULT_TITLE }),
    ...rows.filter((row) => row.some(({ text }) => text.trim() !== '')).map((row) => padRow(row, width)),
  ];
}
