import { COUNT, readNumber } from '../../../../src/platform/text/read-number.ts';
import { numberField, button, el, setText } from '../../../canvas/dom.ts';
import type { Run } from '../../../canvas/runs.ts';

/** What the bar asks for. */
export interface Playback {
  toggle(): void;
  step(direction: 1 | -1): void;
  seek(round: number): void;
  /** Something was turned that only a new run shows. */
  restart(): void;
  reset(): void;
  /** Nothing has changed but what is said. */
  used(): void;
}

const SPEEDS = [['0.4', '½×'], ['0.8', '1×'], ['1.6', '2×'], ['3.2', '4×'], ['6.4', '8×'], ['12.8', '16×']] as const;

/** The bar below a picture: play, step, seek, reset; and what is seen only when it is called up: speed and seed. */
export class Bar {
  readonly element: HTMLElement;
  readonly more: readonly HTMLElement[];
  readonly #play: HTMLButtonElement;
  readonly #timeline = el('input', { type: 'range', class: 'timeline', min: '0', step: '1', 'aria-label': 'Round' });
  readonly #round = el('span', { class: 'round' });
  readonly #speed = el('select', {}, ...SPEEDS.map(([value, label]) => el('option', { value }, label)));
  readonly #seed = numberField();

  /** `more` opens and closes what is seldom needed. */
  constructor(run: Run, more: HTMLButtonElement, { toggle, step, seek, restart, reset, used }: Playback) {
    this.#play = button('Play', toggle, 'play');
    this.#timeline.addEventListener('input', () => seek(Number(this.#timeline.value)));
    this.#speed.addEventListener('change', () => {
      run.turn('speed', Number(this.#speed.value));
      used();
    });
    this.#seed.addEventListener('change', () => {
      if (run.turn('seed', readNumber(this.#seed.value, COUNT))) return restart();
      this.#seed.value = String(run.settings.seed);
      used();
    });
    this.element = el('div', { class: 'bar' }, this.#play, button('−1', () => step(-1), '', '−1: previous round'), button('+1', () => step(1), '', '+1: next round'),
      this.#timeline, this.#round, button('Reset', reset), more);
    this.more = [el('label', {}, 'Speed', this.#speed), el('label', {}, 'Seed', this.#seed)];
  }

  show({ head, end, finalRound, settings }: Run, round: number): void {
    setText(this.#play, head.playing ? 'Pause' : finalRound !== undefined && round >= end ? 'Again' : 'Play');
    this.#timeline.max = String(end);
    this.#timeline.value = String(round);
    setText(this.#round, `round ${round}`);
    this.#timeline.setAttribute('aria-valuetext', `round ${round} of ${end}`);
    this.#speed.value = String(settings.speed);
    showValue(this.#seed, String(settings.seed));
  }
}

/** Shows what holds, unless somebody is typing something else. */
export function showValue(input: HTMLInputElement, value: string): void {
  if (input.value !== value && !input.matches(':focus')) input.value = value;
}
