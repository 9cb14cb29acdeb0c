import { ScenarioError } from '../../sim/checks.ts';
import { checkKnobs, KNOB_NAMES, knobRow, type Knobs } from '../../sim/knobs.ts';
import { defineScenario, hasSteadyWrites, withDefaultVersions, withUnlimited, changesMembership, isJoinOrLeave, type Fault, type Scenario, type TypedWrite } from '../../sim/scenario.ts';
import { COUNT, describeRefusal, ROUNDS } from '../../platform/text/read-number.ts';
import { existing, FAULT_FLAGS, flagNames, readFaults, REPLACE_FLAG, type FaultFlag } from './fault-flags.ts';
import { describeIdleEvents } from './idle-events.ts';
import { checkNodeRange, checkSize } from './size-limits.ts';
import { CLUSTER_STEP } from '../content/course-steps.ts';
import { standardScenario } from '../content/step-runs.ts';
import { kindOf, labelOf, type Step } from '../content/step.ts';
import type { Arguments, Flag, Flags } from '../../platform/arguments.ts';
import { UsageError } from '../../platform/refusal.ts';
import { readSchedule } from './node-schedule.ts';
import { hasRollout } from '../../sim/members/rollout.ts';
import { MAX_MEMBERS_WITH_RUNTIME } from '../../sim/members/member-host.ts';

/** The flags that change a run. `replay.ts` writes them, this file reads them. */
export const SCENARIO_FLAGS: Flags = {
  ...Object.fromEntries(KNOB_NAMES.map(knobRow).map(({ flag, value, help }) => [flag, { type: 'string', value, help }])),
  ...Object.fromEntries(FAULT_FLAGS.flatMap(flagDefinitions)),
  [REPLACE_FLAG.name]: { type: 'string', multiple: true, value: REPLACE_FLAG.value, help: REPLACE_FLAG.help },
  write: { type: 'string', multiple: true, value: 'NODE=VALUE@ROUND', help: "add a client write, replacing the step's default writes (repeatable); 0=b@2:v1 also sets its version; with all=a@1, every node writes a key of its own" },
  scenario: { type: 'string', value: 'FILE', help: 'load a scenario from a JSON file; other flags override it' },
};

function flagDefinitions(fault: FaultFlag): [string, Flag][] {
  const names = flagNames(fault);
  return names.map((name, index) => {
    const help = index === 0 ? fault.help : `same as --${names[0]}`;
    return [name, { type: 'string', multiple: true, value: fault.value, help }];
  });
}

/** The run of `step`, changed as the command line says. Throws a Refusal at what makes no sense. */
export function scenarioFromFlags(step: Step, args: Arguments, readScenario: (file: string) => unknown): Scenario {
  const changes: { -readonly [K in keyof Scenario]?: unknown } = {};
  for (const name of KNOB_NAMES) {
    const text = args.text(knobRow(name).flag);
    if (text !== undefined && name === 'nodes') checkNodeRange(step, Number(knobRow(name).kind.read(text)));
    if (text !== undefined) changes[name] = knobIn(name, text);
  }
  const file = args.text('scenario');
  const base = baseOf(step, file === undefined ? {} : scenarioIn(readScenario(file), file), changes as Partial<Scenario>);
  checkRounds(args, (changes.rounds ?? base.rounds) as number);
  const { faults, nodes } = readFaults((name) => args.texts(name), (changes.nodes ?? base.nodes) as number);
  changes.nodes = nodes;
  const writes = args.texts('write').flatMap((text) => writesOf(text, nodes));
  if (writes.length > 0) changes.writes = withDefaultVersions(writes);
  if (faults.length > 0) changes.faults = faults;
  // A deploy is the run's subject, like a fault.
  else if (hasRollout(changes as Partial<Scenario>) && file === undefined) changes.faults = [];
  // A write must not be lost on a node that only the step's own run has kept out.
  else if (writes.length > 0 && file === undefined) changes.faults = base.faults.filter((fault) => !isJoinOrLeave(fault));
  const scenario = defineScenario({ ...base, ...(changes as Partial<Scenario>) });
  checkMembership(step, scenario, args);
  checkDesign(step, scenario, writes);
  checkSize(step, scenario);
  checkForget(step, scenario);
  for (const warning of describeIdleEvents(scenario, (flag) => args.texts(flag).length > 0)) args.warn(warning);
  if (hasSteadyWrites(scenario) && (!hasDecay(step) || kindOf(step).hasApplications)) {
    throw new UsageError('--write-rate applies only to steps 04 to 09');
  }
  const { writeRate, rounds } = scenario;
  const isCutShort = typeof writeRate !== 'number' && writeRate.some(({ at }) => at > rounds);
  if (isCutShort && changes.writeRate !== undefined) args.warn(`--write-rate has no effect after round ${rounds}, where this run ends.`);
  return scenario;
}

function hasDecay(step: Step): boolean {
  return step.features?.includes('decay') === true || kindOf(step).hasLevels;
}

/** Only step 08 can join, leave and forget. */
function checkMembership(step: Step, scenario: Scenario, args: Arguments): void {
  const { nodes, seeds } = scenario;
  const flag =
    ['join', 'leave', 'replace'].find((name) => args.texts(name).length > 0) ??
    ['remember-dead', 'seed-nodes', 'rejoin-every', 'zones', 'send-field', 'read-field'].find((name) => args.text(name) !== undefined);
  if (flag === undefined && !changesMembership(scenario) && !hasRollout(scenario)) return;
  const subject = flag === undefined ? 'a change of membership or release' : `--${flag}`;
  if (!kindOf(step).hasRuntime) throw new UsageError(`${subject} applies only to step ${labelOf(CLUSTER_STEP.number)}`);
  if (nodes > MAX_MEMBERS_WITH_RUNTIME) {
    throw new UsageError(`${subject} allows at most ${MAX_MEMBERS_WITH_RUNTIME} nodes, including newcomers; this run has ${nodes}`);
  }
  const typed = args.text('seed-nodes');
  for (const seed of typed === undefined ? [] : seeds) existing(seed, nodes, `--seed-nodes ${typed}`);
}

/** A server stands in for plain push gossip, and versions matter only to nodes that merge a client's writes. */
function checkDesign(step: Step, { server, versions }: Scenario, typed: readonly TypedWrite[]): void {
  if (server > 0 && step.improves !== 'reach') throw new UsageError('--server applies only to step 02');
  if (versions === 'given') return;
  if (!step.features?.includes('merge') || kindOf(step).hasApplications) throw new UsageError('--versions applies only to steps 03 to 08');
  if (typed.some(({ version }) => version !== undefined)) throw new UsageError(`--versions ${versions} assigns every version, so --write cannot set one`);
}

/** A `forget` fault needs a written key, and nodes that can remove it. */
function checkForget(step: Step, { faults, writes }: Scenario): void {
  if (!faults.some(({ type }) => type === 'forget')) return;
  if (!hasDecay(step)) {
    const label = labelOf(step.number);
    throw new UsageError(`--forget needs step 04 or later: the nodes of step ${label} cannot remove a key`);
  }
  if (writes.length === 0) {
    throw new UsageError('--forget removes a written key, but this run has none; add --write 0=a@1');
  }
}

/** The scenario would refuse these too, but by the name of a field that nobody has typed. */
function checkRounds(args: Arguments, rounds: number): void {
  for (const flag of ['write', REPLACE_FLAG.name, ...FAULT_FLAGS.flatMap(flagNames)]) {
    for (const text of args.texts(flag)) {
      const round = Number(/@(\d+)[^@]*$/.exec(text)?.[1] ?? 1);
      const last = flag !== 'write' && text.includes('+') ? readSchedule(flag, text).at(-1)!.at : round;
      if (round < 1 || last > rounds) throw new UsageError(`--${flag} ${text}: this run has rounds 1 to ${rounds}`);
    }
  }
}

function knobIn(name: keyof Knobs, text: string): unknown {
  const { flag, kind } = knobRow(name);
  const { quantity = COUNT } = kind;
  const value = kind.read(text);
  if (Number.isNaN(value)) throw new UsageError(`--${flag} ${text}: ${describeRefusal(text, quantity)}`);
  try {
    kind.check(name, value);
  } catch (error) {
    // A value that is out of range is often in another unit.
    if (!(error instanceof ScenarioError) || quantity === COUNT || quantity === ROUNDS) throw error;
    throw new ScenarioError(`${error.message} (${quantity.expected})`);
  }
  return value;
}

/** A step's own writes and faults move to the last node and round there are, if asked for fewer. */
function baseOf(step: Step, told: Partial<Scenario>, flags: Partial<Scenario>): Scenario {
  const standard = standardScenario(step);
  const wanted = { ...standard, ...told, ...flags };
  // Before anybody calculates with them.
  checkKnobs(wanted);
  const { nodes, rounds } = wanted;
  const lastNode = Math.max(1, nodes - 1);
  const lastRound = Math.max(1, rounds);
  const fitted = (node: number): number => Math.min(node, lastNode);
  // Half of the nodes stay half of them.
  const share = Math.min(1, nodes / standard.nodes);
  const scaled = (ids: readonly number[] | 'all'): readonly number[] | 'all' => (ids === 'all' ? ids : [...new Set(ids.map((id) => fitted(Math.floor(id * share))))]);
  return {
    ...standard,
    writes: standard.writes.map((write) => ({ ...write, node: fitted(write.node) })),
    faults: standard.faults.filter((fault) => nodes <= MAX_MEMBERS_WITH_RUNTIME || !isJoinOrLeave(fault)).map((fault): Fault => {
      const at = Math.min(fault.at, lastRound);
      // In a smaller cluster, the newcomer is not the node that leaves or crashes.
      const isCrowded = fault.type !== 'join' && standard.faults.some(isJoinOrLeave);
      if (fault.type !== 'link') return { ...fault, node: isCrowded ? Math.floor(fault.node * share) : fitted(fault.node), at };
      const from = scaled(fault.from);
      const to = scaled(fault.to);
      return { ...fault, from, to: to === 'all' || from === 'all' ? to : to.filter((id) => !from.includes(id)), at };
    }),
    ...told,
  };
}

/** What the JSON of a scenario says, for {@link defineScenario} to look at. */
export function scenarioIn(scenario: unknown, file: string): Partial<Scenario> {
  if (typeof scenario !== 'object' || scenario === null || Array.isArray(scenario)) {
    throw new UsageError(`--scenario ${file}: the file must contain a JSON object`);
  }
  return withUnlimited(scenario);
}

function writesOf(text: string, nodes: number): TypedWrite[] {
  const match = /^(\d+|all)=(.*)@(\d+)(?::v([1-9]\d{0,14}))?$/.exec(text);
  if (match === null) throw new UsageError(`--write ${text}: expected NODE=VALUE@ROUND, for example --write 0=a@1`);
  const version = match[4] === undefined ? undefined : Number(match[4]);
  const write = { key: 'rumor', value: match[2]!, round: Number(match[3]), version };
  if (match[1] !== 'all') return [{ node: existing(Number(match[1]), nodes, `--write ${text}`), ...write }];
  return Array.from({ length: nodes }, (_, node) => ({ node, ...write, key: `node/${node}` }));
}
