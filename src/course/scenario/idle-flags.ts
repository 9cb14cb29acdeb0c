import { KNOB_NAMES, knobRow, type Knobs } from '../../sim/knobs.ts';
import { hasSteadyWrites, type Scenario } from '../../sim/scenario.ts';
import type { Arguments } from '../../platform/arguments.ts';
import { standardScenario } from '../content/step-runs.ts';
import { labelOf, type Step } from '../content/step.ts';

/** The first step whose nodes read each setting. */
const FIRST_STEP: Partial<Record<keyof Knobs, number>> = {
  k: 4,
  decay: 4,
  pingTimeout: 5,
  proxies: 5,
  probeOrder: 5,
  suspicionTimeout: 6,
  repairEvery: 7,
  graceRounds: 7,
  budget: 7,
};

/** A warning for each flag that changes a setting, but cannot change the run. */
export function describeIdleFlags(step: Step, scenario: Scenario, args: Arguments): string[] {
  const standard = standardScenario(step);
  return KNOB_NAMES.flatMap((name) => {
    const { flag } = knobRow(name);
    const firstStep = FIRST_STEP[name] ?? 0;
    const warning = `Warning: --${flag} has no effect`;
    if (args.text(flag) === undefined || scenario[name] === standard[name]) return [];
    if (name === 'valueBytes' && !hasSteadyWrites(scenario)) return [`${warning} without --write-rate.`];
    if (name === 'fastClock' && ['given', 'counter'].includes(scenario.versions))
      return [`${warning} without --versions clock or hybrid.`];
    return (step.isOwn === true ? Math.max(1, ...step.imports) : step.number) < firstStep &&
      !step.settings.some((each) => each === name)
      ? [`${warning} before step ${labelOf(firstStep)}.`]
      : [];
  });
}
