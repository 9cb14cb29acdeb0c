import type { NodeId } from '../../../src/gossip/types.ts';
import type { Point } from '../run/place.ts';
import { nearest } from '../run/place.ts';
import type { Across } from '../run/run-state.ts';
import { placeOf, type MovingFlight } from './messages.ts';
import { fromScreen, toScreen, viewOf, type Viewport } from './viewport.ts';

/** A finger that has moved this far is scrolling or pinching. In pixels of the slide. */
const SLIP = 12;
/** A line must be this long. A shorter drag is a tap that slid. */
const MIN_LINE = 48;
const NODE_REACH = 26;
const MESSAGE_REACH = 12;

/** What a pointer can mean. */
export interface Pointed {
  places(): readonly Point[];
  flights(): readonly MovingFlight[];
  /** May a line be drawn? */
  cuts: boolean;
  /** In a page that scrolls, a moving finger neither draws a line nor clicks. */
  readonly scrollsOnTouch?: boolean;
  /** A finger may slide a little in a tap. One that goes further is scrolling or turning the page. */
  readonly cutsWithMouseOnly?: boolean;
  /** A tap that hits nothing picks the nearest node, however far that is. */
  readonly picksNearest?: boolean;
  node(node: NodeId): void;
  message(flight: MovingFlight): void;
  /** A line is being drawn; undefined when it is drawn, or given up. */
  drag(line: Across | undefined): void;
  cut(line: Across): void;
}

/** Listens to clicks and drags on the network. */
export function listenToPointer(canvas: HTMLCanvasElement, pointed: Pointed): void {
  /** By pointer ID, because two fingers may tap two nodes at once. */
  const gestures = new Map<number, { readonly start: Point; line?: Across; isShared?: boolean }>();
  const view = (): Viewport => viewOf(canvas.offsetWidth, canvas.offsetHeight, pointed.places().length);
  canvas.addEventListener('pointerdown', (event) => {
    // On a Mac, Ctrl and a click open the context menu.
    if (event.button !== 0 || event.ctrlKey) return;
    gestures.set(event.pointerId, { start: placeIn(canvas, event) });
    if (gestures.size > 1) for (const gesture of gestures.values()) Object.assign(gesture, { isShared: true, line: undefined });
    canvas.setPointerCapture(event.pointerId);
  });
  canvas.addEventListener('pointermove', (event) => {
    const gesture = gestures.get(event.pointerId);
    if (gesture === undefined) return;
    const now = placeIn(canvas, event);
    const length = distance(now, gesture.start);
    if (length < SLIP) return;
    if (gesture.isShared === true || (pointed.scrollsOnTouch && event.pointerType !== 'mouse')) {
      gestures.clear();
      return pointed.drag(undefined);
    }
    if (!pointed.cuts || (length < MIN_LINE && gesture.line === undefined)) return;
    if (pointed.cutsWithMouseOnly === true && event.pointerType === 'touch') return gestures.clear();
    gesture.line = [fromScreen(view(), gesture.start), fromScreen(view(), now)];
    pointed.drag(gesture.line);
  });
  canvas.addEventListener('pointerup', (event) => {
    const gesture = gestures.get(event.pointerId);
    gestures.delete(event.pointerId);
    pointed.drag(undefined);
    if (gesture?.line !== undefined) pointed.cut(gesture.line);
    else if (gesture !== undefined) click(view(), gesture.start, pointed);
  });
  canvas.addEventListener('pointercancel', (event) => {
    gestures.delete(event.pointerId);
    pointed.drag(undefined);
  });
}

/** For a network in which a tap can only mean a node. */
export function listenToTaps(canvas: HTMLCanvasElement, places: Pointed['places'], node: Pointed['node']): void {
  listenToPointer(canvas, { places, node, picksNearest: true, scrollsOnTouch: true, cuts: false, flights: () => [], message() {}, drag() {}, cut() {} });
}

/** Where the pointer is, in pixels of the slide, which Reveal scales. */
function placeIn(canvas: HTMLCanvasElement, event: PointerEvent): Point {
  const box = canvas.getBoundingClientRect();
  const zoom = canvas.offsetWidth / box.width;
  return { x: (event.clientX - box.left) * zoom, y: (event.clientY - box.top) * zoom };
}

/** A click means the node below it, else the message. */
function click(view: Viewport, at: Point, pointed: Pointed): void {
  const node = nearest(pointed.places(), fromScreen(view, at), NODE_REACH / view.scale);
  if (node !== undefined) return pointed.node(node);
  const flight = messageNear(view, pointed, at);
  if (flight !== undefined) return pointed.message(flight);
  const distant = pointed.picksNearest === true ? nearest(pointed.places(), fromScreen(view, at), Infinity) : undefined;
  if (distant !== undefined) pointed.node(distant);
}

/** The message whose mark is near; if there is none, the one whose line is. */
function messageNear(view: Viewport, pointed: Pointed, at: Point): MovingFlight | undefined {
  const places = pointed.places();
  const seen = pointed.flights().filter(({ progress }) => progress > 0);
  const moving = seen.filter(({ progress }) => progress < 1);
  const mark = closest(moving, (flight) => distance(placeOf(view, places, flight), at));
  return mark ?? closest(seen, (flight) => toLine(toScreen(view, places[flight.flight.from]!), placeOf(view, places, flight), at) * 2);
}

function closest(flights: readonly MovingFlight[], far: (flight: MovingFlight) => number): MovingFlight | undefined {
  let [best, least]: [MovingFlight | undefined, number] = [undefined, MESSAGE_REACH];
  for (const flight of flights) {
    const length = far(flight);
    if (length < least) [best, least] = [flight, length];
  }
  return best;
}

function distance(a: Point, b: Point): number {
  return Math.hypot(a.x - b.x, a.y - b.y);
}

/** How far `at` is from the line between two points. */
function toLine(from: Point, to: Point, at: Point): number {
  const length = distance(from, to);
  if (length === 0) return distance(from, at);
  const part = Math.min(1, Math.max(0, ((at.x - from.x) * (to.x - from.x) + (at.y - from.y) * (to.y - from.y)) / length ** 2));
  return distance({ x: from.x + part * (to.x - from.x), y: from.y + part * (to.y - from.y) }, at);
}
