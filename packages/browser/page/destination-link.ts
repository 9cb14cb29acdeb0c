import { articles } from 'generated:page';
import { button, el } from '../../canvas/dom.ts';
import type { Destination } from '../../../src/learner/model/course-map.ts';
import { emit } from './events.ts';

/** Steps and incidents have addresses. The other pages open over the current one, so the learner keeps their place. */
export function linkTo(to: Destination, label: string): HTMLElement {
  if (to.kind === 'step') return el('a', { href: `#${to.step.number}` }, label);
  if (to.kind !== 'incident') return button(label, () => emit('pageChosen', to));
  return el('a', { href: `#${articles.find(({ incident }) => incident?.id === to.incident.id)!.id}` }, label);
}
