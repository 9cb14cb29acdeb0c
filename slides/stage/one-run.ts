import { STEPS } from '../../src/course/content/steps.ts';
import { el } from '../../src/canvas/draw/controls.ts';
import { attributesIn } from '../model/address.ts';

/** From these steps on there is a `k`, and there are helpers to ask. */
const FIRST_WITH_K = 4;
const FIRST_WITH_HELPERS = 5;

/** The one slide of a deck whose address names a run, `?step=5&kill=17@5`; undefined if it names none. */
export function runIn(address: URLSearchParams): HTMLElement | undefined {
  const asked = address.get('step');
  if (asked === null) return undefined;
  const step = STEPS.find(({ number }) => String(number) === asked);
  if (step === undefined) return slide(`There is no step ${asked}. Choose a step from 1 to ${STEPS.length}.`);
  const shown = { step: asked, view: step.topic, tools: 'tell kill cut', knobs: knobsFor(step.number), speed: '1.6' };
  const sim = el('gossip-sim' as 'div', { ...attributesIn(address, step), ...shown });
  return slide(`Step 0${step.number}: ${step.title}`, el('div', { class: 'stage' }, sim));
}

function slide(title: string, ...content: HTMLElement[]): HTMLElement {
  return el('section', {}, el('h2', {}, title), ...content);
}

function knobsFor(step: number): string {
  return ['fanout', 'loss', step >= FIRST_WITH_K ? 'k' : '', step >= FIRST_WITH_HELPERS ? 'proxies' : ''].join(' ');
}
