/** Decides whose row an upload is. Once its known wrapping is removed, all that remains must fit exactly one. */
import { withoutExtension } from '../archives/limits.ts';
import type { SubmissionResult } from '../scoring/result-format.ts';
import { isGenericName } from '../submissions/group-by-name.ts';
import type { Columns } from './detect-columns.ts';
import { nameIn, SYSTEMS_WITH_INTERNAL_IDS } from './match-keys.ts';
import { formOf, wordsOf } from './name-forms.ts';
import type { Roster, Row } from './roster.ts';

export type Claim =
  /** `isByIdOnly`: Canvas has put a group's name beside one member's ID. */
  | { readonly kind: 'lms-id' | 'name'; readonly row: Row; readonly isByIdOnly?: true }
  | { readonly kind: 'uncertain'; readonly likely: readonly Row[]; readonly reason: string | undefined };

export interface Gradebook {
  readonly roster: Roster;
  readonly columns: Columns;
}

const MAX_LISTED_ROWS = 3;
/** Sakai puts each learner's files in a folder of this name. */
const ATTACHMENTS = 'submission attachment s';

/** The name without the ID that the grader adds to tell namesakes apart. */
export function nameOf({ name, id }: SubmissionResult): string {
  return id === undefined ? name : name.replace(` (${id})`, '');
}

/** `withId` has the rows with the ID that an LMS has given the upload. */
export function claimRow(result: SubmissionResult, withId: readonly Row[], gradebook: Gradebook): Claim {
  const { roster, columns } = gradebook;
  if (result.id === undefined) return claimByPath(result.name, gradebook);
  const named = roster.rowsFitting(nameOf(result));
  const isSameSystem = result.system !== undefined && result.system === columns.internal?.system;
  const isInstitutional = result.system !== undefined && !SYSTEMS_WITH_INTERNAL_IDS.has(result.system);
  const [row] = withId;
  if (row !== undefined) {
    const agreeing = withId.filter((each) => named.includes(each) || isLabelOf(each, result, gradebook));
    if (agreeing.length > 0) return onlyOne('lms-id', agreeing, columns);
    // Such an ID names one person, whom two systems may call Will and William Adams. Canvas may name their group.
    if ((isSameSystem || isInstitutional) && named.length === 0 && withId.length === 1) {
      if (roster.sharesWordOfName(row, nameOf(result)) && result.system !== 'canvas') return { kind: 'lms-id', row };
      if (result.system === 'canvas') return { kind: 'lms-id', row, isByIdOnly: true };
    }
    return uncertain([...withId, ...named], `in the gradebook, ${result.id} is ${nameIn(row, columns)}`);
  }
  if (result.system === 'canvas' && result.id.startsWith('anon_')) {
    return uncertain([], "anonymous: Canvas's gradebook has no anonymous IDs, so enter it in SpeedGrader");
  }
  if (named.length === 0) return closest(nameOf(result), gradebook);
  const hasOtherId = isSameSystem || (isInstitutional && named.some((each) => roster.hasIdLike(each, result.id!)));
  if (hasOtherId) return uncertain(named, 'the gradebook lists this name with a different ID');
  return onlyOne('name', named, columns);
}

/** The owner is the last part of the path that says anything. The folders above it are groups or classes. */
function claimByPath(path: string, gradebook: Gradebook): Claim {
  const { roster, columns } = gradebook;
  const parts = path.split('/').map((part) => withoutExtension(part).replace(/ ?\(\d{1,2}\)$/, ''));
  const saysNothing = (part: string): boolean =>
    (isGenericName(part) || formOf(part) === ATTACHMENTS) && roster.rowsFitting(part).length === 0;
  while (parts.length > 1 && saysNothing(parts.at(-1)!)) parts.pop();
  const owner = parts.pop()!;
  const fitting = roster.rowsFitting(owner);
  if (fitting.length === 0) return closest(path, gradebook);
  const inFolders = parts.flatMap((folder) => roster.rowsFitting(folder));
  const isWholeName = fitting.some((row) => formOf(nameIn(row, columns)) === formOf(owner));
  const sharing = isWholeName ? [] : roster.rowsWithPartOfName(owner);
  return onlyOne('name', [...new Set([...fitting, ...inFolders, ...sharing])], columns);
}

/** Whether an LMS has made the upload's name from this row, in a way that is more than a spelling of its name. */
function isLabelOf(row: Row, result: SubmissionResult, { roster, columns }: Gradebook): boolean {
  const forms = roster.nameFormsOf(row);
  const label = formOf(nameOf(result));
  if (forms.length === 0 || nameOf(result) === result.id) return true;
  // A Canvas quiz drops every letter that is not ASCII, and a name's last digits run into the ID.
  const letters = (text: string): string => text.replaceAll(/[^a-z]/g, '');
  if (result.system === 'canvas') return forms.some((form) => letters(form) === letters(label));
  if (result.system !== 'moodle') return false;
  // With anonymous marking, Moodle has its word for "participant" in place of a name.
  const participant = wordsOf(row[columns.internal?.column ?? -1]?.text.replaceAll(/\d/g, '') ?? '').join('');
  return [participant, 'participant'].includes(label.replaceAll(/[\d ]/g, ''));
}

function onlyOne(kind: 'lms-id' | 'name', rows: readonly Row[], columns: Columns): Claim {
  return rows.length === 1
    ? { kind, row: rows[0]! }
    : uncertain(rows, `${rows.length} rows match${listed(rows, columns)}`);
}

function closest(text: string, { roster, columns }: Gradebook): Claim {
  const rows = roster.closestRows(text);
  if (rows.length === 0 || rows.length > MAX_LISTED_ROWS) return uncertain([], undefined);
  const names = rows.map((row) => nameIn(row, columns));
  return uncertain(rows, `closest ${rows.length === 1 ? 'row' : 'rows'}: ${names.join(' or ')}`);
}

function listed(rows: readonly Row[], columns: Columns): string {
  const names = new Set(rows.map((row) => nameIn(row, columns)));
  return names.size > MAX_LISTED_ROWS || names.size < rows.length ? '' : `: ${[...names].join(' or ')}`;
}

function uncertain(likely: readonly Row[], reason: string | undefined): Claim {
  return { kind: 'uncertain', likely, reason };
}
