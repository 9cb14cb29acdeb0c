/** The table of the course's ending, for the browser edition and the deck. */
import { cellsOf, DAY_COLUMNS, MARKS_HEADING, marksOf, type DayRow } from '../../../src/course/claims/bad-day.ts';
import { SEEDS } from '../../../src/course/claims/decision.ts';
import { el } from './controls.ts';
import { renderMarks } from './trials.ts';

/** `current` is the row that the conclusion is about. */
export function renderDays(rows: readonly DayRow[], current: DayRow): HTMLElement {
  const headings = [MARKS_HEADING.join(' '), ...DAY_COLUMNS.map(({ title }) => title)];
  function renderRow(row: DayRow): HTMLElement {
    const marks = marksOf(row);
    const count = marks.length === SEEDS.length ? `${marks.filter(Boolean).length} of ${SEEDS.length}` : '';
    return el(
      'tr',
      row === current ? { 'aria-current': 'true' } : {},
      el('th', { scope: 'row' }, el('div', {}, row.label), renderMarks(marks), el('small', {}, count)),
      ...cellsOf(row).map((cell) => el('td', {}, cell)),
    );
  }
  const heading = el('tr', {}, ...headings.map((text) => el('th', { scope: 'col' }, text)));
  return el('table', { class: 'trial-history days' }, heading, ...rows.map(renderRow));
}
