import { UsageError } from '../../terminal/usage.ts';
import type { Cell } from './cells.ts';

/** Where in a sheet to look, and where to write. */
export interface Columns {
  /** The first row with a person in it. */
  readonly firstRow: number;
  readonly name: number;
  /** Where the two parts of a name have a column each. */
  readonly surname?: number;
  /** The columns that say who it is. */
  readonly people: readonly number[];
  /** The column with the ids that the system which wrote the sheet has for itself. */
  readonly internal?: { readonly system: 'moodle' | 'canvas'; readonly column: number };
  readonly titles: readonly string[];
  readonly points: number;
  readonly title: string;
  /** The column with the most points there are, or those of everybody. */
  readonly most?: number;
  readonly outOf?: string;
  /** Moodle's "Grade can be changed". It ignores an uploaded grade where this says no. */
  readonly editable?: number;
  /** Numbers in it have commas, as in much of Europe. */
  readonly hasCommas: boolean;
}

/** What Moodle calls the column of its grading worksheet, in some of its languages. */
const GRADE = /^(grade|bewertung|note|calificaci[oó]n|nota|valutazione|cijfer|ocena|betyg|karakter|arvosana)$/i;
/** `Gossip (78)`: an assignment in the gradebook of Canvas. */
const ASSIGNMENT = /\(\d+\)\s*$/;
const POINTS_POSSIBLE = /points possible/i;
/** In the title of a column: `[Total Pts: 100 Score]` of Blackboard, `<Numeric MaxPoints:100>` of Brightspace. */
const OUT_OF = /(?:\[Total Pts|MaxPoints): ?(\d+(?:[.,]\d\d?)?)[ \]>]/;
const MAXIMUM = /\b(m[aá]x|out of|possible|bestwertung)/i;
const SCALE = /^(scale|(bewertungs)?skala|barème|e?scala|schaal|asteikko)$/i;
const STATUS = /^(status|statut|estado|stato|tila)$/i;
const YES = /^(yes|ja|oui|s[iíì]|sim|tak|kyllä)$/i;
export const NO = /^(no|nein|non|não|nee|nie|nej|nei|ei)$/i;
const FIRST_NAME = /^(first ?name|vorname|nombre|pr[eé]nom|nome|voornaam)$/i;
const LAST_NAME = /^(last ?name|surname|nachname|apellido\(?s?\)?|nom|cognome|achternaam)$/i;

/** Finds them in a sheet of Moodle or Canvas, or, if a column is named, in any other. */
export function columnsIn(rows: readonly (readonly Cell[])[], wanted?: string): Columns {
  const head = (rows[0] ?? []).map(({ text }) => text.trim());
  if (head.length < 2)
    throw new UsageError(
      'this is not a usable gradebook: its first line has no columns. Export it from your LMS as CSV',
    );
  const possible = rows.findIndex(isPointsPossible);
  const isCanvas = possible !== -1 || head.includes('Section');
  const points = pointsIn(
    head,
    isCanvas ? (column) => !/read.?only/i.test(rows[possible]?.[column]?.text ?? '') : () => true,
    isCanvas,
    wanted,
  );
  const surname = head.findIndex((title) => LAST_NAME.test(title));
  const first = head.findIndex((title) => FIRST_NAME.test(title));
  if ([0, first, surname].includes(points) && rows.slice(1).some((row) => /\p{L}{3}/u.test(row[points]?.text ?? '')))
    throw new UsageError(`the column "${head[points]}" identifies learners; use --column to name the points column`);
  const section = head.indexOf('Section');
  const numbers = head.findIndex((title) => GRADE.test(title) || ASSIGNMENT.test(title));
  const until = section !== -1 ? section : Math.min(points, numbers === -1 ? points : numbers);
  const next = rows[1]?.[points + 1]?.text.trim() ?? '';
  const outOf = rows[possible]?.[points]?.text ?? OUT_OF.exec(head[points]!)?.[1];
  if (isMoodle(rows) && (SCALE.test(head[points + 1] ?? '') || isScaleList(rows, points + 1))) {
    throw new UsageError(
      `"${head[points]}" uses a scale, so Moodle would ignore points on upload. ` +
        'Set the grade type to Point and export it again, or use --csv and enter the grades manually',
    );
  }
  if (/^\(.*\)$/.test(outOf?.trim() ?? '')) {
    throw new UsageError(
      `"${head[points]}" is read-only, so Canvas would ignore it on upload; use --column to pick an assignment`,
    );
  }
  const most = !isCanvas && outOf === undefined && isMaximum(rows, points + 1) ? points + 1 : undefined;
  return {
    firstRow: possible === -1 ? 1 : possible + 1,
    // Moodle's worksheet begins with a number, and the name comes after it.
    name: first !== -1 && surname !== -1 ? first : isCanvas ? 0 : nameIn(rows, until),
    surname: first !== -1 && surname !== -1 ? surname : undefined,
    people: [...head.keys()].filter((column) => column < until),
    internal: internalIn(rows, most !== undefined),
    titles: head,
    points,
    title: head[points]!,
    most,
    outOf,
    editable: isMoodle(rows) ? editableIn(rows, points) : undefined,
    hasCommas: /^[\d.\s]+,(\d\d?|\d{4,})$/.test((isCanvas ? outOf : next) ?? ''),
  };
}

/** Canvas translates this label, but the row is always near the top, indented, and has no student ID. */
function isPointsPossible([label, id]: readonly Cell[], index: number): boolean {
  const text = label?.text ?? '';
  return POINTS_POSSIBLE.test(text) || (index <= 2 && /^ {4}\S/.test(text) && id?.text === '');
}

/** In place of a maximum, Moodle lists the options of a scale in every row, one per line. */
function isScaleList(rows: readonly (readonly Cell[])[], column: number): boolean {
  const cells = rows.slice(1).flatMap((row) => row[column]?.text ?? []);
  return cells.length > 1 && cells.every((text) => text.includes('\n') && text === cells[0]);
}

/** It follows the maximum, or the marking workflow state if there is one. */
function editableIn(rows: readonly (readonly Cell[])[], points: number): number | undefined {
  return [points + 2, points + 3].find((column) => [YES, NO].some((word) => word.test(rows[1]?.[column]?.text ?? '')));
}

/** In any language, Moodle's rows begin like "Participant 11". */
function isMoodle(rows: readonly (readonly Cell[])[]): boolean {
  return /^\D{3,}\d+$/.test(rows[1]?.[0]?.text ?? '');
}

function internalIn(rows: readonly (readonly Cell[])[], hasMaximum: boolean): Columns['internal'] {
  const head = rows[0]!.map(({ text }) => text.trim());
  if (head.includes('ID') && head.includes('Section')) return { system: 'canvas', column: head.indexOf('ID') };
  return hasMaximum && isMoodle(rows) ? { system: 'moodle', column: 0 } : undefined;
}

/** Has this column the most points there are, and not those of another assignment? */
function isMaximum(rows: readonly (readonly Cell[])[], column: number): boolean {
  const [title = '', first = '', ...others] = rows.flatMap((row) => row[column]?.text.trim() ?? []);
  if (MAXIMUM.test(title)) return isMoodle(rows) || /^max(imum)?\b/i.test(title) || /^\d+([.,]\d+)?$/.test(first);
  // In Moodle's worksheet, all have the same maximum.
  return isMoodle(rows) && /^\d+([.,]\d+)?$/.test(first) && others.every((text) => text === first || text === '');
}

/** The first column with words, and no number, in it. */
function nameIn(rows: readonly (readonly Cell[])[], until: number): number {
  // With anonymous marking, Moodle's worksheet has no names: the status follows the participant number.
  if (isMoodle(rows) && STATUS.test(rows[0]![1]!.text)) return 0;
  for (let column = 0; column < until; column++) if (/^[^\d@]+$/.test(rows[1]?.[column]?.text ?? '')) return column;
  return 0;
}

function pointsIn(
  head: readonly string[],
  isOpen: (column: number) => boolean,
  isCanvas: boolean,
  wanted?: string,
): number {
  const all = [...head.keys()];
  const listed = (columns: readonly number[]): string => columns.map((column) => `"${head[column]}"`).join(', ');
  if (wanted !== undefined) {
    const plain = wanted.trim().toLowerCase();
    const exact = all.filter((column) => head[column]!.toLowerCase() === plain);
    const [found, ...others] =
      exact.length > 0 ? exact : all.filter((column) => head[column]!.toLowerCase().startsWith(plain));
    if (found === undefined || others.length > 0)
      throw new UsageError(
        `--column ${wanted}: ${found === undefined ? 'no' : 'more than one'} match among the columns ${listed(all)}`,
      );
    return found;
  }
  const [found, ...others] = all.filter((column) =>
    isCanvas ? ASSIGNMENT.test(head[column]!) && isOpen(column) : GRADE.test(head[column]!),
  );
  if (found === undefined || others.length > 0) {
    const open = listed(found === undefined ? all : [found, ...others]);
    throw new UsageError(`which column should get the points? Pass --column with the start of its name: ${open}`);
  }
  return found;
}
