/** An incident's dashboard, counters, logs and keys. They come from learner code, so they are inserted as text. */
import { button, el } from '../../../canvas/dom.ts';
import {
  evidencePage,
  VIEWS,
  filterLines,
  type IncidentPage,
  type View,
} from '../../../../src/course/incidents/pages.ts';
import { BY_NODE, COUNTERS, type Evidence, type Order, type Table } from '../../../../src/course/incidents/tables.ts';
import { renderCharts } from './dashboard.ts';
import { capitalized } from '../../../../src/platform/text/sentence.ts';

const SORT_HELP = 'Click a column to sort by it.';

export function renderTable({ headings, rows }: Table, heading = (text: string) => el('th', {}, text)): HTMLElement {
  const body = rows.map((row) => el('tr', {}, ...row.map((cell) => el('td', {}, cell))));
  const table = el('table', {}, el('thead', {}, el('tr', {}, ...headings.map(heading))), el('tbody', {}, ...body));
  return el('div', { class: 'figures', tabindex: '0' }, table);
}

/** A list of the nodes, after a first option that stands for something else. */
export function nodeList({ counters }: Evidence, label: string, ...first: string[]): HTMLSelectElement {
  const nodes = counters.map((_, node) => el('option', { value: String(node) }, `Node ${node}`));
  return el('select', { 'aria-label': label }, ...first.map((text) => el('option', { value: '' }, text)), ...nodes);
}

/** A remedy's run over the incident's, in place of the evidence. */
export function renderRemedy({ title, dashboard }: IncidentPage, close: () => void): HTMLElement[] {
  const { remedyAt } = dashboard!;
  const start = remedyAt === 1 ? 'It applies from the start.' : `The dotted line marks its start, at ${remedyAt} s.`;
  return [
    el('div', { class: 'row wrap' }, el('b', {}, title), button('Back to the evidence', close, 'link')),
    el(
      'div',
      { class: 'content' },
      ...renderCharts(dashboard!),
      el('p', { class: 'dim' }, `Gray is the incident, and the curve is the remedy. ${start}`),
    ),
  ];
}

export function renderEvidence(evidence: Evidence): HTMLElement[] {
  let view: View = VIEWS[0];
  let order: Order = BY_NODE;
  const content = el('div', { class: 'content' });
  const nodes = nodeList(evidence, 'Node', 'All nodes');
  const filter = el('input', { type: 'search', placeholder: 'Filter', 'aria-label': 'Filter' });
  const tabs = VIEWS.map((name) =>
    button(capitalized(name), () => {
      view = name;
      show();
    }),
  );

  function sortable(name: string): HTMLTableCellElement {
    const by = name as Order['by'];
    const sort = button(name, () => {
      order = { by, isAscending: order.by === by ? !order.isAscending : by === 'node' };
      show();
      content.querySelector<HTMLElement>('[aria-sort] button')?.focus();
    });
    if (by !== 'node') sort.title = COUNTERS[by];
    return el('th', order.by === by ? { 'aria-sort': order.isAscending ? 'ascending' : 'descending' } : {}, sort);
  }

  function show(): void {
    for (const [index, tab] of tabs.entries()) tab.ariaPressed = String(VIEWS[index] === view);
    const node = nodes.value === '' ? undefined : Number(nodes.value);
    const page = evidencePage(evidence, view, { node, order, isWholeLog: filter.value !== '' });
    const { dashboard, table, lines, notes = [] } = page;
    const note = (text: string): HTMLElement => el('p', { class: 'dim' }, text);
    nodes.hidden = table !== undefined;
    filter.hidden = lines === undefined;
    if (dashboard !== undefined) return content.replaceChildren(...renderCharts(dashboard), ...notes.map(note));
    if (table !== undefined) {
      const figures = renderTable(table, sortable);
      figures.append(...notes.map(note));
      return content.replaceChildren(note(order.by === 'node' ? SORT_HELP : page.title), figures);
    }
    const text = filterLines(lines!, filter.value).join('\n') || 'Nothing matches.';
    content.replaceChildren(...notes.map(note), el('pre', { tabindex: '0' }, text));
  }

  nodes.onchange = show;
  filter.oninput = show;
  show();
  return [el('div', { class: 'row wrap' }, el('div', { class: 'segments' }, ...tabs), nodes, filter), content];
}
