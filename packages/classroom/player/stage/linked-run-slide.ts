import { DECK_STEPS } from '../../../../src/course/content/course-steps.ts';
import { viewsOf } from '../../../../src/course/content/step-runs.ts';
import { labelOf, type Step } from '../../../../src/course/content/step.ts';
import { el } from '../../../canvas/dom.ts';
import { attributesIn } from '../model/url-attributes.ts';
import { readSettings, scenarioOf } from '../../../canvas/runs.ts';
import { runTitle } from '../../../../src/course/scenario/variant.ts';
import { DEFAULTS } from '../../../../src/sim/scenario.ts';
import { describeNumbers } from '../../../../src/course/content/pick-step.ts';

/** Builds the slide for a URL that describes a run, such as `?step=5&kill=17@5`. Undefined for other URLs. */
export function linkedRunSlide(query: URLSearchParams): HTMLElement | undefined {
  const requested = query.get('step');
  if (requested === null) return undefined;
  const step = DECK_STEPS.find(({ number }) => String(number) === requested);
  if (step === undefined)
    return slide(`There is no step ${requested}. Choose a step from ${describeNumbers(DECK_STEPS)}.`);
  const attributes = {
    step: requested,
    view: viewOf(step, attributesIn(query, step)),
    tools: 'tell kill cut',
    knobs: ['fanout', 'loss', ...step.settings.filter((name) => name === 'k' || name === 'proxies')].join(' '),
    speed: '1.6',
  };
  const sim = el('gossip-sim' as 'div', { ...attributesIn(query, step), ...attributes });
  return slide(
    `Step ${labelOf(step.number)}: ${runTitle(step, DEFAULTS.decay, true)}`,
    el('div', { class: 'stage' }, sim),
  );
}

/** The view that `play` opens. The slide itself reports invalid attributes. */
function viewOf(step: Step, attributes: Record<string, string>): string {
  try {
    return viewsOf(step, scenarioOf(readSettings({ getAttribute: (name) => attributes[name] ?? null })))[0]!;
  } catch {
    return step.view;
  }
}

function slide(title: string, ...content: HTMLElement[]): HTMLElement {
  return el('section', {}, el('h2', {}, title), ...content);
}
