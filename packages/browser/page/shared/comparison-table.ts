import { el } from '../../../canvas/dom.ts';
import type { ComparisonTable } from '../../../../src/course/claims/comparison.ts';

export function renderComparison({ designs, columns, rows }: ComparisonTable): HTMLElement {
  const span = { scope: 'colgroup', colspan: String(columns.length) };
  const cellsOf = (texts: readonly string[], tag: 'th' | 'td'): HTMLElement[] =>
    texts.map((text, index) => el(tag, { class: index === 0 ? 'first' : '' }, text));
  return el(
    'table',
    { class: 'comparison' },
    el('tr', {}, el('td'), ...designs.map((design) => el('th', { ...span, class: 'first' }, design))),
    el('tr', {}, el('td'), ...designs.flatMap(() => cellsOf(columns, 'th'))),
    ...rows.map(({ label, cells }) =>
      el('tr', {}, el('th', { scope: 'row' }, label), ...cells.flatMap((figures) => cellsOf(figures, 'td'))),
    ),
  );
}
