/** The playground on a page. It shows a state and reports actions. playground.css has the styles. */
import { confirmingButton } from '../../drawing/confirming-button.ts';
import { el, setText } from '../../drawing/controls.ts';
import { Legend } from '../../drawing/legend.ts';
import { listenToPointer } from '../../drawing/pointer.ts';
import { Surface } from '../../drawing/surface.ts';
import { prefersStillness, Ticker } from '../../drawing/ticker.ts';
import { nearest, type Point } from '../../run/place.ts';
import type { Across } from '../../run/run-state.ts';
import { PLACES } from '../cluster.ts';
import type { Control } from '../dares.ts';
import { FLIGHT_MS } from '../playground.ts';
import { sentenceOf } from '../sentence.ts';
import { INITIAL_STATE, type Action, type PlaygroundState } from '../state.ts';
import { Controls } from './controls.ts';
import { DarePanel, showResults, showSides } from './panels.ts';
import { legendOf, looksOf, paintCluster } from './picture.ts';
import type { Box } from './callouts.ts';

/** A little more than the distance between neighbors. */
const CURSOR_STEP = 0.24;
const ARROWS: Readonly<Record<string, Point>> = {
  ArrowLeft: { x: -1, y: 0 },
  ArrowRight: { x: 1, y: 0 },
  ArrowUp: { x: 0, y: -1 },
  ArrowDown: { x: 0, y: 1 },
};

export class PlaygroundView {
  readonly element: HTMLElement;
  readonly #act: (action: Action) => void;
  readonly #controls: Controls;
  readonly #dare: DarePanel;
  readonly #network = new Surface();
  readonly #legend = new Legend();
  readonly #sentence = el('p', { class: 'narration', role: 'status' });
  readonly #sides = el('ul', { class: 'sides' });
  readonly #results = el('table');
  readonly #clear = confirmingButton('Erase these results', 'Erase all rows?', () =>
    this.#act({ type: 'clear results' }),
  );
  readonly #pointedAt = el('span', { class: 'unseen', role: 'status' });
  readonly #ticker = new Ticker((seconds) => this.#fly(seconds));
  #state = INITIAL_STATE;
  #progress = 0;
  #dragged: Across | undefined;
  #cursor = 0;

  /** Without `controls`, each dare brings its own. */
  constructor(act: (action: Action) => void, controls?: readonly Control[]) {
    this.#act = act;
    this.#controls = new Controls(act, controls);
    this.#dare = new DarePanel(act);
    const { pause, reset } = this.#controls;
    const network = el('div', { class: 'cluster' }, this.#network.canvas, pause, reset, this.#pointedAt);
    // It scrolls, so the keyboard must be able to reach it.
    const results = el(
      'div',
      { class: 'spreads', role: 'group', 'aria-label': 'Results', tabindex: '0' },
      this.#results,
      this.#clear,
    );
    const key = el('div', { class: 'key' }, this.#sides, this.#legend.list);
    const parts = [this.#sentence, network, key, this.#dare.element, this.#controls.element, results];
    this.element = el('div', { class: 'playground' }, el('div', {}, ...parts));
    new ResizeObserver(() => this.redraw()).observe(network);
    this.#listenToPointer();
    this.#listenToKeys();
  }

  get state(): PlaygroundState {
    return this.#state;
  }

  show(state: PlaygroundState): void {
    const before = this.#state;
    this.#state = state;
    if (state.flight?.id !== before.flight?.id) this.#progress = 0;
    if (state.flight?.hasLanded === true) this.#progress = 1;
    if (state.flight === undefined || this.#progress === 1) this.#ticker.stop();
    else if (this.#progress === 0 && !prefersStillness()) this.#ticker.start();
    this.#controls.show(state);
    this.#dare.show(state);
    showSides(this.#sides, state);
    showResults(this.#results, state);
    this.#clear.hidden = state.rows.length === 0;
    setText(this.#sentence, sentenceOf(state));
    this.element.classList.toggle('failed', state.failure !== undefined);
    const counted = legendOf(state);
    this.#legend.show({ all: [...new Set(counted)], rare: [] }, counted);
    this.#paint();
  }

  /** Call this if the page has scaled the playground. A change of its size is noticed without it. */
  redraw(): void {
    this.#network.measureAgain();
    this.#paint();
  }

  #listenToPointer(): void {
    listenToPointer(this.#network.canvas, {
      places: () => PLACES,
      flights: () => [],
      cuts: true,
      cutsWithMouseOnly: true,
      picksNearest: true,
      node: (node) => this.#act({ type: 'tap', node }),
      message: () => {},
      cut: (line) => this.#controls.canCut && this.#act({ type: 'cut', line }),
      drag: (line) => {
        this.#dragged = this.#controls.canCut ? line : undefined;
        this.#paint();
      },
    });
  }

  #listenToKeys(): void {
    const { canvas } = this.#network;
    canvas.tabIndex = 0;
    canvas.setAttribute('role', 'application');
    canvas.setAttribute('aria-label', `${PLACES.length} nodes. The arrow keys choose one, and Enter taps it.`);
    // After a click, the arrow keys must still turn the pages.
    canvas.onmousedown = (event) => event.preventDefault();
    canvas.onfocus = canvas.onblur = () => this.#paint();
    // The tour and the deck turn their pages with the same keys.
    this.element.addEventListener('keydown', (event) => {
      const { key, target } = event;
      const arrow = ARROWS[key];
      const isPress = key === 'Enter' || key === ' ';
      const isUsed = isPress || (arrow !== undefined && (target as Element).matches('canvas, [type=range], .spreads'));
      if (!isUsed || event.altKey || event.ctrlKey || event.metaKey || !(target as Element).matches(':focus')) return;
      event.stopPropagation();
      if (target !== canvas) return;
      event.preventDefault();
      if (arrow === undefined) this.#act({ type: 'tap', node: this.#cursor });
      else this.#moveCursor(arrow);
    });
  }

  #moveCursor({ x, y }: Point): void {
    const from = PLACES[this.#cursor]!;
    const ahead = PLACES.map((place) =>
      (place.x - from.x) * x + (place.y - from.y) * y > 0.05 ? place : { x: 9, y: 9 },
    );
    this.#cursor = nearest(ahead, { x: from.x + CURSOR_STEP * x, y: from.y + CURSOR_STEP * y }, 1) ?? this.#cursor;
    setText(this.#pointedAt, `Node ${this.#cursor}: ${looksOf(this.#state)[this.#cursor]!.word}`);
    this.#paint();
  }

  #fly(seconds: number): void {
    this.#progress = Math.min(1, this.#progress + (1000 * seconds) / FLIGHT_MS);
    if (this.#progress === 1) this.#ticker.stop();
    this.#paint();
  }

  /** In the canvas's own pixels, which a slide scales. */
  #coveredBoxes(): Box[] {
    const { canvas } = this.#network;
    const origin = canvas.getBoundingClientRect();
    const scale = canvas.offsetWidth / origin.width;
    return [...this.element.querySelectorAll('.key li, .cluster button')].map((part) => {
      const { x, y, width, height } = part.getBoundingClientRect();
      return { x: (x - origin.x) * scale, y: (y - origin.y) * scale, width: width * scale, height: height * scale };
    });
  }

  #paint(): void {
    const cursor = this.#network.canvas.matches(':focus-visible') ? this.#cursor : undefined;
    const overlay = { progress: this.#progress, dragged: this.#dragged, cursor, covered: this.#coveredBoxes() };
    this.#network.paint((context, width, height) => paintCluster(context, width, height, this.#state, overlay));
  }
}
