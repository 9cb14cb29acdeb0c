/** Queries on a recording. */
import type { NodeId, Update } from '../gossip/types.ts';
import { isPartition } from '../sim/changes.ts';
import type { LinkFault, Write } from '../sim/scenario.ts';
import type { NodeState } from './recording.ts';
import {
  CRASHED,
  MESSAGE_SIZE,
  OUTCOMES,
  VALUE_SHIFT,
  type Recording,
  type Stored,
  type Frame,
  type Outcome,
  type ViewName,
} from './recording.ts';

/** A message of a frame. */
export interface Listed {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly kind: string;
  readonly outcome: Outcome;
}

/** The messages that a frame lists. */
export function messagesOf(recording: Recording, frame: Frame): Listed[] {
  const { messages } = frame;
  return Array.from({ length: messages.length / MESSAGE_SIZE }, (_, i) => ({
    from: messages[i * MESSAGE_SIZE]!,
    to: messages[i * MESSAGE_SIZE + 1]!,
    kind: recording.kinds[messages[i * MESSAGE_SIZE + 2]!]!,
    outcome: OUTCOMES[messages[i * MESSAGE_SIZE + 3]!]!,
  }));
}

/** A node's latest change. `from` is absent if the change was local. */
export interface Told {
  readonly round: number;
  readonly from?: NodeId;
  readonly value: number;
}

/** The latest change of `node` up to the end of `round`, by subject. The watched key has the subject −1. */
export function lastTold({ changes }: Recording, node: NodeId, round: number): Map<NodeId, Told> {
  const { rounds, nodes, froms, values, about } = changes;
  const found = new Map<NodeId, Told>();
  for (let i = 0; i < nodes.length && rounds[i]! <= round; i++) {
    if (nodes[i] !== node) continue;
    found.set(about[i]!, { round: rounds[i]!, value: values[i]!, from: froms[i] === -1 ? undefined : froms[i] });
  }
  return found;
}

/** The update that a node of a real cluster stored last, up to `at` milliseconds into `round`. */
export function lastStored({ stored }: Recording, node: NodeId, round: number, at = Infinity): Update | undefined {
  const isInTime = (each: Stored): boolean => each.round < round || (each.round === round && each.at <= at);
  return stored?.findLast((each) => each.node === node && isInTime(each))?.update;
}

/** The peers that learned something from `node` up to the end of `round`, in time order. */
export function toldBy({ changes }: Recording, node: NodeId, round: number): NodeId[] {
  const { rounds, nodes, froms } = changes;
  return [...new Set(nodes.filter((_, i) => froms[i] === node && rounds[i]! <= round))];
}

/** What every node believes about `subject` at the end of `round`: 0 alive, 1 suspect, 2 dead. */
export function beliefsAbout(recording: Recording, subject: NodeId, round: number): Uint8Array {
  const { rounds, nodes, values, about } = recording.changes;
  const beliefs = new Uint8Array(recording.scenario.nodes);
  for (let i = 0; i < nodes.length && rounds[i]! <= round; i++) {
    if (about[i] === subject) beliefs[nodes[i]!] = values[i]!;
  }
  return beliefs;
}

/** The live nodes without a value that had one earlier, as before a restart. */
export function forgottenBy({ frames, scenario }: Recording, frame: Frame): number {
  const isEmpty = ({ cells }: Frame, node: NodeId): boolean => valueIn(cells[node]!) === -1;
  const earlier = frames.slice(0, frame.round);
  const empty = [...Array(scenario.nodes).keys()].filter((node) => !isDown(frame, node) && isEmpty(frame, node));
  return empty.filter((node) => earlier.some((each) => !isEmpty(each, node))).length;
}

export function strongestBelief(opinion: Frame['opinions'][number] | undefined): NodeState['seenAs'] {
  if (opinion === undefined) return 'alive';
  if (opinion.dead > 0) return 'dead';
  return opinion.suspect > 0 ? 'suspect' : 'alive';
}

/** What a node's peers believe about it. */
export type Reputation = Pick<NodeState, 'seenAs' | 'deadThirds' | 'wasFalselyDead'>;

export function reputationOf(
  opinion: Frame['opinions'][number] | undefined,
  nodes: number,
  wasFalselyDead: boolean,
): Reputation {
  const deadThirds = Math.min(3, Math.ceil((3 * (opinion?.dead ?? 0)) / Math.max(1, nodes - 1)));
  return { seenAs: strongestBelief(opinion), deadThirds, wasFalselyDead };
}

/** Every node's state at the end of a round. */
export function statesOf({ scenario, subjects, falseDeaths }: Recording, frame: Frame): NodeState[] {
  const { cells, opinions, called, everFalselyDead } = frame;
  const victims = new Set(falseDeaths.slice(0, everFalselyDead).map(({ peer }) => peer));
  const opinionsAbout = new Map(subjects.map((node, i) => [node, opinions[i]]));
  return Array.from({ length: scenario.nodes }, (_, node) => ({
    cell: cells[node]!,
    ...reputationOf(opinionsAbout.get(node), scenario.nodes, victims.has(node)),
    wasPicked: node < called.length && called[node]! > 0,
  }));
}

/** One side of the partition that is in effect in `round`. */
export function partitionSide(recording: Recording, round: number): readonly NodeId[] | undefined {
  const fault = partitionsOf(recording).findLast(({ at, until = Infinity }) => at <= round && round < until);
  return recording.cluster?.partitioned ?? sideOf(fault);
}

/** One side of the latest partition that has begun by `round`, even if it has healed. */
export function latestPartitionSide(recording: Recording, round: number): readonly NodeId[] | undefined {
  return partitionSide(recording, round) ?? sideOf(partitionsOf(recording).findLast(({ at }) => at <= round));
}

/** Whether the run has a partition with several nodes on each side. */
export function splitsIntoGroups(recording: Recording): boolean {
  const { length } = latestPartitionSide(recording, Infinity) ?? [];
  return length > 1 && length < recording.scenario.nodes - 1;
}

/** Whether a dead link drops every message from one node to another in `round`. */
export function isCutOff({ scenario }: Recording, from: NodeId, to: NodeId, round: number): boolean {
  const has = (group: LinkFault['from'], node: NodeId): boolean => group === 'all' || group.includes(node);
  return scenario.faults.some((fault) => {
    if (fault.type !== 'link' || fault.loss !== 1 || round < fault.at || round >= (fault.until ?? Infinity))
      return false;
    if (has(fault.from, from) && has(fault.to, to)) return true;
    return fault.oneWay !== true && has(fault.from, to) && has(fault.to, from);
  });
}

/** A partition that drops messages in only one direction has two sides as well. */
function partitionsOf({ scenario }: Recording): LinkFault[] {
  return scenario.faults
    .filter((fault) => fault.type === 'link')
    .filter((fault) => isPartition({ ...fault, oneWay: false }, scenario.nodes));
}

function sideOf(fault: LinkFault | undefined): readonly NodeId[] | undefined {
  return [fault?.from, fault?.to].find((group) => group !== 'all');
}

/** While a run is being recorded, this is the scenario's limit. */
export function finalRound({ frames, scenario, isGrowing }: Recording): number {
  return isGrowing === true ? scenario.rounds : frames.at(-1)!.round;
}

/** Such a run is not over just because its writes have converged. */
export function isAboutMembers(view: ViewName): boolean {
  return view === 'beliefs' || view === 'members';
}

export function isFinal({ frames, ending }: Recording, frame: Frame): boolean {
  return ending !== undefined && frame === frames.at(-1);
}

export function isDown(frame: Frame, node: NodeId): boolean {
  return (frame.cells[node]! & CRASHED) !== 0;
}

/** The index in `recording.values` of the value in a cell, or −1. */
export function valueIn(cell: number): number {
  return (cell >> VALUE_SHIFT) - 1;
}

export function liveNodes({ scenario }: Recording, frame: Frame): number {
  return scenario.nodes - frame.crashed;
}

export function latestHolders({ holders, latest }: Frame): number {
  return holders[latest] ?? 0;
}

export function opinionOf({ subjects }: Recording, frame: Frame, node: NodeId): Frame['opinions'][number] {
  return frame.opinions[subjects.indexOf(node)] ?? { suspect: 0, dead: 0 };
}

/** With this many false positives, they are the story of a run, whatever fault it began with. */
export function hasManyFalseDeaths({ scenario }: Recording, { falselyDead }: Frame): boolean {
  return falselyDead > Math.max(1, scenario.nodes / 4);
}

/** The node whose fault the run is about. One that is down comes first. */
export function faultyNodeOf({ followed, cluster }: Recording, frame: Frame): NodeId | undefined {
  return followed.find((node) => isDown(frame, node)) ?? cluster?.paused[0] ?? followed[0];
}

/**
 * The node that the beliefs view is about: the selected one, or else one with a fault. If there is none, it is the node
 * that was most often considered dead.
 */
export function subjectOf(recording: Recording, frame: Frame, selected: NodeId | undefined): NodeId | undefined {
  const { view, subjects, frames } = recording;
  if (view !== 'beliefs') return undefined;
  if (selected !== undefined && subjects.includes(selected)) return selected;
  const withFault = faultyNodeOf(recording, frame);
  if (withFault !== undefined) return withFault;
  const totals = subjects.map((node, i) =>
    recording.faulty.includes(node) ? 0 : frames.reduce((sum, { opinions }) => sum + (opinions[i]?.dead ?? 0), 0),
  );
  return subjects[totals.indexOf(Math.max(...totals))];
}

/** The round from which `condition` holds until the end. Undefined if it does not hold at the end. */
export function holdsSince({ frames }: Recording, condition: (frame: Frame) => boolean): number | undefined {
  return frames[frames.findLastIndex((frame) => !condition(frame)) + 1]?.round;
}

/** The round since which every live node has held a value. */
export function knownByAll(recording: Recording): number | undefined {
  return holdsSince(recording, (frame) => frame.knowing > 0 && frame.susceptible === 0);
}

/** Does the rumor cool on any node? */
export function decays(recording: Recording): boolean {
  return recording.frames.some((frame) => frame.removed > 0);
}

/** Is any node down at any time in this recording? */
export function hasCrashes(recording: Recording): boolean {
  return recording.frames.some((frame) => frame.crashed > 0);
}

/** How evenly the nodes were picked. */
export interface Shares {
  readonly mean: number;
  /** The standard deviation if every choice of peers is equally likely. */
  readonly deviation: number;
  /** The measured standard deviation. */
  readonly spread: number;
  readonly least: NodeId;
  readonly most: NodeId;
  readonly never: number;
  readonly neglected: number;
  readonly favoured: number;
}

export type Share = 'never' | 'neglected' | 'fair' | 'favoured';

/** In standard deviations. With two more picks, uniform selection among 1,000 nodes stays within it. */
const TOLERANCE = 4.5;

/** Compares a number of picks with uniform selection. */
export function shareOf(count: number, { mean, deviation }: Pick<Shares, 'mean' | 'deviation'>): Share {
  if (count > mean + TOLERANCE * deviation + 2) return 'favoured';
  if (count < mean - TOLERANCE * deviation) return 'neglected';
  return count === 0 && mean > 0 ? 'never' : 'fair';
}

export function sharesOf(frame: Frame): Shares {
  const { called, round } = frame;
  let total = 0;
  let least = 0;
  let most = 0;
  for (let node = 0; node < called.length; node++) {
    total += called[node]!;
    if (called[node]! < called[least]!) least = node;
    if (called[node]! > called[most]!) most = node;
  }
  const mean = total / called.length;
  const chances = round * (called.length - 1);
  const deviation = chances === 0 ? 0 : Math.sqrt(mean * Math.max(0, 1 - mean / chances));
  let never = 0;
  let neglected = 0;
  let favoured = 0;
  let squares = 0;
  for (const count of called) {
    squares += (count - mean) ** 2;
    if (count === 0) never++;
    const share = shareOf(count, { mean, deviation });
    if (share === 'neglected') neglected++;
    if (share === 'favoured') favoured++;
  }
  return { mean, deviation, spread: Math.sqrt(squares / called.length), least, most, never, neglected, favoured };
}

/** The writes to the watched key, with the versions that they really got. */
export function writesOf({ scenario, key, assigned }: Recording): readonly Write[] {
  return assigned ?? scenario.writes.filter((write) => write.key === key);
}
