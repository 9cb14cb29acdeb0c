/** Cards and walkthroughs as HTML, for the deck and the browser edition. cards.css has their styles. */
import { cardTitle, isChanged, type Card } from '../../recording/cards/card.ts';
import { markerOf } from '../../recording/views/roles.ts';
import { cardHeight, describeRow, rowsUpTo, type Row, type Walkthrough } from '../../recording/walkthrough.ts';
import { el } from './controls.ts';

export function renderCard(card: Card, title = cardTitle(card)): HTMLElement {
  const entries = card.entries.map((entry) => {
    const hue = entry.role === undefined ? '' : entry.role === 'empty' ? 'gray' : markerOf(entry.role).hue;
    return el(isChanged(entry) ? 'mark' : 'span', { 'data-hue': hue }, entry.text);
  });
  return el('div', { class: card.isDown === true ? 'node-card down' : 'node-card' }, el('b', {}, title), ...entries);
}

/** The cards after one row of a walkthrough, above at most `messages` of the latest events. */
export function renderPicture(walkthrough: Walkthrough, index: number, messages: number): HTMLElement[] {
  const row = walkthrough.rows[index]!;
  const shown = rowsUpTo(walkthrough, index)
    .filter((each) => each === row || each.label !== '')
    .slice(-messages);
  const lanes = shown.map((each, position) => renderLanes(each, shown[position - 1]));
  return [renderCards(row, cardHeight(walkthrough)), ...lanes];
}

/** Each card has room for `height` entries, so that nothing moves from row to row. */
export function renderCards({ cards, from, node }: Row, height: number): HTMLElement {
  const elements = cards.map((card) => {
    const element = renderCard(card);
    element.classList.toggle('idle', node !== undefined && card.node !== node && card.node !== from);
    return element;
  });
  return el('div', { class: 'node-cards', style: `--nodes: ${cards.length}; --entries: ${height}` }, ...elements);
}

/** One row of the sequence diagram below the cards. `previous` is the row above it. */
function renderLanes(row: Row, previous: Row | undefined): HTMLElement {
  const { from, node = 0, label, lost, round, cards } = row;
  const start = from ?? node;
  const place = `--nodes: ${cards.length}; --at: ${Math.min(start, node)}; --span: ${Math.abs(node - start)}`;
  const lanes = el('div', { class: 'lanes', role: 'img', 'aria-label': describeRow(row) || row.caption, style: place });
  if (round !== previous?.round) lanes.append(el('span', { class: 'lane-round' }, `round ${round}`));
  if (from !== undefined)
    lanes.append(el('i', { class: `flight${node < from ? ' leftward' : ''}${lost ? ' lost' : ''}` }));
  if (label !== '') lanes.append(el('span', { class: 'label' }, lost ? `${label} ✕ lost` : label));
  return lanes;
}
