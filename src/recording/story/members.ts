/** The story of a cluster whose members come and go. */
import type { NodeId } from '../../gossip/types.ts';
import type { Presence } from '../../sim/members/census.ts';
import { isDown, latestPartitionSide, opinionOf, partitionSide } from '../reading.ts';
import type { Frame, Recording } from '../recording.ts';
import { costIn, membersIn } from '../views/members.ts';
import { factsOf } from './facts.ts';
import { counted, END_OF_ROUND, findFlight, leg, moment, nameNodes, type Moment } from './moment.ts';
import { capitalized } from '../../platform/text/sentence.ts';

type Kind = 'join' | 'leave' | 'crash';

/** A change of membership, and the round by which every member knew of it. */
interface Change {
  readonly kind: Kind;
  readonly node: NodeId;
  readonly at: number;
  readonly knownIn: number | undefined;
}

/** Correct code makes a newcomer known well within this many rounds. */
const ROUNDS_TO_JOIN = 15;

export function memberMoments(recording: Recording): (Moment | undefined)[] {
  const firsts = firstChanges(recording);
  const join = firsts.find(({ kind }) => kind === 'join');
  return [
    join && firstContact(recording, join),
    ...firsts.map(knownByAll),
    wastedSync(recording),
    firstForgotten(recording),
  ];
}

export function membersEnding(recording: Recording, last: Frame): string {
  if (last.total.sent === 0) return 'The run stalls: no node sends a message.';
  if (membersIn(last).running === 0) return 'No node is running.';
  const failures = [describeStranded(recording, last), describeSplit(recording, last), describeSilentLeave(recording)];
  const found = failures.filter((sentence) => sentence !== undefined);
  if (found.length > 0) return found.join(' ');
  return [describeSpeed(recording), describeCost(recording, last)].filter(Boolean).join(' ');
}

/** What a wrong `join`, `leave` or timer has done. Each sentence fits in one row beside 40 nodes. */
export function memberHarm(recording: Recording, last: Frame): string | undefined {
  if (last.total.sent === 0) return 'No node sends a message.';
  const stranded = strandedIn(recording, last);
  if (stranded.length > 0)
    return `${capitalized(nameNodes(stranded))} never ${stranded.length === 1 ? 'joins' : 'join'}.`;
  const silent = silentLeave(recording);
  if (silent !== undefined) return `No peer learns that ${silent.node} left.`;
  return membersIn(last).unnoticed.length > 0 ? 'A crash goes unnoticed.' : undefined;
}

function changesIn({ scenario, frames }: Recording): Change[] {
  const faults = scenario.faults.toSorted((a, b) => a.at - b.at);
  return faults.flatMap((fault) => {
    if (fault.type !== 'join' && fault.type !== 'leave' && fault.type !== 'crash') return [];
    const { type: kind, node, at } = fault;
    if (at >= frames.length || isDown(frames[at]!, node) === isDown(frames[at - 1]!, node)) return [];
    const settled = frames.slice(at).find((frame) => !isPending(frame, node));
    // A newcomer may crash before it is known, and a crashed node may come back before it is missed.
    const isSameFault = settled !== undefined && isDown(settled, node) === isDown(frames[at]!, node);
    const isWitness = (peer: NodeId): boolean => !isDown(frames[at - 1]!, peer) && !isDown(settled!, peer);
    const isKnown = isSameFault && [...settled.cells.keys()].some(isWitness);
    return [{ kind, node, at, knownIn: isKnown ? settled.round : undefined }];
  });
}

function isPending(frame: Frame, node: NodeId): boolean {
  const { presence, unnoticed } = membersIn(frame);
  return presence[node] === 'joining' || unnoticed.includes(node);
}

/** The first change of each kind, in time order. */
function firstChanges(recording: Recording): Change[] {
  const changes = changesIn(recording);
  return changes.filter((change) => change === changes.find(({ kind }) => kind === change.kind));
}

function roundsOf({ at, knownIn }: Change): string {
  return counted(knownIn! - at + 1, 'round');
}

function firstContact(recording: Recording, { node, at }: Change): Moment | undefined {
  const digest = findFlight(recording, at, ({ from, message }) => from === node && message.type === 'digest');
  if (digest === undefined) return undefined;
  const { flight, round } = digest;
  const reply = findFlight(recording, round, ({ from, to }) => from === flight.to && to === node);
  const isAnswered = reply?.round === round && flight.outcome !== 'lost';
  const outcome = isAnswered ? 'The reply lists the members.' : 'It gets no reply.';
  const legs = [leg('sync', [flight]), leg('sync', isAnswered ? [reply.flight] : [])];
  const sentence = `Node ${node} sends a digest to node ${flight.to}, a seed node whose address it knows. ${outcome}`;
  return moment({ ...(isAnswered ? reply : digest), about: node }, sentence, [node, flight.to], legs);
}

function knownByAll(change: Change): Moment | undefined {
  const { kind, node, knownIn } = change;
  if (knownIn === undefined) return undefined;
  const news = { join: 'has joined', leave: 'has left', crash: 'is dead' }[kind];
  const sentence = `After ${roundsOf(change)}, every member knows that node ${node} ${news}.`;
  return moment({ round: knownIn, at: END_OF_ROUND, about: node }, sentence, [node]);
}

/** Every member knows that the node is gone, but some still list it. */
function isRemembered(frame: Frame, node: NodeId): boolean {
  const { presence, unnoticed } = membersIn(frame);
  return presence[node] === 'remembered' || (presence[node] === 'crashed' && !unnoticed.includes(node));
}

function wastedSync(recording: Recording): Moment | undefined {
  const found = findFlight(
    recording,
    1,
    ({ to, message }, round) => message.type === 'digest' && isRemembered(recording.frames[round - 1]!, to),
  );
  if (found === undefined || found.flight.loss !== 'crash') return undefined;
  const { from, to } = found.flight;
  const sentence = `Node ${from} wastes a sync on node ${to}, which is gone but still on its member list.`;
  return moment({ ...found, about: to }, sentence, [from, to], [leg('sync', [found.flight])]);
}

function firstForgotten({ frames }: Recording): Moment | undefined {
  for (const frame of frames.slice(1)) {
    const node = nodesThatAre(frame, 'absent').find((each) => isRemembered(frames[frame.round - 1]!, each));
    if (node === undefined) continue;
    const sentence = `Every member has now forgotten node ${node}, so no digest mentions it.`;
    return moment({ round: frame.round, at: END_OF_ROUND }, sentence, [node]);
  }
  return undefined;
}

function nodesThatAre(frame: Frame, state: Presence): NodeId[] {
  return membersIn(frame).presence.flatMap((each, node) => (each === state ? [node] : []));
}

function strandedIn({ frames }: Recording, last: Frame): NodeId[] {
  const earlier = membersIn(frames[Math.max(0, last.round - ROUNDS_TO_JOIN)]!).presence;
  return nodesThatAre(last, 'joining').filter((node) => earlier[node] === 'joining');
}

function describeStranded(recording: Recording, last: Frame): string | undefined {
  const stranded = nodesThatAre(last, 'joining');
  // Across a partition, a newcomer is unknown for the same reason as every other node.
  if (stranded.length === 0 || nodesThatAre(last, 'shunned').length > 0) return undefined;
  const { seeds, nodes } = recording.scenario;
  const hasSeed = seeds.some((seed) => seed < nodes && !isDown(last, seed));
  const subject = `${capitalized(nameNodes(stranded))} ${stranded.length === 1 ? 'has' : 'have'}`;
  const yet = hasSeed && strandedIn(recording, last).length === 0 ? ' yet' : '';
  return `${subject} not joined the cluster${yet}.${hasSeed ? '' : ' Every seed node is down.'}`;
}

function describeSplit(recording: Recording, last: Frame): string | undefined {
  const shunned = nodesThatAre(last, 'shunned');
  if (shunned.length === 0) return undefined;
  if (partitionSide(recording, last.round) !== undefined) return 'The network is still partitioned.';
  const subject = counted(shunned.length, 'running node is', 'running nodes are');
  const doubt = `${subject} still considered dead, or forgotten, by a peer.`;
  if (latestPartitionSide(recording, last.round) === undefined) return doubt;
  if (factsOf(recording).split === undefined) return `The partition is over, but ${doubt}`;
  const { listed, listedGone, running } = membersIn(last);
  const isForgotten = listed - listedGone < 0.75 * running;
  return `The cluster stays split: each side ${isForgotten ? 'has forgotten the other' : 'considers the other dead'}.`;
}

/** A leave that reached a peer is believed at once, long before a suspicion could time out. */
function silentLeave(recording: Recording): Change | undefined {
  const { frames, scenario } = recording;
  const isReliable = scenario.loss === 0 && latestPartitionSide(recording, Infinity) === undefined;
  return changesIn(recording).find(({ kind, node, at }) => {
    const next = frames[at + 1];
    if (kind !== 'leave' || next === undefined || !isReliable) return false;
    // If others have just gone too, the announcement may have been sent to them.
    return String(membersIn(next).unnoticed) === String(node) && opinionOf(recording, next, node).dead === 0;
  });
}

function describeSilentLeave(recording: Recording): string | undefined {
  const silent = silentLeave(recording);
  return silent && `No peer learned that node ${silent.node} was leaving, so it looked like a crash.`;
}

function describeSpeed(recording: Recording): string {
  const known = firstChanges(recording).filter(({ knownIn }) => knownIn !== undefined);
  if (known.length === 0) return '';
  const phrases = known.map((change, index) => {
    const rounds = index === 0 ? roundsOf(change) : parseInt(roundsOf(change));
    return `of a ${change.kind} after ${rounds}`;
  });
  return `All members knew ${new Intl.ListFormat('en').format(phrases)}.`;
}

function describeCost(recording: Recording, last: Frame): string {
  const gone = Math.round(membersIn(last).listedGone);
  const { bytes, wasted } = costIn(recording, last);
  if (gone === 0) return `Each sends ${counted(bytes, 'byte')} a round.`;
  return `Each still lists ${gone} that ${gone === 1 ? 'is' : 'are'} gone, and wastes ${wasted}% of its syncs.`;
}
