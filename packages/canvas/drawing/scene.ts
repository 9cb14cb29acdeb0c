/** Draws and plays a walkthrough's rows, for the deck and the browser edition. scene.css has the styles. */
import type { Card } from '../../../src/recording/cards/card.ts';
import { markerOf, type Role, type Shape } from '../../../src/recording/views/roles.ts';
import {
  crowdAt,
  describeCrowd,
  describeRow,
  durationOf,
  frameAt,
  timeOf,
} from '../../../src/recording/walkthrough.ts';
import type { Crowd, Row, RowEvent, Walkthrough } from '../../../src/recording/walkthrough.ts';
import { renderEntries } from './cards.ts';
import { el } from './controls.ts';
import { lookOf } from './looks.ts';
import { prefersStillness, Ticker } from './ticker.ts';
import { places, type Point } from '../run/place.ts';
import { LINE_HEIGHT, notesOf, pointOn, RADIUS, SceneLayout } from '../walkthrough/layout.ts';
import type { Box, Line, Size } from '../walkthrough/layout.ts';
import { placeLabels, type Label } from '../walkthrough/place-labels.ts';

const FLIGHT_SECONDS = 0.8;
const REPLIES = ['feedback', 'ack', 'delta'];
/** With a radius of 10. */
const SHAPES: Readonly<Record<Shape, string>> = {
  ring: 'M-9 0a9 9 0 1 0 18 0a9 9 0 1 0-18 0',
  disc: 'M-10 0a10 10 0 1 0 20 0a10 10 0 1 0-20 0',
  square: 'M-9-9H9V9H-9z',
  diamond: 'M0-12 12 0 0 12-12 0z',
  triangle: 'M0-13.5 12 7.5H-12z',
  outline: 'M-9-9H9V9H-9z',
  speck: 'M-2 0a2 2 0 1 0 4 0a2 2 0 1 0-4 0',
  cross: 'M-8-8 8 8M8-8-8 8',
};

export class Scene {
  readonly element = el('div', { class: 'scene', role: 'img' });
  readonly #rows: readonly Row[];
  /** Undefined until the element has a size, so a scene on a hidden slide costs nothing. */
  #layout: SceneLayout | undefined;
  #shown: { row: Row; time: number } | undefined;
  #labels = new WeakMap<Row, Labels>();
  #ticker: Ticker | undefined;

  /** The scene fills its element. Its text is 14 pixels high in an element of about `size`, and never below 12. */
  constructor({ rows }: Walkthrough, size: Size) {
    this.#rows = rows;
    new ResizeObserver(([entry]) => {
      if (entry!.contentRect.width > 0) this.#resize(new SceneLayout(rows, size, entry!.contentRect));
    }).observe(this.element);
  }

  /** Shows a row's finished frame. `fanout` overrides that of a crowd. */
  show(index: number, fanout?: number): this {
    this.#ticker?.stop();
    const row = this.#rows[index]!;
    const shown = row.crowd && fanout !== undefined ? { ...row, crowd: { ...row.crowd, fanout } } : row;
    this.element.ariaLabel = describeRow(shown) || row.caption;
    this.#draw(shown, Infinity);
    return this;
  }

  /** Plays a row up to that frame, unless the viewer prefers reduced motion. */
  play(index: number): void {
    this.show(index);
    if (prefersStillness()) return;
    const row = this.#rows[index]!;
    let time = 0;
    const tick = (seconds: number): void => {
      time += seconds / FLIGHT_SECONDS;
      if (time >= durationOf(row)) {
        this.show(index);
        return;
      }
      const crowd = row.crowd && crowdAt(row.crowd, this.#rows[index - 1], time);
      this.#draw(crowd ? { ...row, crowd } : row, time);
    };
    this.#ticker = new Ticker(tick);
    this.#ticker.start();
    tick(0);
  }

  #resize(layout: SceneLayout): void {
    this.#layout = layout;
    this.#labels = new WeakMap();
    if (this.#shown !== undefined) this.#draw(this.#shown.row, this.#shown.time);
    // Browsers report an error if an observer's callback resizes its own element.
    requestAnimationFrame(() => this.element.style.setProperty('min-height', `${layout.minHeight}px`));
  }

  #draw(row: Row, time: number): void {
    this.#shown = { row, time };
    const layout = this.#layout;
    if (layout === undefined) return;
    const labels = this.#labels.get(row) ?? placeLabels(row, layout);
    this.#labels.set(row, labels);
    const width = layout.size.width;
    const height = layout.size.height + LINE_HEIGHT;
    const [marks, texts] = row.crowd ? drawCrowd(row.crowd, layout.size) : drawFrame(row, time, layout, labels);
    const drawing = svg('svg', { viewBox: `0 0 ${width} ${height}` }, ...marks);
    this.element.replaceChildren(el('div', { style: `--width: ${width}; --height: ${height}` }, drawing, ...texts));
  }
}

type Labels = ReadonlyMap<RowEvent, Label>;
type Layers = [marks: SVGElement[], texts: HTMLElement[]];

function drawFrame(row: Row, time: number, layout: SceneLayout, labels: Labels): Layers {
  const { cards, events } = frameAt(row, time);
  const centers = cards.map(({ node }) => layout.centerOf(node, row));
  const links = centers.flatMap((start, i) => centers.slice(0, i).map((end) => pathOf({ start, end })));
  const marks = [svg('path', { class: 'links', d: links.join('') })];
  const texts = [el('span', { class: row.skipsTo === undefined ? 'time' : 'time skips' }, timeOf(row))];
  for (const { event, progress } of events) {
    const look = attributesOf(event, progress, row);
    if (event.from !== undefined) {
      marks.push(svg('g', look, ...drawArrow(layout.arrowOf(event, row), progress, event.lost)));
    }
    const label = labels.get(event);
    if (label === undefined) continue;
    marks.push(svg('g', look, svg('path', { class: 'leader', d: pathOf(label.leader) })));
    texts.push(placed(el('span', { ...look, class: `label ${look.class}` }, label.lines.join('\n')), label));
  }
  for (const card of cards) {
    const firing = events.find(({ event }) => event.type === 'timer' && event.node === card.node);
    const timer = card.timer && card.timer * (firing && firing.progress < 1 ? 1 - firing.progress : 1);
    const { x, y } = centers[card.node]!;
    const [shape, number] = drawNode(card, timer);
    marks.push(svg('g', { transform: `translate(${x} ${y})` }, ...shape));
    texts.push(placed(number, { x, y }));
    const box = layout.cardOf(card.node, row);
    const notes = notesOf(card).map((note) => el('span', { class: 'note' }, note));
    texts.push(placed(el('div', { class: `state ${box.side}` }, ...renderEntries(card), ...notes), box));
  }
  return [marks, texts];
}

/** An arrow and its label have the same color. Both are fainter if the caption is about another event. */
function attributesOf(event: RowEvent, progress: number, row: Row): { class: string; style?: string } {
  const hasSubject = row.events.some(({ isNamed, label }) => isNamed && label !== '');
  const aside = hasSubject && !event.isNamed ? ' aside' : '';
  // A local event has no arrow to move, so its label fades in.
  if (event.from === undefined) return { class: `local${aside}`, style: `opacity: ${progress}` };
  if (event.lost && progress === 1) return { class: `lost${aside}` };
  if (REPLIES.includes(event.type)) return { class: `reply${aside}` };
  if (event.role === undefined) return { class: `request${aside}` };
  return { class: `request${aside}`, style: `--color: ${lookOf({ label: '', role: event.role }).color}` };
}

export function drawArrow({ start, end }: Line, progress: number, isLost = false): SVGElement[] {
  const { x, y } = pointOn({ start, end }, progress);
  const degrees = (180 * Math.atan2(end.y - start.y, end.x - start.x)) / Math.PI;
  const transform = `translate(${x} ${y}) rotate(${degrees})`;
  const head =
    isLost && progress === 1
      ? svg('path', { d: 'M0-8V8', transform })
      : svg('path', { class: 'tip', d: 'M3 0-8 5V-5z', transform });
  return [svg('path', { class: 'shaft', d: pathOf({ start, end: { x, y } }) }), head];
}

/** As in a large run: what the node believes about a member, or else its rumor's heat, or else its value. */
function roleOf({ isDown, entries }: Card): Role {
  if (isDown === true) return 'down';
  const candidates = ['member ', 'heat ', 'update '].map((kind) => entries.find(({ name }) => name.startsWith(kind)));
  return candidates.find((entry) => entry?.role !== undefined)?.role ?? 'empty';
}

/** A node's shape, centered on the origin. */
export function drawShape(role: Role, radius: number): SVGElement {
  const { shape } = markerOf(role);
  const { color } = lookOf({ label: '', role });
  const transform = `scale(${radius / 10})`;
  return svg('path', { class: `node ${fillOf(role)}`, style: `--color: ${color}`, d: SHAPES[shape], transform });
}

function fillOf(role: Role): string {
  const { shape, hue } = markerOf(role);
  return shape === 'ring' || shape === 'outline' || shape === 'cross' ? 'hollow' : hue;
}

function drawNode(card: Card, timer: number | undefined): [shape: SVGElement[], number: HTMLElement] {
  const role = roleOf(card);
  const { color } = lookOf({ label: '', role });
  const ring = {
    class: 'timer',
    r: RADIUS + 7,
    pathLength: 1,
    'stroke-dasharray': `${timer} 1`,
    transform: 'rotate(-90)',
  };
  const style = `--color: ${color}`;
  const timers = timer === undefined ? [] : [svg('circle', { class: 'timer track', r: ring.r }), svg('circle', ring)];
  return [[...timers, drawShape(role, RADIUS)], el('b', { class: `number ${fillOf(role)}`, style }, String(card.node))];
}

function drawCrowd(crowd: Crowd, { width, height }: Size): Layers {
  // The count below the crowd may wrap onto a second line.
  const middle = (height - LINE_HEIGHT) / 2;
  const radius = Math.min(width / 2, middle) - 6;
  const points = places(crowd.peers.length).map(({ x, y }) => ({
    x: width / 2 + x * radius,
    y: middle + y * radius,
  }));
  // Translucent paths add up, so the density shows.
  const paths = crowd.peers.map((peers, node) => {
    const lines = peers.slice(0, crowd.fanout).map((peer) => pathOf({ start: points[node]!, end: points[peer]! }));
    return svg('path', { class: node === 0 ? 'request' : 'crowd', d: lines.join('') });
  });
  const dots = points.map(({ x, y }, node) =>
    svg('circle', { class: node ? 'dot' : 'dot request', cx: x, cy: y, r: 5 }),
  );
  const count = el('b', { class: 'label count' }, describeCrowd(crowd));
  return [[...paths.reverse(), ...dots], [count]];
}

function pathOf({ start, end }: Line): string {
  return `M${start.x} ${start.y} ${end.x} ${end.y}`;
}

function placed(element: HTMLElement, place: Point | Box): HTMLElement {
  element.style.cssText += `--x: ${place.x}; --y: ${place.y}`;
  if ('width' in place) element.style.cssText += `--box-width: ${place.width}; --box-height: ${place.height}`;
  return element;
}

export function svg(
  tag: string,
  attributes: Record<string, string | number>,
  ...children: (Node | string)[]
): SVGElement {
  const element = document.createElementNS('http://www.w3.org/2000/svg', tag);
  for (const [name, value] of Object.entries(attributes)) element.setAttribute(name, String(value));
  element.append(...children);
  return element;
}
