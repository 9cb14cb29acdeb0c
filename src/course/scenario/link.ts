import { KNOB_NAMES, knobRow } from '../../sim/knobs.ts';
import { numberVersions, type Scenario, type Write } from '../../sim/scenario.ts';
import { standardScenario } from '../content/step-runs.ts';
import type { Step } from '../content/step.ts';
import { FAULT_FLAGS, faultFlags, flagNames } from './fault-flags.ts';

/** The default address of `node rumor slides`. */
const DECK_URL = 'http://127.0.0.1:5173/';

/** Converts a scenario to `<gossip-sim>` attributes. Undefined if attributes cannot express it. */
export function attributesOf(scenario: Scenario): ReadonlyMap<string, string> | undefined {
  const faults = faultFlags(scenario.faults, scenario.nodes);
  const writes = writesIn(scenario, /[\s:]/, ({ round, node, value }) => `${round}:${node}:${value}`);
  if (faults === undefined || writes === undefined) return undefined;
  const attributes = new Map(KNOB_NAMES.map((name) => [knobRow(name).flag, knobIn(scenario, name)]));
  attributes.set('writes', writes.join(' ') || 'none');
  for (const flag of FAULT_FLAGS) {
    const matching = faults.filter((fault) => fault.startsWith(`--${flagNames(flag)[0]} `));
    attributes.set(flag.name, matching.map((fault) => fault.split(' ')[1]).join(' '));
  }
  return attributes;
}

/** Converts a run to a query string for the deck: `step=5&seed=7` is `play 5 --seed 7`. */
export function runQuery(step: Step, scenario: Scenario): string | undefined {
  const defaults = attributesOf(standardScenario(step))!;
  const wanted = attributesOf(scenario);
  if (wanted === undefined) return undefined;
  const attributes = [...wanted].filter(([name, value]) => value !== defaults.get(name));
  const query = new URLSearchParams([['step', String(step.number)], ...attributes]).toString();
  // These characters are legal in a query, and easier to read unescaped.
  return query.replaceAll('%40', '@').replaceAll('%3A', ':');
}

/** The address of a run in a deck that is served on this machine. */
export function runLink(step: Step, scenario: Scenario): string | undefined {
  const query = runQuery(step, scenario);
  return query && `${DECK_URL}?${query}`;
}

/** The scripted events of a scenario. */
type Script = 'writes' | 'faults';

/** The command that plays a run in the terminal. Undefined if flags cannot express it. */
export function runCommand(step: Step, scenario: Scenario): string | undefined {
  const standard = standardScenario(step);
  const isDefault = (name: Script): boolean => JSON.stringify(scenario[name]) === JSON.stringify(standard[name]);
  // Flags can replace a step's default writes and faults, but cannot remove them.
  const isCleared = (name: Script): boolean => scenario[name].length === 0 && standard[name].length > 0;
  if (isCleared('writes') || isCleared('faults')) return undefined;
  const inFlags = ({ round, node, value }: Write): string => `--write ${node}=${value}@${round}`;
  const writes = isDefault('writes') ? [] : writesIn(scenario, /[^\w.-]/, inFlags);
  const faults = isDefault('faults') ? [] : faultFlags(scenario.faults, scenario.nodes);
  if (writes === undefined || faults === undefined) return undefined;
  const changed = KNOB_NAMES.filter((name) => knobIn(scenario, name) !== knobIn(standard, name));
  const knobs = changed.map((name) => `--${knobRow(name).flag} ${knobIn(scenario, name)}`);
  return ['node rumor play', step.number, ...knobs, ...writes, ...faults].join(' ');
}

function knobIn(scenario: Scenario, name: (typeof KNOB_NAMES)[number]): string {
  return knobRow(name).kind.write(scenario[name]);
}

/** Formats each write. Undefined if a value matches `forbidden`, or a write has a custom key or version. */
function writesIn({ writes }: Scenario, forbidden: RegExp, format: (write: Write) => string): string[] | undefined {
  const numbered = numberVersions(writes.map((write) => ({ ...write, key: 'rumor' })));
  const isExpressible = ({ version, key, value }: Write, i: number): boolean =>
    version === numbered[i]!.version && key === numbered[i]!.key && !forbidden.test(value);
  return writes.every(isExpressible) ? writes.map(format) : undefined;
}
