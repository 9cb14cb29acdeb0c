/** The moments at which values are written, meet, and disappear. */
import type { NodeId } from '../../gossip/types.ts';
import type { Write } from '../../sim/scenario.ts';
import { isDown, latestPartitionSide, liveNodes, partitionSide, valueIn, writesOf } from '../reading.ts';
import { FRESH, STATE_BITS, WATCHED_KEY, type Flight, type Recording } from '../recording.ts';
import { isSync } from '../views/messages.ts';
import { groupOf } from '../views/values.ts';
import {
  causeOf,
  changeBefore,
  END_OF_ROUND,
  findChange,
  findFlight,
  flightsIn,
  leg,
  LOOKAHEAD_ROUNDS,
  moment,
  nameNodes,
  outOf,
  type Change,
  type Leg,
  type Moment,
} from './moment.ts';
import { versionMoments } from './versions.ts';
import { outlineText, valueText } from '../../host/node/notation.ts';

/** Further writes, and further changes of the majority, are repeats. */
const MAX_PER_KIND = 3;

export function valueMoments(recording: Recording): (Moment | undefined)[] {
  if (recording.assigned !== undefined) return versionMoments(recording);
  return [
    ...writeMoments(recording),
    firstLoss(recording),
    firstCrossing(recording),
    ...conflictMoments(recording),
    ...(recording.scenario.writes.every(({ round }) => round === 1) ? majorities(recording).slice(0, 1) : []),
    ...plainDeleteMoments(recording),
    ...tombstoneMoments(recording),
  ];
}

export function writeMoments(recording: Recording): Moment[] {
  const { scenario, frames, key } = recording;
  const writes = scenario.writes.filter(
    (write) => write.key === key && write.round < frames.length && !isDown(frames[write.round]!, write.node),
  );
  const rounds = [...new Set(writes.map(({ round }) => round))].sort((a, b) => a - b).slice(0, MAX_PER_KIND);
  return rounds.map((round) =>
    writeMoment(
      recording,
      round,
      writes.filter((write) => write.round === round),
    ),
  );
}

function writeMoment(recording: Recording, round: number, writes: readonly Write[]): Moment {
  const writers = writes.map(({ node }) => node);
  const pushesOf = ({ node, value }: Write): Flight[] =>
    flightsIn(recording, round).filter(
      (flight) =>
        flight.from === node &&
        flight.depart === 0 &&
        flight.message.type === 'push' &&
        recording.values[flight.value] === value,
    );
  if (writes.length > 2)
    return moment({ round, at: 0 }, `Clients write to the same key on ${nameNodes(writers)}.`, writers);
  const pushes = writes.flatMap(pushesOf);
  const when = { round, at: Math.max(0, ...pushes.map(({ arrive }) => arrive)) };
  const legs = writes.map((write) => valueLeg(recording, pushesOf(write)));
  if (writes.length === 2) {
    const [first, second] = writes.map(({ node, value }) => `${valueText(value, recording.values)} on node ${node}`);
    return moment(when, `Two clients set the same key at once: ${first}, and ${second}.`, writers, legs);
  }
  const { node, value, version } = writes[0]!;
  const peers = pushes.map(({ to }) => to);
  const action =
    recording.view === 'rumor'
      ? 'starts a rumor'
      : `writes ${value === '' ? 'a tombstone' : valueText(value, recording.values)}`;
  const push = peers.length === 0 ? '' : `, which pushes it to ${nameNodes(peers)}`;
  // A visitor's first run shows the notation on its cards before any lesson has explained it.
  const notation =
    recording.features.length === 0
      ? ` It is version ${version}, written by node ${node} (v${version} by ${node}).`
      : '';
  const term = value === '' ? ' A tombstone is an update that marks its key as deleted.' : notation;
  return moment(when, `A client ${action} on node ${node}${push}.${term}`, [node, ...peers], legs);
}

function valueLeg(recording: Recording, flights: readonly Flight[]): Leg {
  const [first] = flights;
  if (recording.view === 'rumor' && flights.some(isSync)) return leg('sync', flights);
  if (recording.view !== 'values' || first === undefined || first.value === -1) return leg('hot', flights);
  const label = outlineText(first.message.type, valueText(recording.values[first.value]!, recording.values));
  return leg(groupOf(recording, first.value)!, flights, label);
}

function delivery(recording: Recording, change: Change, sentence: string): Moment {
  return moment(change, sentence, [change.from!, change.node], [valueLeg(recording, causeOf(recording, change))]);
}

export function firstLoss(recording: Recording): Moment | undefined {
  const round = recording.frames.findIndex(({ now }) => now.lost > 0);
  const flight = flightsIn(recording, round).find(({ value, outcome }) => value !== -1 && outcome === 'lost');
  if (flight === undefined) return undefined;
  const { from, to, loss, message, depart, arrive } = flight;
  const blocked = partitionSide(recording, round) === undefined ? 'is lost on a dead link' : 'stops at the partition';
  const queue = 'is dropped, because the send queue is full';
  const rejected = 'is dropped by its decode';
  const fate = { loss: 'is lost', cut: blocked, crash: 'is lost, because that node is down', queue, rejected }[loss!];
  const sentence = `Node ${from}'s ${message.type} to node ${to} ${fate}.`;
  // The simulator drops a message as it is sent, but the story first shows it leaving.
  const at = Math.max(arrive, depart + Math.max(...[recording.scenario.latency].flat()));
  return moment({ round, at }, sentence, [from, to], [valueLeg(recording, [flight])]);
}

/** How the watched key first got to the other side of a healed partition. */
export function findCrossing(recording: Recording): { change: Change; carrier: string; value: string } | undefined {
  const healed = recording.frames.findIndex(
    ({ round }) => partitionSide(recording, round) === undefined && partitionSide(recording, round - 1) !== undefined,
  );
  if (healed === -1) return undefined;
  const side = new Set(latestPartitionSide(recording, healed));
  const change = findChange(
    recording,
    ({ round, from, node }) => round >= healed && from !== undefined && side.has(from) !== side.has(node),
  );
  if (change === undefined) return undefined;
  const [cause] = causeOf(recording, change);
  const isSynced = cause !== undefined && isSync(cause);
  // A large run does not record its messages.
  const carrier = isSynced ? 'sync' : (cause?.message.type ?? 'message');
  const value =
    recording.view === 'rumor' ? 'the rumor' : valueText(recording.values[change.value - 1]!, recording.values);
  return { change, carrier, value };
}

export function firstCrossing(recording: Recording): Moment | undefined {
  const crossing = findCrossing(recording);
  if (crossing === undefined) return undefined;
  const { change, carrier, value } = crossing;
  const term = carrier === 'sync' ? ' In a sync, two nodes compare all that they know.' : '';
  const path = `from node ${change.from} to node ${change.node}`;
  return delivery(recording, change, `A ${carrier} carries ${value} to the other side, ${path}.${term}`);
}

function restartsIn({ scenario }: Recording, round: number, node: NodeId): boolean {
  return scenario.faults.some((fault) => fault.type === 'restart' && fault.node === node && fault.at === round);
}

/** The index of the value that a node holds as `round` begins, or −1. */
function heldBefore(recording: Recording, round: number, node: NodeId): number {
  return restartsIn(recording, round, node) ? -1 : valueIn(recording.frames[round - 1]!.cells[node]!);
}

/** A node that held one value got another. Its moment says which of them it chose. */
interface Choice {
  readonly moment: Moment;
  readonly winner: string;
  readonly loser: string;
}

type ChoiceFilter = (winner: string, loser: string) => boolean;

/**
 * Code without a rule also picks the right value half of the time. So a choice gets last-writer-wins as its reason
 * only once nodes have both replaced and kept a value by that rule, and none has broken it.
 */
function conflictMoments(recording: Recording): (Moment | undefined)[] {
  const breaksRule: ChoiceFilter = (winner, loser) => compareWrites(recording, winner, loser)?.isRight === false;
  const firstChoices = (filter: ChoiceFilter): Choice[] =>
    [firstReplaced(recording, filter), firstKept(recording, filter)]
      .filter((choice) => choice !== undefined)
      .sort((a, b) => a.moment.round - b.moment.round || a.moment.at - b.moment.at);
  const withReason = ({ moment: bare, winner, loser }: Choice): Moment => {
    const ending = compareWrites(recording, winner, loser)?.ending ?? '.';
    return { ...bare, sentence: bare.sentence.slice(0, -1) + ending };
  };
  const [wrong] = firstChoices(breaksRule);
  const right = firstChoices((winner, loser) => !breaksRule(winner, loser));
  const isSeenBy = (choice: Choice | undefined, round: number): boolean =>
    choice !== undefined && choice.moment.round <= round + LOOKAHEAD_ROUNDS;
  const showsRule = ({ round }: Moment): boolean => isSeenBy(right[1], round) && !isSeenBy(wrong, round);
  return [
    ...right.map((choice) => (showsRule(choice.moment) ? withReason(choice) : choice.moment)),
    wrong && withReason(wrong),
  ];
}

function firstReplaced(recording: Recording, filter: ChoiceFilter): Choice | undefined {
  const { values } = recording;
  const change = findChange(recording, (each) => {
    if (each.about !== WATCHED_KEY || each.from === undefined) return false;
    const held = heldBefore(recording, each.round, each.node);
    if (held === -1 || held === each.value - 1 || !filter(values[each.value - 1]!, values[held]!)) return false;
    return changeBefore(recording, each)?.value === held + 1;
  });
  if (change === undefined) return undefined;
  const winner = values[change.value - 1]!;
  const loser = values[heldBefore(recording, change.round, change.node)]!;
  const sentence = `Node ${change.node} replaces ${valueText(loser, values)} with ${valueText(winner, values)}.`;
  return { moment: delivery(recording, change, sentence), winner, loser };
}

function firstKept(recording: Recording, filter: ChoiceFilter): Choice | undefined {
  const { frames, values } = recording;
  const contested = frames.findIndex(({ holders }) => holders.filter((count) => count > 0).length > 1);
  if (contested === -1) return undefined;
  const found = findFlight(recording, contested, ({ to, value, outcome }, round) => {
    if (value === -1 || outcome !== 'known') return false;
    const cell = frames[round]!.cells[to]!;
    const held = valueIn(cell);
    const isUnchanged = held === heldBefore(recording, round, to) && (cell & STATE_BITS) !== FRESH;
    return isUnchanged && held !== -1 && held !== value && filter(values[held]!, values[value]!);
  });
  if (found === undefined) return undefined;
  const { flight, round } = found;
  const winner = values[heldBefore(recording, round, flight.to)]!;
  const loser = values[flight.value]!;
  const sentence = `Node ${flight.to} gets ${valueText(loser, values)}, but keeps ${valueText(winner, values)}.`;
  return { moment: moment(found, sentence, [flight.from, flight.to], [valueLeg(recording, [flight])]), winner, loser };
}

/** If each value was written once: whether last-writer-wins picks the winner, and how to end the sentence about it. */
function compareWrites(
  recording: Recording,
  winner: string,
  loser: string,
): { readonly ending: string; readonly isRight: boolean } | undefined {
  const { features, values } = recording;
  const [won, lost] = [winner, loser].map((value) => {
    const writes = writesOf(recording).filter((write) => write.value === value);
    return writes.length === 1 ? writes[0] : undefined;
  });
  if (won === undefined || lost === undefined || !features.includes('merge')) return undefined;
  const name = valueText(winner, values);
  const isRight = (won.version - lost.version || won.node - lost.node) > 0;
  const isTie = won.version === lost.version;
  if (isTie && won.node === lost.node)
    return { isRight, ending: '. Both have the same version number and the same writer.' };
  const rank = isRight ? 'higher' : 'lower';
  const fact = isTie ? `${name} was written on the node with the ${rank} ID` : `${name} has the ${rank} version number`;
  if (!isRight) return { isRight, ending: `, although ${isTie ? 'their versions tie and ' : ''}${fact}.` };
  return { isRight, ending: `. ${isTie ? 'Their version numbers tie, and' : 'Of the two,'} ${fact}.` };
}

/** The rounds in which another value gains the majority. They name no node, so they also suit an incident. */
export function majorities(recording: Recording): Moment[] {
  const moments: Moment[] = [];
  let previous = -1;
  for (const frame of recording.frames) {
    const live = liveNodes(recording, frame);
    const value = frame.holders.findIndex((count) => count > live / 2);
    if (value === -1 || value === previous) continue;
    previous = value;
    const name = valueText(recording.values[value]!, recording.values);
    const sentence = `Now ${outOf(frame.holders[value]!, live, 'live node')} hold ${name}.`;
    moments.push(moment({ round: frame.round, at: END_OF_ROUND }, sentence));
  }
  return moments.slice(0, MAX_PER_KIND);
}

function tombstoneMoments(recording: Recording): (Moment | undefined)[] {
  const { frames, values, scenario } = recording;
  const tombstone = values.indexOf('');
  if (tombstone === -1) return [];
  const isForgotten = (node: number, round: number): boolean =>
    scenario.faults.some((fault) => fault.type === 'forget' && fault.node === node && fault.at === round);
  for (const { round, cells } of frames.slice(1)) {
    const node = cells.findIndex(
      (cell, id) => valueIn(cell) === -1 && heldBefore(recording, round, id) === tombstone && !isForgotten(id, round),
    );
    if (node === -1) continue;
    const expiry = moment(
      { round, at: END_OF_ROUND },
      `Node ${node} discards its tombstone, and so forgets the delete.`,
      [node],
    );
    const deleted = frames.findIndex(({ holders }) => (holders[tombstone] ?? 0) > 0);
    const isOld = (value: string): boolean =>
      scenario.writes.every((write) => write.value !== value || write.round < deleted);
    const back = findChange(
      recording,
      (each) => each.round > round && each.node === node && isOld(values[each.value - 1]!),
    );
    return [expiry, resurrection(recording, back)];
  }
  return [];
}

/** A node removes its value without a tombstone, and a peer restores it. */
function plainDeleteMoments(recording: Recording): (Moment | undefined)[] {
  const { frames, scenario } = recording;
  const fault = scenario.faults.find((each) => each.type === 'forget');
  if (fault === undefined || fault.at >= frames.length) return [];
  const { node, at: round } = fault;
  const held = heldBefore(recording, round, node);
  if (held === -1 || recording.values[held] === '' || isDown(frames[round]!, node)) return [];
  const next = findChange(
    recording,
    (each) => each.round >= round && each.node === node && each.about === WATCHED_KEY && each.value > 0,
  );
  // A recording shows a removed key only once the round is over.
  const at = next?.round === round ? 0 : END_OF_ROUND;
  return [
    moment({ round, at }, `A client deletes the key on node ${node}, which simply removes it.`, [node]),
    next?.value === held + 1 ? resurrection(recording, next) : undefined,
  ];
}

function resurrection(recording: Recording, change: Change | undefined): Moment | undefined {
  if (change?.from === undefined) return undefined;
  const value = valueText(recording.values[change.value - 1]!, recording.values);
  const sentence = `Node ${change.from} holds the deleted ${value}, and node ${change.node} takes it back.`;
  return delivery(recording, change, sentence);
}
