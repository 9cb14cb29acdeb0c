import { el } from '../../../canvas/dom.ts';
import { renderReplicas } from '../../../canvas/views.ts';
import { APPLICATIONS, COUNTER, openingFrames } from '../../../../src/course/content/applications.ts';

/** The opening of one of step 10's applications, one event per key press. It has the styles of a walkthrough. */
export class GossipReplicas extends HTMLElement {
  connectedCallback(): void {
    if (this.childElementCount > 0) return;
    const application = APPLICATIONS.find(({ name }) => name === this.getAttribute('app')) ?? COUNTER;
    const rows = openingFrames(application).map((frame, index) =>
      el(
        'div',
        { class: index === 0 ? 'row' : 'row fragment' },
        // At the size of a slide, a card has no room for the store's versions. The caption says why a write won.
        renderReplicas({ ...frame, cards: frame.cards.map((card) => ({ ...card, decision: undefined })) }),
        el('p', {}, `${frame.caption} ${frame.verdict}`),
      ),
    );
    this.append(...rows);
  }
}
