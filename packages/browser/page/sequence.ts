/** Draws sequence diagrams: a column for each node, with time running downward. */
import { el } from '../../canvas/dom.ts';
import type { NodeId } from '../../../src/gossip/types.ts';
import type { Row, Sequence } from '../../../src/view/sequence/diagram.ts';

const FATES = { arrives: '', lost: 'lost', leaves: 'still in flight', comes: 'arrives late' };

export function renderSequence({ nodes, rows }: Sequence): HTMLElement {
  // Each node has two grid columns, and its lifeline runs between them.
  const lifeline = (node: NodeId): number => 2 * nodes.indexOf(node) + 2;
  const atNode = (node: NodeId, className: string, text: string): HTMLElement =>
    el('span', { class: className, style: `grid-column: ${lifeline(node) - 1} / span 2` }, text);

  function marksOf(row: Row): HTMLElement[] {
    const marks: HTMLElement[] = [];
    if ('from' in row) {
      const [from, to] = [lifeline(row.from), lifeline(row.to)];
      const className = `arrow ${row.fate} ${to < from ? 'leftward' : ''}`;
      marks.push(el('span', { class: className, style: `grid-column: ${from} / ${to}` }, el('span', {}, row.text)));
    } else if (row.text !== '') {
      marks.push(atNode(row.node, 'note', row.text.replace(/^\* /, '')));
    }
    return marks;
  }

  const names = nodes.map((node) => atNode(node, 'name', `node ${node}`));
  const head = el('div', { class: 'head' }, el('span', { class: 'round' }, 'round'), el('div', {}, ...names));
  const events = rows.map((row, index) =>
    el(
      'div',
      { class: 'event', role: 'img', 'aria-label': describeRow(row) },
      el('span', { class: 'round' }, row.round === rows[index - 1]?.round ? '' : String(row.round)),
      el('div', {}, ...marksOf(row)),
    ),
  );
  const attributes = { role: 'group', 'aria-label': 'Sequence diagram', tabindex: '0' };
  return el('div', { ...attributes, class: 'sequence', style: `--nodes: ${nodes.length}` }, head, ...events);
}

function describeRow(row: Row): string {
  const place = 'from' in row ? [`from node ${row.from} to node ${row.to}`, FATES[row.fate]] : [`at node ${row.node}`];
  return [`Round ${row.round}`, row.text, ...place].filter(Boolean).join(', ');
}
