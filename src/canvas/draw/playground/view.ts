/** The playground on a page. It shows a state and reports actions. playground.css has the styles. */
import type { NodeId } from '../../../gossip/types.ts';
import type { Feature } from '../../../recording/recording.ts';
import { el, setText } from '../controls.ts';
import { Legend } from '../legend.ts';
import { listenToPointer } from '../pointer.ts';
import { Surface } from '../surface.ts';
import { Ticker } from '../ticker.ts';
import { nearest, type Point } from '../../model/place.ts';
import type { Across } from '../../model/run-state.ts';
import { PLACES, REPAIR_EVERY, type Purpose } from '../../playground/cluster.ts';
import { CONTROLS, Controls, type Control } from './controls.ts';
import { DARES, type Dare } from '../../playground/observations.ts';
import {
  FALSELY_DEAD,
  COST_COLORS,
  holdersIn,
  LOOKS,
  looksOf,
  paintAgreement,
  paintCluster,
  paintCost,
} from './picture.ts';
import { FLIGHT_MS } from '../../playground/playground.ts';
import { INITIAL_STATE, type Action, type PlaygroundState, type Sample } from '../../playground/state.ts';

/** A little more than the distance between neighbors. */
const CURSOR_STEP = 0.24;
const ARROWS: Readonly<Record<string, Point>> = {
  ArrowLeft: { x: -1, y: 0 },
  ArrowRight: { x: 1, y: 0 },
  ArrowUp: { x: 0, y: -1 },
  ArrowDown: { x: 0, y: 1 },
};

/** What the nodes' code can do. `controls` and `dares` narrow the offer further. */
export interface Offer {
  readonly features: readonly Feature[];
  readonly controls?: readonly Control[] | undefined;
  readonly dares?: readonly Dare[] | undefined;
}

export class PlaygroundView {
  readonly element: HTMLElement;
  readonly #act: (action: Action) => void;
  readonly #controls: Controls;
  readonly #network = new Surface();
  readonly #agreement = new Surface();
  readonly #cost = new Surface();
  readonly #legend = new Legend();
  readonly #sentence = el('p', { class: 'narration', role: 'status' });
  readonly #agreeing = el('p');
  readonly #costs = el('p');
  readonly #dares = el('ul', { class: 'dares', 'aria-label': 'Dares' });
  readonly #pointedAt = el('span', { class: 'unseen', role: 'status' });
  readonly #ticker = new Ticker((seconds) => this.#fly(seconds));
  #state = INITIAL_STATE;
  #offered: readonly Dare[] = [];
  #purposes: readonly Purpose[] = [];
  #progress = 0;
  #dragged: Across | undefined;
  #cursor = 0;

  constructor(act: (action: Action) => void) {
    this.#act = act;
    this.#controls = new Controls(act);
    const { pause, reset } = this.#controls;
    const network = el('div', { class: 'cluster' }, this.#network.canvas, pause, reset, this.#pointedAt);
    const [agreement, cost] = [this.#agreement, this.#cost].map(({ canvas }) =>
      el('div', { 'aria-hidden': 'true' }, canvas),
    );
    const charts = el('div', { class: 'charts' }, this.#agreeing, agreement!, this.#costs, cost!);
    const parts = [network, this.#legend.list, this.#sentence, this.#controls.element, charts, this.#dares];
    this.element = el('div', { class: 'playground' }, el('div', {}, ...parts));
    const observer = new ResizeObserver(() => this.redraw());
    for (const part of [network, charts]) observer.observe(part);
    this.#listenToPointer();
    this.#listenToKeys();
  }

  get state(): PlaygroundState {
    return this.#state;
  }

  offer({ features, controls = CONTROLS, dares = Object.keys(DARES) as Dare[] }: Offer): void {
    this.#controls.offer(controls.filter((name) => name !== 'repair' || features.includes('sync')));
    this.#offered = dares.filter((dare) => features.includes(DARES[dare].needs));
    const purposes = { news: true, repair: features.includes('sync'), checks: features.includes('probes') };
    this.#purposes = (Object.keys(purposes) as Purpose[]).filter((purpose) => purposes[purpose]);
    this.#showDares();
    this.show(this.#state);
    this.#showCharts();
  }

  show(state: PlaygroundState): void {
    const before = this.#state;
    this.#state = state;
    if (state.flight?.id !== before.flight?.id) this.#progress = 0;
    if (state.flight?.hasLanded === true) this.#progress = 1;
    if (state.flight === undefined || this.#progress === 1) this.#ticker.stop();
    else if (this.#progress === 0 && !matchMedia('(prefers-reduced-motion: reduce)').matches) this.#ticker.start();
    this.#controls.show(state);
    setText(this.#sentence, state.sentence);
    this.element.classList.toggle('failed', state.hasFailed);
    const falselyDead = state.falselyDead.filter((node) => !state.down.includes(node)).map(() => FALSELY_DEAD);
    this.#legend.show({ all: LOOKS, rare: LOOKS }, [...looksOf(state), ...falselyDead]);
    if (state.met.length !== before.met.length) this.#showDares();
    if (state.values !== before.values || state.down !== before.down) this.#showCharts();
    this.#paint();
  }

  /** Call this if the page has scaled the playground. A change of its size is noticed without it. */
  redraw(): void {
    for (const surface of [this.#network, this.#agreement, this.#cost]) surface.measureAgain();
    this.#showCharts();
    this.#paint();
  }

  #listenToPointer(): void {
    listenToPointer(this.#network.canvas, {
      places: () => PLACES,
      flights: () => [],
      cuts: true,
      picksNearest: true,
      node: (node) => this.#tap(node),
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
      const isUsed = isPress || (arrow !== undefined && (target as Element).matches('canvas, [type=range]'));
      if (!isUsed || event.altKey || event.ctrlKey || event.metaKey || !(target as Element).matches(':focus')) return;
      event.stopPropagation();
      if (target !== canvas) return;
      event.preventDefault();
      if (arrow === undefined) this.#tap(this.#cursor);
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

  #tap(node: NodeId): void {
    this.#act({ type: this.#state.down.includes(node) ? 'revive' : this.#controls.tool, node });
  }

  #fly(seconds: number): void {
    this.#progress = Math.min(1, this.#progress + (1000 * seconds) / FLIGHT_MS);
    if (this.#progress === 1) this.#ticker.stop();
    this.#paint();
  }

  #paint(): void {
    const cursor = this.#network.canvas.matches(':focus-visible') ? this.#cursor : undefined;
    const overlay = { progress: this.#progress, dragged: this.#dragged, cursor };
    this.#network.paint((context, width, height) => paintCluster(context, width, height, this.#state, overlay));
  }

  #showCharts(): void {
    const { history, values, down } = this.#state;
    const live = values.filter((_, node) => !down.includes(node));
    const agreeing = Math.max(...holdersIn({ values: live }));
    this.#agreeing.replaceChildren(el('b', {}, `${agreeing} of ${live.length}`), ' nodes agree');
    const costs = this.#purposes.map((purpose) =>
      el(
        'span',
        { style: `--color: ${COST_COLORS[purpose]}` },
        `${purpose} `,
        el('b', {}, averageCost(history, purpose)),
      ),
    );
    this.#costs.replaceChildren('Messages a round: ', el('span', {}, ...costs));
    this.#agreement.paint((context, width, height) => paintAgreement(context, width, height, history));
    this.#cost.paint((context, width, height) => paintCost(context, width, height, history));
  }

  /** Only the first open dare shows its hint, and a small screen shows no other. */
  #showDares(): void {
    const { met } = this.#state;
    const current = this.#offered.find((dare) => !met.includes(dare));
    const items = this.#offered.map((dare) => {
      const isMet = met.includes(dare);
      const mark = el('i', { role: 'img', 'aria-label': isMet ? 'Met:' : 'Open:' }, isMet ? '★' : '☆');
      const { text, hint } = DARES[dare];
      const words = el('span', {}, `Dare: ${text} `, dare === current ? el('small', {}, hint) : '');
      return el('li', { class: isMet ? 'met' : dare === current ? 'current' : '' }, mark, words);
    });
    this.#dares.replaceChildren(...items);
  }
}

function averageCost(history: readonly Sample[], purpose: Purpose): string {
  // All nodes sync in the same round.
  const recent = history.slice(-REPAIR_EVERY);
  const total = recent.reduce((sum, { cost }) => sum + cost[purpose], 0);
  return Math.round(total / Math.max(1, recent.length)).toLocaleString('en');
}
