import { baselineTests, isPartial, partialScores } from './explain-score.ts';
import { firstFailure, furtherOf, notesOf, type Report } from './report.ts';

/**
 * One line a person (RFC 4180). `points` is what one may enter; a step has two columns, on their own earlier
 * steps and on the workshop's. What could not be read is empty, and no 0.
 */
export function renderCsv(report: Report): string {
  const head = ['submission', 'id', 'time', 'points', 'own', 'reference', ...report.steps.flatMap(({ folder }) => [`${folder} own`, `${folder} reference`]), 'further passed', 'note', 'first failure', 'scoring', 'baseline tests'];
  const rows = report.results.map((result) => {
    const failure = firstFailure(result);
    const isRead = result.problem === undefined;
    return [
      result.name,
      result.id ?? '',
      result.time ?? '',
      result.total,
      isRead ? result.points.own : null,
      isRead ? result.points.reference : null,
      ...result.steps.flatMap(({ state, inDoubt, own, reference }) => (state === 'unread' || inDoubt ? [null, null] : [own.points, reference.points])),
      isRead ? furtherOf(result).passed : null,
      notesOf(result).join('; '),
      failure === undefined ? '' : [failure.step, failure.text.split('\n')[0]].filter((part) => part !== undefined).join(': '),
      partialScores(result.steps).join(' | '),
      baselineTests({ results: [{ ...result, steps: result.steps.filter(isPartial) }] }).join(' | '),
    ];
  });
  // Excel takes a table for UTF-8 only if it begins with this mark.
  return '\ufeff' + [head, ...rows].map((row) => row.map((cell) => (typeof cell === 'string' ? quoted(cell) : String(cell ?? ''))).join(',')).join('\r\n') + '\r\n';
}

/**
 * A text that a spreadsheet takes for a formula is told to be none: names and messages are a stranger's.
 * Wide signs (＝) count, and so does a sign behind others that nobody sees.
 */
function quoted(text: string): string {
  const start = text.replace(/^[\s\p{Default_Ignorable_Code_Point}]+/u, '').slice(0, 1).normalize('NFKC');
  const safe = /^[\t\r\n]/.test(text) || /^[=+\-@]/.test(start) ? `'${text}` : text;
  return `"${safe.replaceAll('"', '""')}"`;
}
