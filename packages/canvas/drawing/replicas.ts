/** Step 10's replicas side by side, for the browser edition and the deck. cards.css has the styles. */
import { keyEntries, replicaTitle, type ReplicaFrame } from '../../../src/recording/replicas/frame.ts';
import { renderCard } from './cards.ts';
import { el } from './controls.ts';

const KEY_ROWS = 6;

export function renderReplicas({ cards }: ReplicaFrame): HTMLElement {
  const boxes = cards.map((card) => {
    const box = renderCard({ ...card, entries: keyEntries(card, KEY_ROWS) }, replicaTitle(card));
    box.firstElementChild!.after(el('strong', {}, card.shows));
    box.dataset['state'] = card.state ?? '';
    return box;
  });
  return el('div', { class: 'replicas' }, ...boxes);
}
