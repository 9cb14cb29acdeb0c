/** The projector view. It draws the class with the same code that draws the networks in the slides. */
import { button, el, setText } from '../../../canvas/draw/controls.ts';
import { Layer, Surface } from '../../../canvas/draw/surface.ts';
import { Legend } from '../../../canvas/draw/legend.ts';
import { lookOf, type Look } from '../../../canvas/draw/looks.ts';
import { paintNetwork } from '../../../canvas/draw/network.ts';
import { fromScreen, viewOf } from '../../../canvas/draw/viewport.ts';
import { border, nearest, places, type Point } from '../../../canvas/model/place.ts';
import type { ActName } from '../acts/acts.ts';
import type { View } from '../projector-view.ts';
import { paintRumorChart } from './rumor-chart.ts';
import { followEvents } from './events.ts';
import { labelsAroundRing, labelsBesideDots } from './labels.ts';
import { paintSpread } from './rumor-arrows.ts';

const LOOKS: Readonly<Record<View['dots'][number]['belief'], Look>> = {
  alive: lookOf({ label: 'alive', role: 'empty' }),
  suspect: lookOf({ label: 'suspected', role: 'suspect' }),
  // The projector knows only what is believed. The laptop may well be running, so it gets no cross.
  dead: lookOf({ label: 'declared dead', role: 'dead' }),
};
const KNOWS = lookOf({ label: 'knows', role: 'hot' });
const KINDS = { all: [...Object.values(LOOKS), KNOWS], rare: [KNOWS] };
const ACTS: Readonly<Record<ActName, readonly [key: string, label: string]>> = {
  rumor: ['r', 'Rumor'],
  lid: ['l', 'Close a laptop'],
  cut: ['c', 'Partition'],
  loss: ['x', 'Packet loss'],
};

const byId = (id: string): HTMLElement => document.getElementById(id)!;
const ring = byId('ring');
const surface = new Surface();
const legend = new Legend();
const layers = { lines: new Layer(), nodes: new Layer() };
const names = new Map<number, HTMLElement>();
const curve = byId('curve') as HTMLCanvasElement;
let view: View | undefined;
let positions: readonly Point[] = [];

const sendCommand = (command: object): void =>
  void fetch(`/wall/do${location.search}`, { method: 'POST', body: JSON.stringify(command) }).catch(() => {});
const acts = Object.entries(ACTS).map(([act, [key, label]]) => {
  const control = button(`${label} (${key})`, () => sendCommand({ do: 'act', act }));
  return [act, control] as const;
});
const stopButton = button('Stop (esc)', () => sendCommand({ do: 'act' }));
const hideButton = button('Hide a name (h)', () => sendCommand({ do: 'hide' }));

ring.append(surface.canvas);
byId('legend').append(legend.list);
byId('acts').append(...acts.map(([, control]) => control), stopButton, hideButton);

function draw(): void {
  if (view === undefined) return;
  const { dots, cut, knowing = [] } = view;
  if (positions.length !== dots.length) positions = places(dots.length);
  const looks = dots.map(({ belief }) => LOOKS[belief]);
  const chosen = dots.findIndex(({ id }) => id === view?.chosen);
  const line =
    cut === undefined ? undefined : border(positions, new Set(dots.flatMap(({ id }, i) => (id < cut ? [i] : []))));
  const drawn = looks.map((look, i) => (look === LOOKS.alive && knowing.includes(dots[i]!.id) ? KNOWS : look));
  const scene = { places: positions, looks: drawn, flights: [], cut: line, pending: [], asked: undefined, bare: true };
  surface.canvas.setAttribute(
    'aria-label',
    dots.map(({ name, belief }) => `${name}: ${LOOKS[belief].word}`).join(', '),
  );
  surface.paint((ctx, width, height) => {
    paintNetwork(ctx, width, height, { ...scene, chosen: chosen < 0 ? undefined : chosen }, layers);
    paintSpread(ctx, viewOf(width, height, positions.length), { x: width / 2, y: height / 2 }, positions, view!);
    placeNames(view!, width, height);
  });
  // A node that knows the rumor also counts as alive.
  legend.show(KINDS, [...looks, ...drawn.filter((look) => look === KNOWS)]);
  showPanel(view);
  showTotals(view);
}

/** Progress is shown only as totals, so that no learner is singled out for being behind. */
function showTotals({ dots, totals, act }: View): void {
  const finished = dots.flatMap(({ solved = [] }) => solved);
  const steps = [...new Set([...finished, ...totals.map(({ step }) => step)])].sort((a, b) => a - b);
  const row = (title: string, cell: (step: number) => number): HTMLElement =>
    el('tr', {}, el('th', {}, title), ...steps.map((step) => el('td', {}, String(cell(step)))));
  byId('totals').hidden = act !== undefined || steps.length === 0;
  byId('totals').replaceChildren(
    row('Step', (step) => step),
    row('Working', (step) => totals.find((total) => total.step === step)?.working ?? 0),
    row('Solved', (step) => finished.filter((each) => each === step).length),
  );
}

/** Larger classes are not drawn as a ring and lack space for every name, so only dots that need attention get one. */
const MAX_LABELED_DOTS = 60;

function placeNames({ dots, chosen }: View, width: number, height: number): void {
  const size = Math.min(innerHeight * 0.03, (innerHeight * 1.15) / Math.min(MAX_LABELED_DOTS, dots.length));
  const viewport = viewOf(width, height, dots.length);
  const labelPositions =
    dots.length > MAX_LABELED_DOTS
      ? labelsBesideDots(positions, viewport)
      : labelsAroundRing(positions, viewport, size * 1.2);
  ring.style.setProperty('--size', `${size}px`);
  dots.forEach(({ id, name, belief, help }, i) => {
    const label = names.get(id) ?? el('span', { dir: 'auto' });
    if (!names.has(id)) ring.append(label);
    names.set(id, label);
    const { x, y, isLeft } = labelPositions[i]!;
    label.className = `name ${belief} ${help === true ? 'help' : ''}`;
    label.hidden = dots.length > MAX_LABELED_DOTS && belief === 'alive' && help !== true && id !== chosen;
    setText(label, name);
    label.style.left = `${width / 2 + x}px`;
    label.style.top = `${height / 2 + y}px`;
    label.style.setProperty('--x', isLeft ? '-100%' : '0');
  });
  for (const [id, label] of names) {
    if (dots.some((dot) => dot.id === id)) continue;
    label.remove();
    names.delete(id);
  }
}

function showPanel({
  say,
  left,
  hint,
  act,
  asked,
  guesses,
  right,
  curve: heard,
  note,
  join,
  phone,
  workshop,
}: View): void {
  setText(byId('say'), hint ?? say);
  setText(byId('left'), left === undefined || hint !== undefined ? '' : `${left} s left`);
  setText(byId('note'), note);
  setText(byId('asked'), asked ?? '');
  for (const [name, control] of acts) control.setAttribute('aria-pressed', String(name === act));
  stopButton.hidden = act === undefined;
  const isPollOpen = guesses !== undefined && asked === undefined;
  byId('vote').hidden = !isPollOpen || join === undefined;
  byId('guesses').hidden = guesses === undefined;
  byId('guesses').replaceChildren(
    ...(guesses ?? []).map(([answer, count], i) =>
      el('li', i === right ? { class: 'right' } : {}, answer, el('b', {}, String(count))),
    ),
  );
  // The chart takes the place of the QR code.
  byId('join').hidden = join === undefined || heard !== undefined;
  setText(byId('line'), join ?? '');
  setText(byId('workshop'), workshop?.replace('http://', '') ?? '');
  // A demonstration needs the space for its guesses.
  byId('addresses').hidden = join === undefined || act !== undefined;
  byId('qr').title = phone ?? '';
  curve.hidden = heard === undefined;
  if (heard === undefined) return;
  curve.dataset['heard'] = String(heard.times.length);
  const [width, height] = [curve.offsetWidth, curve.offsetHeight];
  [curve.width, curve.height] = [width * devicePixelRatio, height * devicePixelRatio];
  const ctx = curve.getContext('2d')!;
  ctx.scale(devicePixelRatio, devicePixelRatio);
  paintRumorChart(ctx, width, height, heard, innerHeight * 0.022);
}

surface.canvas.addEventListener('click', ({ offsetX, offsetY }) => {
  const viewport = viewOf(surface.canvas.offsetWidth, surface.canvas.offsetHeight, positions.length);
  const i = nearest(
    positions,
    fromScreen(viewport, { x: offsetX, y: offsetY }),
    (viewport.radius * 2) / viewport.scale,
  );
  sendCommand({ do: 'choose', id: view?.dots[i ?? -1]?.id });
});
addEventListener('keydown', ({ key, ctrlKey, metaKey, altKey }) => {
  if (ctrlKey || metaKey || altKey || view === undefined) return;
  const act = Object.entries(ACTS).find(([, [letter]]) => letter === key.toLowerCase())?.[0];
  const step = { ArrowRight: 1, ArrowDown: 1, ArrowLeft: -1, ArrowUp: -1 }[key];
  if (act !== undefined) sendCommand({ do: 'act', act });
  else if (key === 'Escape') sendCommand({ do: 'act' });
  else if (key.toLowerCase() === 'h') sendCommand({ do: 'hide' });
  else if (step !== undefined) sendCommand({ do: 'step', step });
});
new ResizeObserver(() => {
  surface.measureAgain();
  draw();
}).observe(ring);
followEvents('/wall/events', receive, showClosed);

function receive(data: string): void {
  const payload = JSON.parse(data) as View & { readonly qr?: string };
  if (payload.qr !== undefined) byId('qr').innerHTML = payload.qr;
  else view = payload;
  document.body.classList.remove('closed');
  draw();
}

function showClosed(): void {
  view = undefined;
  document.body.classList.add('closed');
  setText(byId('say'), 'The classroom session has ended. This page resumes if the room is opened again.');
  setText(byId('left'), '');
}
