import { kindOf, type Step } from '../../../src/course/content/step.ts';
import type { Knobs } from '../../../src/sim/knobs.ts';
import { knobOf, type Knob } from './knobs.ts';

const milliseconds = (value: number): string => (Number.isNaN(value) ? 'varies' : `${value} ms`);
const rounds = (value: number): string => (value === 1 ? '1 round' : `${value} rounds`);

const SLIDERS: readonly Knob[] = [
  { name: 'suspicionTimeout', label: 'Suspicion timeout', min: 500, max: 10_000, step: 500, format: milliseconds },
  { name: 'repairEvery', label: 'Sync every', min: 1, max: 20, step: 1, format: rounds },
  { name: 'graceRounds', label: 'Keep tombstones', min: 1, max: 40, step: 1, format: rounds },
  { name: 'pingTimeout', label: 'Ping timeout', min: 50, max: 950, step: 50, format: milliseconds },
  { name: 'latency', label: 'Latency', min: 50, max: 800, step: 50, format: milliseconds },
  { name: 'nodes', label: 'Nodes', min: 4, max: 200, step: 4, format: String },
  { name: 'seed', label: 'Seed', min: 1, max: 20, step: 1, format: String },
  {
    name: 'probeOrder',
    label: 'Probe order',
    options: [
      ['round-robin', 'round-robin'],
      ['random', 'random'],
    ],
  },
  ...['fanout', 'k', 'decay', 'proxies', 'loss'].map((name) => knobOf(name, [])),
];

/** The three settings that each lesson is about, by step number. */
const FEATURED: Readonly<Record<number, readonly (keyof Knobs)[]>> = {
  1: ['fanout', 'nodes', 'seed'],
  2: ['fanout', 'nodes', 'loss'],
  3: ['fanout', 'loss', 'seed'],
  4: ['k', 'fanout', 'nodes'],
  5: ['proxies', 'loss', 'latency'],
  6: ['suspicionTimeout', 'loss', 'latency'],
  7: ['repairEvery', 'suspicionTimeout', 'loss'],
};
const NETWORK: readonly (keyof Knobs)[] = ['loss', 'latency', 'seed'];

/** The controls for a step: three to show, and the rest to fold away. */
export function slidersFor(step: Step): { featured: Knob[]; others: Knob[] } {
  const featured = FEATURED[step.number] ?? NETWORK;
  // A level of the challenge is written for a fixed number of nodes.
  const size: (keyof Knobs)[] = kindOf(step).hasLevels ? [] : ['nodes'];
  const others = [...size, ...NETWORK, ...step.settings].filter((name) => !featured.includes(name));
  const named = (name: string): Knob[] => SLIDERS.filter((slider) => slider.name === name);
  return { featured: featured.flatMap(named), others: others.flatMap(named) };
}
