/** A walkthrough's scene with its caption and controls, and a few rows of it as a gap's example. */
import { button, el } from '../../../canvas/dom.ts';
import { Scene } from '../../../canvas/views.ts';
import { partOf, type Walkthrough } from '../../../../src/recording/walkthrough.ts';
import { createStepper, type Ending } from './stepper.ts';

const SIZE = { width: 500, height: 300 };
/** It shares the guide with a failing event. */
const EXAMPLE_SIZE = { width: 500, height: 240 };

export function renderWalkthrough(walkthrough: Walkthrough, ending: Ending = {}): HTMLElement {
  const scene = new Scene(walkthrough, SIZE);
  const part = el('strong');
  const caption = el('p', { role: 'status' });
  const fanout = el('input', { type: 'range', min: '1' });
  const slider = el('label', {}, 'Fanout', fanout);
  function show(index: number): void {
    const row = walkthrough.rows[index]!;
    scene.play(index);
    part.textContent = partOf(row);
    caption.textContent = row.caption;
    slider.hidden = row.crowd === undefined;
    fanout.max = String(row.crowd?.peers[0]?.length);
    fanout.value = String(row.crowd?.fanout);
    fanout.oninput = () => scene.show(index, fanout.valueAsNumber);
  }
  const { position, back, next, select } = createStepper(walkthrough.rows.length, show, ending);
  select(0);
  const controls = el('figcaption', {}, el('span', {}, part, ' ', position), slider, back, ending.extra ?? '', next);
  const figure = el('figure', { class: 'walkthrough screen' }, notationOf(walkthrough));
  figure.append(scene.element, caption, controls);
  figure.onkeydown = ({ key, target }) => {
    if (target === fanout) return;
    // In a lesson, the keys of a clicker scroll instead.
    const isAlone = figure.closest('dialog') !== null;
    if (key === 'ArrowLeft' || (isAlone && key === 'PageUp')) back.click();
    if (key === 'ArrowRight' || (isAlone && key === 'PageDown')) next.click();
  };
  return figure;
}

/** It rests on its first row, because motion beside the editor would distract. */
export function renderExample(example: Walkthrough): HTMLElement {
  const { rows } = example;
  const scene = new Scene(example, EXAMPLE_SIZE).show(0);
  const caption = el('p', { role: 'status' }, rows[0]!.caption);
  const labelAt = (index: number): string => (rows.length === 1 ? 'Play' : `Next (${index + 1}/${rows.length})`);
  let current = 0;
  const next = button(labelAt(0), () => {
    current = (current + 1) % rows.length;
    scene.play(current);
    caption.textContent = rows[current]!.caption;
    next.textContent = labelAt(current);
  });
  return el(
    'figure',
    { class: 'walkthrough example screen' },
    notationOf(example),
    scene.element,
    el('figcaption', {}, caption, next),
  );
}

/** A reader who comes from the tour can start in any step, so each picture explains its own notation. */
function notationOf({ rows }: Walkthrough): HTMLElement | string {
  const [, version, writer] = /v(\d+) by (\d+)/.exec(JSON.stringify(rows)) ?? [];
  if (version === undefined) return '';
  return el(
    'small',
    { class: 'notation dim' },
    `“v${version} by ${writer}”: version ${version}, written by node ${writer}`,
  );
}
