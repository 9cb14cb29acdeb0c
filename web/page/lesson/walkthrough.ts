/** A walkthrough's scene with its caption and controls, and a few rows of it as a gap's example. */
import { button, el } from '../../../src/browser-viewer/controls.ts';
import { Scene } from '../../../src/browser-viewer/scene.ts';
import { partOf, type Walkthrough } from '../../../src/recording/walkthrough.ts';

const SIZE = { width: 500, height: 300 };
/** It shares the guide with a failing event. */
const EXAMPLE_SIZE = { width: 500, height: 240 };

interface WalkthroughOptions {
  /** What follows the last row. Without it, the walkthrough starts over. */
  readonly onward?: { readonly label: string; readonly run: () => void };
  /** Offered beside `onward`. */
  readonly alternative?: HTMLElement | undefined;
}

export function renderWalkthrough(walkthrough: Walkthrough, options: WalkthroughOptions = {}): HTMLElement {
  const { onward, alternative } = options;
  const { rows } = walkthrough;
  const scene = new Scene(walkthrough, SIZE);
  const part = el('strong');
  const count = el('span', { class: 'dim' });
  const caption = el('p', { role: 'status' });
  const fanout = el('input', { type: 'range', min: '1' });
  const slider = el('label', {}, 'Fanout', fanout);
  let current = 0;
  const isEnding = (): boolean => onward !== undefined && current === rows.length - 1;
  const back = button('Back', () => select(Math.max(0, current - 1)));
  const next = button('Next', () => (isEnding() ? onward!.run() : select((current + 1) % rows.length)));
  next.className = onward === undefined ? 'next' : 'next primary';

  function select(index: number): void {
    scene.play(index);
    current = index;
    const row = rows[current]!;
    part.textContent = partOf(row);
    count.textContent = `${current + 1} of ${rows.length}`;
    caption.textContent = row.caption;
    next.textContent = isEnding() ? onward!.label : 'Next';
    alternative?.toggleAttribute('hidden', !isEnding());
    slider.hidden = row.crowd === undefined;
    fanout.max = String(row.crowd?.peers[0]?.length);
    fanout.value = String(row.crowd?.fanout);
  }
  select(0);
  fanout.oninput = () => scene.show(current, fanout.valueAsNumber);
  const controls = el('figcaption', {}, el('span', {}, part, ' ', count), slider, back, alternative ?? '', next);
  const figure = el(
    'figure',
    { class: 'walkthrough screen' },
    notationOf(walkthrough),
    scene.element,
    caption,
    controls,
  );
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
