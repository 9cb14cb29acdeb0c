import { loadNode, loadStandalone } from '../model/code.ts';
import { parseScript, traceWalkthrough } from '../../src/canvas/model/walkthrough.ts';
import { renderCards, renderPicture } from '../../src/canvas/draw/cards.ts';
import { el } from '../../src/canvas/draw/controls.ts';
import '../../src/canvas/draw/cards.css';
import './walkthrough.css';
import { cardHeight, partOf } from '../../src/recording/walkthrough.ts';

/** The latest messages that fit between the cards and the caption. */
const MAX_MESSAGES = 7;

/**
 * The nodes' cards above a sequence diagram, one event per key press. Each event is a Reveal fragment that holds its
 * whole picture, so clickers, the speaker view and reloads need no code of their own.
 */
export class GossipWalkthrough extends HTMLElement {
  /** Resolves once the diagram, or the reason why there is none, is on the page. */
  ready: Promise<void> | undefined;

  connectedCallback(): void {
    this.ready ??= this.#render().catch((error: Error) => {
      this.prepend(el('p', { class: 'source', role: 'alert' }, `No diagram. ${error.message}`));
    });
  }

  async #render(): Promise<void> {
    const cues = parseScript(this.textContent);
    // Reveal counts fragments at startup, so the rows must exist before the step's code has loaded.
    const items = cues.map(({ caption }) => el('div', { class: 'row fragment' }, el('p', {}, caption)));
    this.replaceChildren(...items);

    // The captions describe one run. The presenter's own code may pick different peers.
    const walkthrough = await traceWalkthrough({ attributes: this, cues }, (settings) =>
      this.hasAttribute('standalone')
        ? loadStandalone(this.getAttribute('additions'))
        : loadNode(settings, 'solutions'),
    );
    for (const [index, row] of walkthrough.rows.entries()) {
      items[index]!.prepend(el('div', { class: 'picture' }, ...renderPicture(walkthrough, index, MAX_MESSAGES)));
      if (row.isProblem === true) items[index]!.querySelector('p')!.dataset['part'] = partOf(row);
    }
    const [first] = walkthrough.rows;
    if (first === undefined) return;
    const blank = { ...first, node: undefined, cards: first.cards.map(({ node }) => ({ node, entries: [] })) };
    this.prepend(el('div', { class: 'head' }, renderCards(blank, cardHeight(walkthrough))));
  }
}
