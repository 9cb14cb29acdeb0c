import { loadNode, loadRuntime, loadStandalone } from '../model/code.ts';
import { el } from '../../../canvas/dom.ts';
import { Scene } from '../../../canvas/views.ts';
import { parseScript, traceWalkthrough } from '../../../canvas/runs.ts';
import './walkthrough.css';
import { frameAt, partOf, type Row } from '../../../../src/recording/walkthrough.ts';

const SIZE = { width: 620, height: 224 };

/**
 * A scene, one row per key press. Each row is a Reveal fragment that holds its finished frame, so clickers, the
 * speaker view and reloads need no code of their own.
 */
export class GossipWalkthrough extends HTMLElement {
  /** Resolves once the scene, or the reason why there is none, is on the page. */
  ready: Promise<void> | undefined;
  readonly #players = new Map<Element, () => void>();

  connectedCallback(): void {
    this.ready ??= this.#render().catch((error: Error) => {
      this.prepend(el('p', { class: 'source', role: 'alert' }, `No diagram. ${error.message}`));
    });
  }

  /** Plays the row that a key press has just revealed. */
  play(fragment: Element): void {
    this.#players.get(fragment)?.();
  }

  async #render(): Promise<void> {
    const cues = parseScript(this.textContent);
    // Reveal counts fragments at startup, so the rows must exist before the step's code has loaded.
    const items = cues.map(({ caption }) => el('div', { class: 'row fragment' }, el('p', {}, caption)));
    this.replaceChildren(...items);

    // The captions describe one run. The presenter's own code may pick different peers.
    const traced = await traceWalkthrough(
      { attributes: this, cues },
      (settings) =>
        this.hasAttribute('standalone')
          ? loadStandalone(this.getAttribute('additions'))
          : loadNode(settings, 'solutions'),
      loadRuntime,
    );
    const walkthrough = { ...traced, rows: traced.rows.map((row, index) => (index === 0 ? afterCrashes(row) : row)) };
    for (const [index, row] of walkthrough.rows.entries()) {
      const scene = new Scene(walkthrough, SIZE).show(index);
      items[index]!.prepend(scene.element);
      this.#players.set(items[index]!, () => scene.play(index));
      if (row.isProblem === true) items[index]!.querySelector('p')!.dataset['part'] = partOf(row);
    }
    const [first] = walkthrough.rows;
    if (first === undefined) return;
    // Before the first press, the nodes stand by themselves.
    const cards = frameAt(first, -1).cards.map(({ node, isDown }) => ({ node, isDown, entries: [] }));
    const blank = { ...first, events: [], cards, crowd: first.crowd && { ...first.crowd, fanout: 0 } };
    const opening = new Scene({ ...walkthrough, rows: [blank, ...walkthrough.rows] }, SIZE).show(0);
    this.prepend(el('div', { class: 'head', 'aria-hidden': 'true' }, opening.element, el('p')));
  }
}

/** A crash that no caption tells has happened before the scene opens. */
function afterCrashes(row: Row): Row {
  return { ...row, events: row.events.filter(({ type, isNamed }) => type !== 'crashed' || isNamed === true) };
}
