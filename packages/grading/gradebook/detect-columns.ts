import { UsageError } from '../../../src/platform/refusal.ts';
import type { Cell } from './csv-editor.ts';
import { maximumIn, withPlainSpaces, type MaximumRows } from './maximum-rows.ts';

/** The layout of a gradebook: which columns identify a learner, and which one receives the points. */
export interface Columns {
  /** The first row that holds a learner. */
  readonly firstRow: number;
  readonly name: number;
  /** Set if first and last names are in separate columns. */
  readonly surname?: number;
  readonly identityColumns: readonly number[];
  /** The column with the LMS's internal user IDs. */
  readonly internal?: { readonly system: 'moodle' | 'canvas'; readonly column: number };
  readonly titles: readonly string[];
  readonly points: number;
  readonly title: string;
  /** The maximum points come either from a column, or from one value (`outOf`) for all rows. */
  readonly maximumColumn?: number;
  readonly outOf?: string;
  /** Moodle's "Grade can be changed". It ignores an uploaded grade where this says no. */
  readonly editable?: number;
  /** Moodle's "Feedback comments". */
  readonly feedback?: number;
  readonly usesDecimalComma: boolean;
}

/** The title of the grade column in Moodle's grading worksheet, in several languages. */
const GRADE =
  /^(grade|points_awarded|bewertung|note|calificaci[oó]n|nota|valutazione|cijfer|ocena|betyg|karakter|arvosana)$/i;
/** An assignment column in a Canvas gradebook, such as `Gossip (78)`. */
const ASSIGNMENT = /\(\d+\)\s*$/;
const POINTS_POSSIBLE = /points possible/i;
/** The maximum in a column title: Blackboard's `[Total Pts: 100 Score]` or Brightspace's `<Numeric MaxPoints:100>`. */
const OUT_OF = /(?:\[Total Pts|MaxPoints): ?(\d+(?:[.,]\d\d?)?)[ \]>]/;
const MAXIMUM = /\b(m[aá]x|out of|possible|bestwertung)/i;
const SCALE = /^(scale|(bewertungs)?skala|barème|e?scala|schaal|asteikko)$/i;
const STATUS = /^(status|statut|estado|stato|tila)$/i;
const YES = /^(yes|ja|oui|s[iíì]|sim|tak|kyllä)$/i;
export const NO = /^(no|nein|non|não|nee|nie|nej|nei|ei)$/i;
const FIRST_NAME = /^((first|given)[ _]?name(s|\(s\))?|forenames?|vorname|nombre|pr[eé]nom|nome|voornaam)$/i;
const LAST_NAME = /^((last|family)[ _]?name|surname|nachname|apellido\(?s?\)?|nom|cognome|achternaam)$/i;
const FULL_NAME = /^(((full|student|learner)[ _]?)?name|student|learner|vollständiger name|nom(bre|e)? completo?)$/i;
const LEARNER_ID = /^((sis )?(user|student|login|org ?defined|moodle|canvas)[ _]?)?id( number)?$|^student number$/i;
const ACCOUNT =
  /^(e-?mail([ _-]add?resse?)?|(\w+[ _])?user[ _]?name|roster_\w+|display id|login|sid|net ?id|matrikelnummer)$/i;
const PARTICIPANT = /^identifi(er|ant|cador|cativo)$/i;
/** Unlike `Essay max`, these titles do not name an assignment. */
const OWN_MAXIMUM = /^(max(imum|\.)?( (grade|points|score))?|out of|points[ _](possible|available)|bestwertung)$/i;
const EDITABLE = /^grade can be changed$/i;
const FEEDBACK =
  /^(feedback (comments|als kommentar|par commentaires)|coment[aá]rios de (retroalimentación|feedback)|commenti)$/i;

/**
 * Detects the layout of a Moodle or Canvas gradebook. Other formats work if `prefix` names the points column.
 */
export function detectColumns(rows: readonly (readonly Cell[])[], maximumRows: MaximumRows, prefix?: string): Columns {
  const header = (rows[0] ?? []).map(({ text }) => withPlainSpaces(text));
  if (header.length < 2)
    throw new UsageError(
      'this is not a usable gradebook: it has no row of column titles. Export it from your LMS as CSV',
    );
  const pointsPossibleRow = rows.findIndex(isPointsPossible);
  const isCanvas = isCanvasExport(rows);
  const points = findPointsColumn(
    header,
    isCanvas ? (column) => !/read.?only/i.test(rows[pointsPossibleRow]?.[column]?.text ?? '') : () => true,
    isCanvas,
    prefix,
  );
  const surname = header.findIndex((title) => LAST_NAME.test(title));
  const first = header.findIndex((title) => FIRST_NAME.test(title));
  const mayIdentify = isIdentity(header[points]!) || (points === 0 && !GRADE.test(header[0]!));
  if (mayIdentify && rows.slice(1).some((row) => /\p{L}{3}/u.test(row[points]?.text ?? '')))
    throw new UsageError(`the column "${header[points]}" identifies learners; use --column to name the points column`);
  const section = header.indexOf('Section');
  const firstGradeColumn = header.findIndex((title) => GRADE.test(title) || ASSIGNMENT.test(title));
  const identityEnd = Math.min(...[section, points, firstGradeColumn].filter((column) => column !== -1));
  const statedAbove =
    rows[pointsPossibleRow]?.[points]?.text ??
    maximumIn(maximumRows.above, points) ??
    OUT_OF.exec(header[points]!)?.[1];
  const maximumColumn = !isCanvas && statedAbove === undefined ? findMaximumColumn(rows, points) : undefined;
  const outOf = statedAbove ?? (maximumColumn === undefined ? maximumIn(maximumRows.below, points) : undefined);
  if (isMoodle(rows) && (header.some((title) => SCALE.test(title)) || isScaleList(rows, points + 1))) {
    throw new UsageError(
      `"${header[points]}" uses a scale, so Moodle would ignore points on upload. ` +
        'Set the grade type to Point and export it again, or use --csv and enter the grades manually',
    );
  }
  if (/^\(.*\)$/.test(outOf?.trim() ?? '')) {
    throw new UsageError(
      `"${header[points]}" is read-only, so Canvas would ignore it on upload; use --column to pick an assignment`,
    );
  }
  const sample = isCanvas || outOf?.includes(',') ? outOf : rows[1]?.[maximumColumn ?? points + 1]?.text.trim();
  const firstRow = pointsPossibleRow === -1 ? 1 : pointsPossibleRow + 1;
  const fullName = header.findIndex(
    (title, column) => FULL_NAME.test(title) && /^[^\d@]+$/.test(rows[firstRow]?.[column]?.text ?? ''),
  );
  let name = fullName;
  if (first !== -1 && surname !== -1) name = first;
  else if (fullName === -1)
    name = isCanvas ? Math.max(0, header.indexOf('Student')) : findNameColumn(rows, identityEnd);
  return {
    firstRow,
    name,
    surname: first !== -1 && surname !== -1 ? surname : undefined,
    identityColumns: [...header.keys()].filter(
      (column) => column !== maximumColumn && (column < identityEnd || isIdentity(header[column]!)),
    ),
    internal: findInternalIdColumn(rows, maximumColumn !== undefined),
    titles: header,
    points,
    title: header[points]!,
    maximumColumn,
    outOf,
    editable: isMoodle(rows) ? findEditableColumn(rows, points) : undefined,
    feedback: isMoodle(rows) ? columnsTitled(rows, FEEDBACK).find((column) => column !== points) : undefined,
    usesDecimalComma: /^[\d.\s]+,(\d\d?|\d{4,})$/.test(sample ?? ''),
  };
}

export function isCanvasExport(rows: readonly (readonly Cell[])[]): boolean {
  const header = (rows[0] ?? []).map(({ text }) => withPlainSpaces(text));
  return rows.some(isPointsPossible) || (header.includes('Section') && header.some((title) => ASSIGNMENT.test(title)));
}

/** Canvas translates this label, but the row is always near the top, indented, and has no student ID. */
export function isPointsPossible(row: readonly Cell[], index: number): boolean {
  if (index === 0) return false;
  const [label, id] = row.map(({ text }) => text);
  if (
    POINTS_POSSIBLE.test(withPlainSpaces(label ?? '')) ||
    row.some(({ text }) => withPlainSpaces(text) === 'Points Possible')
  )
    return true;
  return index <= 2 && /^\s{4}\S/.test(label ?? '') && id === '';
}

export function isScoreTitle(title: string): boolean {
  return GRADE.test(title);
}

export function isAccountOrId(title: string): boolean {
  return LEARNER_ID.test(title) || ACCOUNT.test(title);
}

export function isIdentity(title: string): boolean {
  return [FIRST_NAME, LAST_NAME, FULL_NAME, LEARNER_ID, ACCOUNT, PARTICIPANT].some((pattern) => pattern.test(title));
}

/** A general title such as `Max` describes the scores on its left, if there are any. */
function followsOtherScores(rows: readonly (readonly Cell[])[], column: number, points: number): boolean {
  const [title = '', ...cells] = rows.map((row) => row[column - 1]?.text.trim() ?? '');
  if (column - 1 === points || isIdentity(title) || /^(section|group|team)$/i.test(title)) return false;
  return cells.some((text) => /^\d{1,3}([.,]\d+)?$/.test(text));
}

function columnsTitled(rows: readonly (readonly Cell[])[], title: RegExp): number[] {
  return rows[0]!.flatMap(({ text }, column) => (title.test(withPlainSpaces(text)) ? [column] : []));
}

/** A title that names the assignment wins, then the next column, then the only general title. */
function findMaximumColumn(rows: readonly (readonly Cell[])[], points: number): number | undefined {
  const titles = rows[0]!.map(({ text }) => withPlainSpaces(text));
  const names = [titles[points]!, titles[points]!.replace(/ (points|pts|score)$/i, '')];
  const named = titles.findIndex((title) =>
    names.some((name) => title.startsWith(name) && OWN_MAXIMUM.test(title.slice(name.length).replace(/^\W+|\)$/g, ''))),
  );
  if (named !== -1) return named;
  const general = columnsTitled(rows, OWN_MAXIMUM).filter((column) => !followsOtherScores(rows, column, points));
  if (general.length === 1 && !MAXIMUM.test(titles[points + 1] ?? '')) return general[0];
  return isMaximum(rows, points + 1) ? points + 1 : undefined;
}

/** In place of a maximum, Moodle lists the options of a scale in every row, one per line. */
function isScaleList(rows: readonly (readonly Cell[])[], column: number): boolean {
  const cells = rows.slice(1).flatMap((row) => row[column]?.text ?? []);
  return cells.length > 1 && cells.every((text) => text.includes('\n') && text === cells[0]);
}

/** In languages whose title is not known, it follows the maximum, or the marking workflow state if there is one. */
function findEditableColumn(rows: readonly (readonly Cell[])[], points: number): number | undefined {
  const candidates = [...columnsTitled(rows, EDITABLE), points + 2, points + 3];
  return candidates.find((column) => [YES, NO].some((word) => word.test(rows[1]?.[column]?.text ?? '')));
}

/** In any language, Moodle's rows begin like "Participant 11". */
function isMoodle(rows: readonly (readonly Cell[])[]): boolean {
  return /^\D{3,}\d+$/.test(rows[1]?.[participantColumn(rows)]?.text ?? '');
}

function participantColumn(rows: readonly (readonly Cell[])[]): number {
  return columnsTitled(rows, PARTICIPANT)[0] ?? 0;
}

function findInternalIdColumn(rows: readonly (readonly Cell[])[], hasMaximum: boolean): Columns['internal'] {
  const header = rows[0]!.map(({ text }) => withPlainSpaces(text));
  if (header.includes('ID') && header.includes('Section')) return { system: 'canvas', column: header.indexOf('ID') };
  return hasMaximum && isMoodle(rows) ? { system: 'moodle', column: participantColumn(rows) } : undefined;
}

/** Distinguishes a column of maximum points from another assignment's grades. */
function isMaximum(rows: readonly (readonly Cell[])[], column: number): boolean {
  const [title = '', first = '', ...others] = rows.flatMap((row) => row[column]?.text.trim() ?? []);
  if (MAXIMUM.test(title)) return isMoodle(rows) || /^max(imum)?\b/i.test(title) || /^\d+([.,]\d+)?$/.test(first);
  // In Moodle's worksheet, every row has the same maximum.
  return isMoodle(rows) && /^\d+([.,]\d+)?$/.test(first) && others.every((text) => text === first || text === '');
}

/** Picks the first column whose value has no digits and is not an email address. */
function findNameColumn(rows: readonly (readonly Cell[])[], identityEnd: number): number {
  // With anonymous marking, Moodle's worksheet has no names: the status follows the participant number.
  if (isMoodle(rows) && STATUS.test(rows[0]![1]!.text)) return participantColumn(rows);
  const others = [STATUS, EDITABLE].flatMap((title) => columnsTitled(rows, title));
  for (let column = 0; column < identityEnd; column++)
    if (!others.includes(column) && /^[^\d@]+$/.test(rows[1]?.[column]?.text ?? '')) return column;
  return [FULL_NAME, PARTICIPANT, ACCOUNT, LEARNER_ID].flatMap((title) => columnsTitled(rows, title))[0] ?? 0;
}

/** The columns that `--column` may mean. */
export function columnsNamed(header: readonly string[], prefix: string): number[] {
  const all = [...header.keys()];
  const query = withPlainSpaces(prefix).toLowerCase();
  const exact = all.filter((column) => header[column]!.toLowerCase() === query);
  const begun = all.filter((column) => header[column]!.toLowerCase().startsWith(query));
  // Of `Gossip points` and `Gossip max`, only the first can be meant.
  const scores = begun.filter((column) => !OWN_MAXIMUM.test(header[column]!.slice(query.length).trim()));
  // A two-row header is joined, so the assignment's name may follow that of its category.
  const ending = all.filter((column) => header[column]!.toLowerCase().endsWith(` ${query}`));
  return [exact, scores, begun].find((columns) => columns.length > 0) ?? ending;
}

function findPointsColumn(
  header: readonly string[],
  isWritable: (column: number) => boolean,
  isCanvas: boolean,
  prefix?: string,
): number {
  const all = [...header.keys()];
  const titles = (columns: readonly number[]): string => columns.map((column) => `"${header[column]}"`).join(', ');
  if (prefix !== undefined) {
    const [found, ...others] = columnsNamed(header, prefix);
    if (found === undefined || others.length > 0)
      throw new UsageError(
        `--column ${prefix}: ${found === undefined ? 'no' : 'more than one'} match among the columns ${titles(all)}`,
      );
    return found;
  }
  const [found, ...others] = all.filter((column) =>
    isCanvas ? ASSIGNMENT.test(header[column]!) && isWritable(column) : GRADE.test(header[column]!),
  );
  if (found === undefined || others.length > 0) {
    const choices = titles(found === undefined ? all : [found, ...others]);
    throw new UsageError(`which column should get the points? Pass --column with the start of its name: ${choices}`);
  }
  return found;
}
