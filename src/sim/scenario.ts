import { deepFreeze } from '../platform/deep-freeze.ts';
import type { NodeId } from '../gossip/types.ts';
import { DEFAULT_KEY } from '../host/node/notation.ts';
import { noOtherFields, object, oneOf, probability, refuse, wholeNumber } from './checks.ts';
import { NONE, UNLIMITED } from './kinds.ts';
import { checkKnobs, KNOB_DEFAULTS, KNOB_NAMES, knobRow, MOST_MS, type Knobs } from './knobs.ts';

/** A client's write. It takes place at the start of its round, before anybody acts. */
export interface Write {
  readonly round: number;
  readonly node: NodeId;
  readonly key: string;
  readonly value: string;
  readonly version: number;
}

/**
 * Something that goes wrong, from the start of round `at`.
 *
 * - `crash`: the node falls silent. What is sent to it is lost, and so are its timers.
 * - `recover`: it goes on with the state it had.
 * - `restart`: it begins anew, made by `createNode` under its old id, and knows nothing. It need not be down.
 * - `join`: it starts, and contacts the seed nodes. If that is its first fault, it is absent until then.
 * - `leave`: it announces that it is leaving, and stops.
 * - `forget`: it removes the written keys without leaving a tombstone, which is the wrong way to delete them.
 * - `link`: messages from `from` to `to` (and back, unless `oneWay`) are lost with probability
 *   `loss`, or take `latency` milliseconds, until the start of round `until`. A partition is a
 *   link with loss 1 between two groups.
 */
export type Fault =
  | { readonly type: 'crash'; readonly node: NodeId; readonly at: number }
  | { readonly type: 'recover'; readonly node: NodeId; readonly at: number }
  | { readonly type: 'restart'; readonly node: NodeId; readonly at: number }
  | { readonly type: 'join'; readonly node: NodeId; readonly at: number }
  | { readonly type: 'leave'; readonly node: NodeId; readonly at: number }
  | { readonly type: 'forget'; readonly node: NodeId; readonly at: number }
  | {
      readonly type: 'link';
      readonly from: readonly NodeId[] | 'all';
      readonly to: readonly NodeId[] | 'all';
      readonly oneWay?: boolean;
      readonly loss?: number;
      readonly latency?: number;
      readonly at: number;
      readonly until?: number;
    };

/** A fault of the network, as opposed to one of a node. */
export type LinkFault = Extract<Fault, { readonly type: 'link' }>;
/** A fault that takes a node down, or brings it back. */
export type NodeFailure = Exclude<Fault, LinkFault | { readonly type: 'forget' }>;

export function isNodeFailure(fault: Fault): fault is NodeFailure {
  return fault.type !== 'link' && fault.type !== 'forget';
}

export function takesDown({ type }: Fault): boolean {
  return type === 'crash' || type === 'leave';
}

export function isJoinOrLeave({ type }: Fault): boolean {
  return type === 'join' || type === 'leave';
}

/** Whether members join, leave or are forgotten. */
export function changesMembership({ faults, rememberDead }: Scenario): boolean {
  return rememberDead !== Infinity || faults.some(isJoinOrLeave);
}

/** The nodes that are absent when the run begins. */
export function newcomersOf({ faults }: Pick<Scenario, 'faults'>): Set<NodeId> {
  const firsts = new Map<NodeId, NodeFailure>();
  for (const fault of faults.filter(isNodeFailure)) {
    if (fault.at < (firsts.get(fault.node)?.at ?? Infinity)) firsts.set(fault.node, fault);
  }
  return new Set([...firsts.values()].filter(({ type }) => type === 'join').map(({ node }) => node));
}

export function foundersOf(scenario: Scenario): NodeId[] {
  const newcomers = newcomersOf(scenario);
  return [...Array(scenario.nodes).keys()].filter((node) => !newcomers.has(node));
}

/** Everything that decides how a run goes. The same scenario and the same code give the same run. */
export interface Scenario extends Knobs {
  readonly writes: readonly Write[];
  readonly faults: readonly Fault[];
}

export { DEFAULT_KEY };

export const DEFAULTS: Scenario = deepFreeze({
  ...KNOB_DEFAULTS,
  writes: [{ round: 1, node: 0, key: DEFAULT_KEY, value: 'a', version: 1 }],
  faults: [],
});

export function hasSteadyWrites({ writeRate }: Pick<Scenario, 'writeRate'>): boolean {
  return typeof writeRate === 'number' ? writeRate > 0 : writeRate.some(({ value }) => value > 0);
}

/** The last round for which something is written down. The lists may be longer than a call can take arguments. */
export function lastScripted(scenario: Scenario, roundOf = ({ at }: Fault): number => at): number {
  const { writes, faults } = scenario;
  let last = hasSteadyWrites(scenario) ? scenario.rounds : 0;
  for (const { round } of writes) last = Math.max(last, round);
  for (const fault of faults) last = Math.max(last, roundOf(fault));
  return last;
}

/** Writes of one round do not know of each other and get the same version; later ones get the next. */
export function numberVersions(writes: readonly Omit<Write, 'version'>[]): Write[] {
  const rounds = [...new Set(writes.map(({ round }) => round))].sort((a, b) => a - b);
  return writes.map((write) => ({ ...write, version: rounds.indexOf(write.round) + 1 }));
}

/** A write as a flag or slide attribute gives it, where the version is optional. */
export type TypedWrite = Omit<Write, 'version'> & { readonly version: number | undefined };

/** Numbers the writes by round, except for those that state their own version. */
export function withDefaultVersions(writes: readonly TypedWrite[]): Write[] {
  return numberVersions(writes).map((write, i) => ({ ...write, version: writes[i]!.version ?? write.version }));
}

/** JSON has no number for infinity, so a scenario in a file has the word that flags use. */
export function withUnlimited(stored: object): Partial<Scenario> {
  const unlimited = KNOB_NAMES.filter((name) => Reflect.get(stored, name) === UNLIMITED && knobRow(name).kind.read(UNLIMITED) === Infinity);
  return { ...stored, ...Object.fromEntries(unlimited.map((name) => [name, Infinity])) };
}

/** Fills in the defaults. Throws a {@link ScenarioError} if the result cannot be played. */
export function defineScenario(wanted: Partial<Scenario> = {}): Scenario {
  object('a scenario', wanted);
  noOtherFields('', wanted, Object.keys(DEFAULTS));
  const scenario = { ...DEFAULTS, ...wanted };
  checkKnobs(scenario);
  const { gossipCap, bandwidth } = scenario;
  if (gossipCap !== Infinity && (gossipCap >= bandwidth || bandwidth === Infinity)) refuse('gossipCap', gossipCap, 'a part of a limited bandwidth');
  if (scenario.fastClock !== NONE) knownNode('fastClock[0]', scenario.fastClock[0], scenario);
  if (!Array.isArray(scenario.writes)) refuse('writes', scenario.writes, 'an array of writes');
  if (!Array.isArray(scenario.faults)) refuse('faults', scenario.faults, 'an array of faults');
  scenario.writes.forEach((write, i) => checkWrite(scenario, write, `writes[${i}]`));
  scenario.faults.forEach((fault, i) => checkFault(scenario, fault, `faults[${i}]`));
  return scenario;
}

const WRITE_FIELDS = ['round', 'node', 'key', 'value', 'version'];

function checkWrite(scenario: Scenario, write: Write, field: string): void {
  object(field, write);
  noOtherFields(`${field}.`, write, WRITE_FIELDS);
  wholeNumber(`${field}.round`, write.round, 1, scenario.rounds);
  wholeNumber(`${field}.version`, write.version, 1, Number.MAX_SAFE_INTEGER);
  knownNode(`${field}.node`, write.node, scenario);
  if (typeof write.key !== 'string' || write.key === '') refuse(`${field}.key`, write.key, 'a non-empty string');
  if (typeof write.value !== 'string') refuse(`${field}.value`, write.value, 'a string');
}

const FAULT_FIELDS = {
  crash: ['type', 'node', 'at'],
  recover: ['type', 'node', 'at'],
  restart: ['type', 'node', 'at'],
  join: ['type', 'node', 'at'],
  leave: ['type', 'node', 'at'],
  forget: ['type', 'node', 'at'],
  link: ['type', 'from', 'to', 'oneWay', 'loss', 'latency', 'at', 'until'],
};

function checkFault(scenario: Scenario, fault: Fault, field: string): void {
  object(field, fault);
  oneOf(`${field}.type`, fault.type, Object.keys(FAULT_FIELDS));
  noOtherFields(`${field}.`, fault, FAULT_FIELDS[fault.type]);
  wholeNumber(`${field}.at`, fault.at, 1, scenario.rounds);
  if (fault.type === 'link') checkLink(scenario, fault, field);
  else knownNode(`${field}.node`, fault.node, scenario);
}

function checkLink(scenario: Scenario, fault: LinkFault, field: string): void {
  for (const end of ['from', 'to'] as const) {
    const group = fault[end];
    if (group === 'all') continue;
    if (!Array.isArray(group) || group.length === 0) refuse(`${field}.${end}`, group, "an array of node IDs, or 'all'");
    for (const node of group) knownNode(`${field}.${end}`, node, scenario);
  }
  if (fault.until !== undefined) wholeNumber(`${field}.until`, fault.until, fault.at + 1, Number.MAX_SAFE_INTEGER);
  if (fault.oneWay !== undefined && typeof fault.oneWay !== 'boolean') refuse(`${field}.oneWay`, fault.oneWay, 'true or false');
  if (fault.loss !== undefined) probability(`${field}.loss`, fault.loss);
  if (fault.latency !== undefined) wholeNumber(`${field}.latency`, fault.latency, 1, MOST_MS);
  if (fault.loss === undefined && fault.latency === undefined) refuse(field, fault, 'a link with loss, latency or both');
}

function knownNode(field: string, value: unknown, { nodes }: Scenario): void {
  if (!Number.isInteger(value) || (value as number) < 0 || (value as number) >= nodes) {
    refuse(field, value, `a node ID from 0 to ${nodes - 1}`);
  }
}
