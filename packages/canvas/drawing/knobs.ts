import type { Turnable } from '../run/settings.ts';
import { percent } from '../../../src/platform/text/brief.ts';

/** What the steps are called on a slide. */
const STEP_NAMES: Readonly<Record<number, string>> = {
  1: '01 peer selection',
  2: '02 push',
  3: '03 merge',
  4: '04 rumor decay',
  5: '05 failure detection',
  6: '06 suspicion',
  7: '07 anti-entropy',
  8: '08 cluster',
};

const DECAYS_SHOWN = [
  ['feedback-counter', 'feedback, counter'],
  ['feedback-coin', 'feedback, coin'],
  ['blind-counter', 'blind, counter'],
  ['blind-coin', 'blind, coin'],
] as const;

/** Something a presenter may turn. A slide names the one or two it needs. */
export type Knob =
  | { readonly name: keyof Turnable; readonly label: string; readonly min: number; readonly max: number; readonly step: number; readonly format: (value: number) => string }
  | { readonly name: keyof Turnable; readonly label: string; readonly numeric?: true; readonly options: readonly (readonly [value: string, label: string])[] };

const plain = String;

/** How far each of them turns on a slide. `steps` are the steps that the step knob offers. */
const KNOBS: Readonly<Record<string, (steps: readonly number[]) => Knob>> = {
  fanout: () => ({ name: 'fanout', label: 'Fanout', min: 1, max: 6, step: 1, format: plain }),
  k: () => ({ name: 'k', label: 'k', min: 1, max: 5, step: 1, format: plain }),
  loss: () => ({ name: 'loss', label: 'Loss', min: 0, max: 0.6, step: 0.05, format: (value) => percent(value) }),
  duplicate: () => ({ name: 'duplicate', label: 'Duplicates', min: 0, max: 0.6, step: 0.05, format: (value) => percent(value) }),
  proxies: () => ({ name: 'proxies', label: 'Proxies', min: 0, max: 3, step: 1, format: plain }),
  nodes: () => ({ name: 'nodes', label: 'Nodes', numeric: true, options: [20, 40, 100, 200, 1000, 2000].map((n) => [String(n), n.toLocaleString('en')]) }),
  step: (steps) => ({ name: 'step', label: 'Code', numeric: true, options: steps.map((step) => [String(step), STEP_NAMES[step] ?? `Step ${step}`]) }),
  decay: () => ({ name: 'decay', label: 'Decay rule', options: DECAYS_SHOWN }),
  chooser: () => ({ name: 'chooser', label: 'Peer selection', options: [['step', 'step 01'], ['coin', 'random sort()']] }),
};

export const TURNED_ON_SLIDES: readonly string[] = Object.keys(KNOBS);

/** The knob of that name. */
export function knobOf(name: string, steps: readonly number[]): Knob {
  const knob = Object.hasOwn(KNOBS, name) ? KNOBS[name] : undefined;
  if (knob === undefined) throw new Error(`<gossip-sim knobs="${name}">: expected one of ${TURNED_ON_SLIDES.join(', ')}`);
  return knob(steps);
}
