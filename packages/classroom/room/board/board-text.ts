/** The words of the progress board. */
import type { StepStatus } from '../../../../src/course/content/step-status.ts';
import type { BoardRow } from './board.ts';

/** Counts the learners with each need, in the order of the rows. */
export function summaryOf(rows: readonly BoardRow[]): string {
  const needs = [...new Set(rows.map(({ need }) => need))];
  const counts = needs.map((need) => `${rows.filter((row) => row.need === need).length} ${need}`);
  return counts.join(' · ') || 'No learners have joined yet.';
}

export function needText({ need, status }: BoardRow): string {
  return need === 'finished' && status?.state === 'caught-up' ? 'caught up' : need;
}

/** The cells for the last progress, the step, the gap, the passing tests and the failure. */
export function detailsOf({ idleSeconds, step, state, gap = '', passed, total, failure = '' }: StepStatus): string[] {
  const lastProgress = idleSeconds < 60 ? 'just now' : `${Math.floor(idleSeconds / 60)} min ago`;
  const where = [lastProgress, String(step).padStart(2, '0'), gap];
  if (state === 'broken') return [...where, '', 'the code does not run'];
  // The reference fills open gaps during a test run, so a full count would look like a finished step.
  if (state === 'writing') return [...where, '', 'this gap is not written yet'];
  return [...where, `${passed} of ${total}`, failure];
}
