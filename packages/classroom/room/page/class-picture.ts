/** Draws the class, live or in a replay, with the nodes, arrows and styles of the deck's walkthroughs. */
import { el, prefersStillness, Ticker } from '../../../canvas/dom.ts';
import { Legend, drawArrow, drawShape, svg } from '../../../canvas/views.ts';
import { lookOf, pointOn } from '../../../canvas/runs.ts';
import type { NodeId } from '../../../../src/gossip/types.ts';
import type { Role } from '../../../../src/recording/views/roles.ts';
import type { View } from '../projector-view.ts';
import { MEMBER_STATES, type Arrow, type Mark } from '../view-types.ts';
import { arrowPath, layOutClass, nameEdge, type ClassLayout } from './class-layout.ts';

const FLIGHT_SECONDS = 0.5;
/** The share of the height that the counts below the columns take. */
const COUNTS_HEIGHT = 0.07;
const LOOKS = new Map(Object.entries(MEMBER_STATES).map(([state, category]) => [state, lookOf(category)]));
const LISTED = [...LOOKS.values()].filter(({ word }) => word !== '');
const ARROW_ROLES: Readonly<Record<Arrow['kind'], Role>> = {
  rumor: 'hot',
  sync: 'sync',
  lost: 'down',
  'ping-req': 'indirect',
  suspicion: 'suspect',
  refutation: 'refutation',
};

export class ClassPicture {
  readonly legend = new Legend();
  readonly #element: HTMLElement;
  readonly #ruler = document.createElement('canvas').getContext('2d')!;
  #view: View | undefined;
  /** How far the newest arrows have flown, from 0 to 1. */
  #progress = 1;
  readonly #ticker: Ticker = new Ticker((seconds) => {
    this.#progress = Math.min(1, this.#progress + seconds / FLIGHT_SECONDS);
    if (this.#progress === 1) this.#ticker.stop();
    this.#draw();
  });

  constructor(element: HTMLElement, onSelect: (id: NodeId | undefined) => void) {
    this.#element = element;
    new ResizeObserver(() => this.#draw()).observe(element);
    // A redraw between pressing and releasing the button would swallow a click.
    element.addEventListener('pointerdown', ({ target }) => {
      const id = (target as Element).closest('[data-id]')?.getAttribute('data-id');
      onSelect(id ? Number(id) : undefined);
    });
  }

  show(view: View): void {
    const isForward = (view.replay?.position ?? 0) > (this.#view?.replay?.position ?? 0);
    this.#view = view;
    if (isForward && !prefersStillness()) {
      this.#progress = 0;
      this.#ticker.start();
    }
    const marks = view.picture.columns.flat();
    this.legend.show(
      { all: LISTED, rare: LISTED },
      marks.map(({ state }) => LOOKS.get(state)!),
    );
    this.#element.ariaLabel = marks
      .map(({ id, state }) => `${view.names[id]}: ${MEMBER_STATES[state].label}`)
      .join(', ');
    this.#draw();
  }

  #draw(): void {
    if (this.#view === undefined) return;
    const { picture, names, dots, chosen } = this.#view;
    const { columns, arrows = [], counts = [], isSplit } = picture;
    const width = this.#element.clientWidth;
    const height = this.#element.clientHeight * (counts.length > 0 ? 1 - COUNTS_HEIGHT : 1);
    const needHelp = new Set(dots.flatMap(({ id, help }) => (help === true && arrows.length === 0 ? [id] : [])));
    const textOf = ({ id, state }: Mark): string =>
      `${state === 'silent' ? '? ' : ''}${names[id]}${needHelp.has(id) ? ' needs help' : ''}`;
    this.#ruler.font = `100px ${getComputedStyle(this.#element).fontFamily}`;
    // Small text is wider than its share of large text, if the browser rounds each letter to whole pixels.
    const layout = layOutClass(
      picture,
      { width, height },
      (mark) => this.#ruler.measureText(textOf(mark)).width / 94 + 0.2,
    );
    const { fontSize, places } = layout;

    const shapes = arrows.map((arrow) => drawMessage(arrow, layout, arrow.isOld === true ? 1 : this.#progress));
    if (isSplit === true) shapes.push(svg('path', { class: 'lost partition', d: `M${width / 2} 0V${height}` }));
    const texts = counts.map((count, index) => {
      const left = places.get(columns[index]![0]!.id)!.x - fontSize / 2;
      return el('span', { class: 'total', style: `left: ${left}px; bottom: 0` }, count);
    });
    for (const mark of columns.flat()) {
      const { id, state } = mark;
      const place = places.get(id)!;
      const { x, y, nameWidth, isNameLeft } = place;
      const shape = drawShape(MEMBER_STATES[state].role, 0.55 * fontSize);
      shapes.push(svg('g', { transform: `translate(${x} ${y})`, 'data-id': id }, shape));
      const name = el('span', { class: `name ${state}`, dir: 'auto', 'data-id': String(id) }, textOf(mark));
      name.classList.toggle('help', needHelp.has(id));
      name.classList.toggle('chosen', id === chosen);
      name.style.cssText = `top: ${y}px; translate: 0 -50%; max-width: ${nameWidth}px; font-size: ${fontSize}px`;
      if (isNameLeft === true) name.style.right = `${width - nameEdge(place, fontSize)}px`;
      else name.style.left = `${nameEdge(place, fontSize)}px`;
      texts.push(name);
    }
    this.#element.replaceChildren(svg('svg', {}, ...shapes), ...texts);
  }
}

function drawMessage(arrow: Arrow, layout: ClassLayout, progress: number): SVGElement {
  const { kind, isOld } = arrow;
  const [tail, start, end] = arrowPath(arrow, layout);
  const shaft = { start, end };
  const isLost = kind === 'lost';
  const { color } = lookOf({ label: '', role: ARROW_ROLES[kind] });
  return svg(
    'g',
    { class: `request ${kind} ${isOld === true ? 'aside' : ''}`, style: `--color: ${color}` },
    svg('path', { class: 'shaft', d: `M${tail.x} ${tail.y}H${start.x}` }),
    ...drawArrow(isLost ? { ...shaft, end: pointOn(shaft, 0.85) } : shaft, progress, isLost),
  );
}
