/** Draws step 10's replicas, one event at a time. */
import { button, el } from '../../../src/browser-viewer/controls.ts';
import { renderReplicas } from '../../../src/browser-viewer/replicas.ts';
import type { ReplicaFrame } from '../../../src/recording/replicas/frame.ts';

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

/** With `onward`, it opens on the first frame and leads there. Only the last frame has the `extra` button. */
export function renderFrames(frames: readonly ReplicaFrame[], onward?: () => void, extra?: HTMLElement): HTMLElement {
  const last = frames.length - 1;
  let current = 0;
  const count = el('span', { class: 'dim' });
  const back = button('Back', () => select(Math.max(0, current - 1)));
  const next = button(
    '',
    () => (current === last && onward ? onward() : select((current + 1) % frames.length)),
    onward && 'primary',
  );
  const figure = new ReplicaFigure([count, back, ...(extra ? [extra] : []), next]);
  function select(index: number): void {
    current = index;
    figure.show(frames[index]!);
    count.textContent = `${index + 1} of ${frames.length}`;
    next.textContent = index < last ? 'Next' : onward ? 'Your turn' : 'From the start';
    if (extra) extra.hidden = index < last;
  }
  select(onward === undefined ? last : 0);
  figure.element.onkeydown = ({ key }) => ({ ArrowLeft: back, ArrowRight: next })[key]?.click();
  return figure.element;
}
