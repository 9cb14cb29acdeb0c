/** Cards as HTML. cards.css has their styles. */
import { cardTitle, isChanged, type Card } from '../../../src/recording/cards/card.ts';
import { markerOf } from '../../../src/recording/views/roles.ts';
import { el } from './controls.ts';

export function renderCard(card: Card, title = cardTitle(card)): HTMLElement {
  const name = el('b', {}, title);
  return el('div', { class: card.isDown === true ? 'node-card down' : 'node-card' }, name, ...renderEntries(card));
}

export function renderEntries({ entries }: Card): HTMLElement[] {
  return entries.map((entry) => {
    const hue = entry.role === undefined ? '' : entry.role === 'empty' ? 'gray' : markerOf(entry.role).hue;
    return el(isChanged(entry) ? 'mark' : 'span', { 'data-hue': hue }, entry.text);
  });
}
