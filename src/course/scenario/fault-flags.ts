import type { NodeId } from '../../gossip/types.ts';
import { ScenarioError, wholeNumber } from '../../sim/checks.ts';
import { MOST_MS } from '../../sim/knobs.ts';
import type { Fault, LinkFault } from '../../sim/scenario.ts';
import { readSchedule, withRanges } from './node-schedule.ts';

/** A flag that makes something go wrong, both ways: text to fault, and back. */
export interface FaultFlag {
  readonly name: string;
  /** A second name on the command line, which help and replay commands prefer. Slide attributes use `name`. */
  readonly alias?: string;
  /** What stands for the value in the help. */
  readonly value: string;
  readonly help: string;
  /** Throws a ScenarioError when `text` is not of this form, or names a node that a group of `nodes` has not. */
  read(text: string, nodes: number, typedName?: string): Fault[];
  /** Undefined for a fault that this flag cannot say. */
  write(fault: Fault, nodes: number): string | undefined;
}

/** In the order in which the flags of a command line become faults. */
export const FAULT_FLAGS: readonly FaultFlag[] = [
  failureFlag('kill', 'crash', 'crash a node (repeatable); 20-29@5 crashes a range, and 20-29@5+2 one of them every 2 rounds'),
  failureFlag('revive', 'recover', 'bring a crashed node back with its state intact'),
  failureFlag('restart', 'restart', 'restart a node with empty state, whether or not it has crashed'),
  failureFlag('join', 'join', 'step 08: start a node, which is absent until then; the next unused IDs enlarge the cluster'),
  failureFlag('leave', 'leave', 'step 08: a node leaves gracefully'),
  failureFlag('forget', 'forget', 'from step 04: remove the written key from one node, without a tombstone'),
  {
    name: 'cut',
    alias: 'partition',
    value: 'NODE@FROM-TO',
    help: 'partition nodes with IDs below NODE from the rest, healing in round TO; add :out or :in to drop only what they send or receive (20@3-8:out)',
    read: (...args) => [cutOf(...args)],
    write: cutText,
  },
  {
    name: 'slow',
    value: 'NODE@ROUND:MS',
    help: 'set the latency to and from a node (or all), starting in ROUND; 17@5-20:600 ends in round 20',
    read: (text, nodes) => [slowOf(text, nodes)],
    write: slowText,
  },
];

/** The flag's names on the command line, the preferred one first. */
export function flagNames({ name, alias }: FaultFlag): string[] {
  return alias === undefined ? [name] : [alias, name];
}

function failureFlag(name: string, type: Exclude<Fault['type'], 'link'>, help: string): FaultFlag {
  return {
    name,
    value: 'NODE@ROUND',
    help,
    read: (text, nodes) => readSchedule(name, text).map(({ node, at }) => ({ type, node: existing(node, nodes, `--${name} ${text}`), at })),
    write: (fault) => (fault.type === type ? `${fault.node}@${fault.at}` : undefined),
  };
}

/** Besides those of `FAULT_FLAGS`. It is short for a `--leave` and a `--join`. */
export const REPLACE_FLAG = {
  name: 'replace',
  value: 'NODE@ROUND',
  help: 'step 08: a node leaves, and one with the next unused ID joins; 3-15@5+2 is a rolling deploy',
} as const;

/** Reads every fault flag. Newcomers enlarge the cluster, so this also returns its size. */
export function readFaults(textsOf: (name: string) => readonly string[], size: number): { faults: Fault[]; nodes: number } {
  const joining = new Set(textsOf('join').flatMap((text) => readSchedule('join', text).map(({ node }) => node)));
  let nodes = size;
  while (joining.has(nodes)) nodes++;
  const beyond = [...joining].find((node) => node > nodes);
  if (beyond !== undefined) throw new ScenarioError(`--join: there is no node ${beyond}; expected 0 to ${nodes}, the next unused ID`);
  const replaced = textsOf(REPLACE_FLAG.name).flatMap((text) => readSchedule(REPLACE_FLAG.name, text).map((each) => ({ ...each, text })));
  const implied = replaced.flatMap(({ node, at, text }): Fault[] => [
    { type: 'leave', node: existing(node, nodes, `--${REPLACE_FLAG.name} ${text}`), at },
    { type: 'join', node: nodes++, at },
  ]);
  const faults = FAULT_FLAGS.flatMap((flag) => [
    ...flagNames(flag).flatMap((name) => textsOf(name).flatMap((text) => flag.read(text, nodes, name))),
    ...implied.filter(({ type }) => type === flag.name),
  ]);
  return { faults, nodes };
}

/** The node, if there is one of that number. */
export function existing(node: NodeId, nodes: number, where: string): NodeId {
  if (node >= nodes) throw new ScenarioError(`${where}: there is no node ${node}; expected 0 to ${nodes - 1}`);
  return node;
}

function cutOf(text: string, nodes: number, typedName = 'cut'): LinkFault {
  const match = /^(\d+)@(\d+)(?:-(\d+))?(?::(out|in))?$/.exec(text);
  if (match === null) throw new ScenarioError(`--${typedName} ${text}: expected NODE@FROM-TO, for example --${typedName} 20@3-8 or --${typedName} 20@3-8:out`);
  const [border, at] = [Number(match[1]), Number(match[2])];
  if (border < 1 || border >= nodes) throw new ScenarioError(`--${typedName} ${text}: expected a node from 1 to ${nodes - 1}, so that neither side is empty`);
  const [below, others] = sides(border, nodes);
  const [from, to] = match[4] === 'in' ? [others, below] : [below, others];
  const oneWay = match[4] === undefined ? {} : { oneWay: true };
  return { type: 'link', from, to, ...oneWay, loss: 1, at, ...until(match[3], at, `--${typedName} ${text}`) };
}

function cutText(fault: Fault, nodes: number): string | undefined {
  if (fault.type !== 'link' || fault.loss !== 1 || fault.from === 'all' || fault.to === 'all') return undefined;
  const inwards = fault.oneWay === true && fault.from.at(-1) === nodes - 1;
  const border = (inwards ? fault.to : fault.from).length;
  return `${border}@${span(fault)}${fault.oneWay === true ? (inwards ? ':in' : ':out') : ''}`;
}

function slowOf(text: string, nodes: number): LinkFault {
  const match = /^(\d+|all)@(\d+)(?:-(\d+))?:(\d+)$/.exec(text);
  if (match === null) throw new ScenarioError(`--slow ${text}: expected NODE@ROUND:MS, for example --slow 17@5:600`);
  const at = Number(match[2]);
  const from = match[1] === 'all' ? 'all' : [existing(Number(match[1]), nodes, `--slow ${text}`)];
  wholeNumber(`--slow ${text}: MS`, Number(match[4]), 1, MOST_MS);
  return { type: 'link', from, to: 'all', latency: Number(match[4]), at, ...until(match[3], at, `--slow ${text}`) };
}

function slowText(fault: Fault): string | undefined {
  if (fault.type !== 'link' || fault.latency === undefined) return undefined;
  return `${fault.from === 'all' ? 'all' : fault.from[0]}@${span(fault)}:${fault.latency}`;
}

/** Without an end, it lasts. */
function until(text: string | undefined, at: number, where: string): { until?: number } {
  if (text === undefined) return {};
  if (Number(text) <= at) throw new ScenarioError(`${where}: the end round (${text}) must be after the start round (${at})`);
  return { until: Number(text) };
}

function span({ at, until }: LinkFault): string {
  return until === undefined ? String(at) : `${at}-${until}`;
}

function sides(border: number, nodes: number): [below: NodeId[], others: NodeId[]] {
  const all = Array.from({ length: nodes }, (_, id) => id);
  return [all.slice(0, border), all.slice(border)];
}

/** The flags that bring about exactly these faults; undefined where no flags can. */
export function faultFlags(faults: readonly Fault[], nodes: number): string[] | undefined {
  const said = faults.map((fault) => ({ fault, row: FAULT_FLAGS.findIndex((flag) => says(flag, fault, nodes)) }));
  if (said.some(({ row }) => row === -1)) return undefined;
  const asRead = [...said].sort((a, b) => a.row - b.row).map(({ fault }) => fault);
  if (!equal(inEffect(asRead), inEffect(faults))) return undefined;
  return withRanges(said.map(({ fault, row }) => `--${flagNames(FAULT_FLAGS[row]!)[0]} ${FAULT_FLAGS[row]!.write(fault, nodes)}`));
}

function says(flag: FaultFlag, fault: Fault, nodes: number): boolean {
  const text = flag.write(fault, nodes);
  if (text === undefined) return false;
  try {
    return equal(flag.read(text, nodes), [fault]);
  } catch {
    return false;
  }
}

/** In the order in which they count: failures by round, and links as they are listed, for the last one wins. */
function inEffect(faults: readonly Fault[]): readonly Fault[] {
  const failures = faults.filter(({ type }) => type !== 'link').sort((a, b) => a.at - b.at);
  return [...failures, ...faults.filter(({ type }) => type === 'link')];
}

/** Whatever the order of their fields. */
function equal(a: unknown, b: unknown): boolean {
  return text(a) === text(b);
}

function text(value: unknown): string {
  return JSON.stringify(value, (_, held: unknown) =>
    typeof held === 'object' && held !== null && !Array.isArray(held) ? Object.fromEntries(Object.entries(held).sort()) : held,
  );
}
