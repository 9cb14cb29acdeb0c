import { KNOB_NAMES, knobRow } from '../../sim/knobs.ts';
import { numberVersions, type Scenario, type Write } from '../../sim/scenario.ts';
import { standardScenario, type Step } from '../content/steps.ts';
import { FAULT_FLAGS, faultFlags, flagNames } from './fault-flags.ts';

/** Where `node rumor slides` serves the deck, unless somebody else has that port. */
const DECK = 'http://127.0.0.1:5173/';

/** All that makes a run, as the attributes of a `<gossip-sim>`. Undefined where they cannot say it. */
export function attributesOf(scenario: Scenario): ReadonlyMap<string, string> | undefined {
  const faults = faultFlags(scenario.faults, scenario.nodes);
  const writes = writesIn(scenario, /[\s:]/, ({ round, node, value }) => `${round}:${node}:${value}`);
  if (faults === undefined || writes === undefined) return undefined;
  const said = new Map(KNOB_NAMES.map((name) => [knobRow(name).flag, knobIn(scenario, name)]));
  said.set('writes', writes.join(' ') || 'none');
  for (const flag of FAULT_FLAGS) {
    const alike = faults.filter((fault) => fault.startsWith(`--${flagNames(flag)[0]} `));
    said.set(flag.name, alike.map((fault) => fault.split(' ')[1]).join(' '));
  }
  return said;
}

/** A run as the part of the deck's address after the question mark: `step=5&seed=7` is `play 5 --seed 7`. */
export function runQuery(step: Step, scenario: Scenario): string | undefined {
  const usual = attributesOf(standardScenario(step))!;
  const wanted = attributesOf(scenario);
  if (wanted === undefined) return undefined;
  const said = [...wanted].filter(([name, value]) => value !== usual.get(name));
  const query = new URLSearchParams([['step', String(step.number)], ...said]).toString();
  // An address may hold these as they are, and is easier to read.
  return query.replaceAll('%40', '@').replaceAll('%3A', ':');
}

/** The address of a run in a deck that is served on this machine. */
export function runLink(step: Step, scenario: Scenario): string | undefined {
  const query = runQuery(step, scenario);
  return query && `${DECK}?${query}`;
}

/** What happens in a run besides what the nodes do. */
type Script = 'writes' | 'faults';

/** The command that plays a run in the terminal. Undefined where flags cannot say it. */
export function runCommand(step: Step, scenario: Scenario): string | undefined {
  const standard = standardScenario(step);
  const isUsual = (name: Script): boolean => JSON.stringify(scenario[name]) === JSON.stringify(standard[name]);
  // What the run of a step begins with can be replaced, and not taken away.
  const takesAway = (name: Script): boolean => scenario[name].length === 0 && standard[name].length > 0;
  if (takesAway('writes') || takesAway('faults')) return undefined;
  const inFlags = ({ round, node, value }: Write): string => `--write ${node}=${value}@${round}`;
  const writes = isUsual('writes') ? [] : writesIn(scenario, /[^\w.-]/, inFlags);
  const faults = isUsual('faults') ? [] : faultFlags(scenario.faults, scenario.nodes);
  if (writes === undefined || faults === undefined) return undefined;
  const turned = KNOB_NAMES.filter((name) => knobIn(scenario, name) !== knobIn(standard, name));
  const knobs = turned.map((name) => `--${knobRow(name).flag} ${knobIn(scenario, name)}`);
  return ['node rumor play', step.number, ...knobs, ...writes, ...faults].join(' ');
}

function knobIn(scenario: Scenario, name: (typeof KNOB_NAMES)[number]): string {
  return knobRow(name).kind.write(scenario[name]);
}

/** Each write in words; undefined where a value has `not` in it, or a write is none that such words can make. */
function writesIn({ writes }: Scenario, not: RegExp, words: (write: Write) => string): string[] | undefined {
  const made = numberVersions(writes.map((write) => ({ ...write, key: 'rumor' })));
  const isSayable = ({ version, key, value }: Write, i: number): boolean =>
    version === made[i]!.version && key === made[i]!.key && !not.test(value);
  return writes.every(isSayable) ? writes.map(words) : undefined;
}
