/** Draws step 10's replicas, one event at a time. */
import { el } from '../../../canvas/dom.ts';
import { renderReplicas } from '../../../canvas/views.ts';
import type { ReplicaFrame } from '../../../../src/recording/replicas/frame.ts';
import { createStepper, type Ending } from '../lesson/stepper.ts';

export class ReplicaFigure {
  readonly #cards = el('div', { class: 'stores', tabindex: '0', role: 'group', 'aria-label': 'Replicas' });
  readonly #caption = el('p', { role: 'status' });
  readonly element: HTMLElement;

  constructor(controls: readonly HTMLElement[], belowCards: HTMLElement | string = '') {
    const footer = el('figcaption', {}, ...controls);
    this.element = el('figure', { class: 'history screen' }, this.#cards, belowCards, this.#caption, footer);
  }

  show(frame: ReplicaFrame): void {
    this.#cards.replaceChildren(renderReplicas(frame));
    this.#caption.replaceChildren(
      `${frame.caption} `,
      el('strong', { class: frame.isWrong ? 'bad' : '' }, frame.verdict),
    );
  }
}

/** With `onward`, it opens on the first frame and leads there. */
export function renderFrames(frames: readonly ReplicaFrame[], ending: Ending = {}): HTMLElement {
  const { position, back, next, select } = createStepper(frames.length, (index) => figure.show(frames[index]!), ending);
  const figure = new ReplicaFigure([position, back, ...(ending.extra ? [ending.extra] : []), next]);
  select(ending.onward === undefined ? frames.length - 1 : 0);
  figure.element.onkeydown = ({ key }) => ({ ArrowLeft: back, ArrowRight: next })[key]?.click();
  return figure.element;
}
