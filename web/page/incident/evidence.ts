/** An incident's counters, logs and keys. Everything in them comes from learner code, so it is inserted as text. */
import { button, el } from '../../../src/canvas/draw/controls.ts';
import {
  BY_NODE,
  COUNTERS,
  counterTable,
  describeZeros,
  keyLines,
  logLines,
  type Evidence,
  type Order,
  type Table,
} from '../../../src/course/incidents/tables.ts';

const SORT_HELP = 'Click a column to sort by it. Acks are in ms, and traffic is in kB/s.';
const VIEWS = ['Counters', 'Logs', 'Keys'] as const;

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

export function renderEvidence(evidence: Evidence): HTMLElement[] {
  let view: (typeof VIEWS)[number] = 'Counters';
  let order: Order = BY_NODE;
  const content = el('div', { class: 'content' });
  const nodes = nodeList(evidence, 'Node', 'All nodes');
  const filter = el('input', { type: 'search', placeholder: 'Filter', 'aria-label': 'Filter' });
  const tabs = VIEWS.map((name) =>
    button(name, () => {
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
    for (const tab of tabs) tab.ariaPressed = String(tab.textContent === view);
    for (const control of [nodes, filter]) control.hidden = view === 'Counters';
    if (view === 'Counters') {
      const meaning = order.by === 'node' ? SORT_HELP : `${order.by}: ${COUNTERS[order.by]}.`;
      const note = el('p', { class: 'dim' }, `${meaning} ${describeZeros(evidence)}`);
      return content.replaceChildren(note, renderTable(counterTable(evidence, order), sortable));
    }
    const node = nodes.value === '' ? undefined : Number(nodes.value);
    const scope = node ?? (filter.value === '' ? 'overview' : 'all');
    const lines = view === 'Keys' ? keyLines(evidence, node) : logLines(evidence, scope);
    const text = lines.filter((each) => each.includes(filter.value)).join('\n') || 'Nothing matches.';
    const isOverview = view === 'Logs' && scope === 'overview';
    const note = isOverview ? [el('p', { class: 'dim' }, 'Choose a node or a filter to see routine events too.')] : [];
    content.replaceChildren(...note, el('pre', { tabindex: '0' }, text));
  }

  nodes.onchange = show;
  filter.oninput = show;
  show();
  return [el('div', { class: 'row wrap' }, el('div', { class: 'segments' }, ...tabs), nodes, filter), content];
}
