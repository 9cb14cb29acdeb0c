import { el } from './controls.ts';
import { LEAST_NUMBERED, NUMBERED, toScreen, viewOf } from './viewport.ts';
import { RING, type Point } from '../run/place.ts';

/** In pixels: the room that a number needs along the ring, and its distance from the node. */
const SPACING = 19;
const OFFSET = 11;

/** Node IDs around the ring. A disc has room only for those that are pointed out. */
export class NodeNumbers {
  readonly element = el('div', { class: 'numbers', 'aria-hidden': 'true' });
  #shown = '';

  show(places: readonly Point[], width: number, height: number, pointedOut: readonly number[]): void {
    const nodes = places.length;
    const state = [nodes, width, height, ...pointedOut].join();
    if (state === this.#shown) return;
    this.#shown = state;
    const view = viewOf(width, height, nodes);
    const isRing = nodes <= RING;
    const outside = { ...view, scale: view.scale + view.radius + OFFSET };
    const every = Math.ceil(SPACING / ((2 * Math.PI * outside.scale) / nodes));
    const isNumberedInside = nodes <= NUMBERED && view.radius > LEAST_NUMBERED;
    const labels = places.flatMap((place, node) => {
      if (isNumberedInside || (!pointedOut.includes(node) && (!isRing || node % every !== 0))) return [];
      const { x, y } = toScreen(isRing ? outside : view, place);
      const top = isRing ? y : y - view.radius - OFFSET - 4;
      return el(
        'span',
        { class: pointedOut.includes(node) ? 'chosen' : '', style: `left: ${x}px; top: ${top}px` },
        String(node),
      );
    });
    this.element.replaceChildren(...labels);
  }
}
