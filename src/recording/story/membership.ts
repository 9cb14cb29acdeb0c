/** The moments of failure detection: one failed probe, what comes of it, and how the cluster recovers. */
import type { NodeId } from '../../gossip/types.ts';
import type { ProbeMessage } from '../probes.ts';
import { beliefsAbout, isCutOff, isDown, latestPartitionSide, liveNodes, partitionSide } from '../reading.ts';
import {
  BELIEF_CODES,
  WATCHED_KEY,
  type FalseDeath,
  type Flight,
  type Recording,
  type Refutation,
} from '../recording.ts';
import { isSync } from '../views/messages.ts';
import {
  causeOf,
  changeBefore,
  counted,
  END_OF_ROUND,
  findChange,
  flightsIn,
  leg,
  moment,
  nameNodes,
  outOf,
  type Change,
  type Leg,
  type Moment,
} from './moment.ts';
import { writeMoments } from './values.ts';
import { ROUND } from '../../host/node/round.ts';
import { beliefText, outlineText } from '../../host/node/notation.ts';
import type { Role } from '../views/roles.ts';

const { alive: ALIVE, suspect: SUSPECT, dead: DEAD } = BELIEF_CODES;
const MAX_CRASHES_TOLD = 4;

export function membershipMoments(recording: Recording): (Moment | undefined)[] {
  const { followed, features } = recording;
  const side = latestPartitionSide(recording, Infinity) ?? [];
  // Earlier steps have shown the probe and the suspicion, so a run with anti-entropy spends its time on the repair.
  if (features.includes('sync') && side.length > 0) {
    return [...writeMoments(recording), setback(recording, side), ...repair(recording)];
  }
  // From the edge of its side, a node's message would reach the partition too soon to be seen.
  const margin = Math.floor(side.length / 4);
  const inner = side.slice(margin, side.length - margin);
  const isFeatured = ({ node, about }: Change): boolean =>
    followed.length > 0 ? followed.includes(about) : margin === 0 || inner.includes(node);
  const hasSuspicion = features.includes('suspicion');
  // A passing suspicion of a bystander is routine, but declaring one dead at once is not.
  const doubt = findChange(recording, (change) => isLocalDoubt(change) && (!hasSuspicion || isFeatured(change)));
  const death = findChange(recording, (change) => {
    if (!isLocalDoubt(change) || change.value !== DEAD) return false;
    return hasSuspicion ? followed.length > 0 || isFeatured(change) : !isUp(recording, change);
  });
  // With several crashes, the picture moves on from the one whose probe is told.
  const detections = followed
    .slice(-MAX_CRASHES_TOLD)
    .map((node) =>
      findChange(
        recording,
        (each) => each.about === node && isLocalDoubt(each) && each.value === DEAD && !isUp(recording, each),
      ),
    );
  return [
    // It must not interrupt a probe that fails in the first round.
    hasSuspicion || doubt?.round === 2 ? undefined : routineProbe(recording),
    ...writeMoments(recording),
    ...(doubt === undefined || (hasSuspicion && wasTooSlow(recording, doubt)) ? [] : failedProbe(recording, doubt)),
    ...[doubt, death, ...detections, ...(side.length === 0 ? falseDeathsByCause(recording) : [])].map(
      (change) => change && verdict(recording, change),
    ),
    ...(hasSuspicion
      ? [slowAccuser(recording), ...recovery(recording, doubt)]
      : [doubt && newsOfDeath(recording, doubt)]),
  ];
}

/** The first false death of each cause. */
function falseDeathsByCause(recording: Recording): (Change | undefined)[] {
  const firsts = new Map(recording.falseDeaths.toReversed().map((death) => [death.cause, death]));
  return [...firsts.values()].map((death) => findChange(recording, (change) => isRecordOf(death, change)));
}

function isRecordOf({ round, node, peer }: FalseDeath, change: Change): boolean {
  return (
    change.round === round &&
    change.node === node &&
    change.about === peer &&
    change.value === DEAD &&
    isLocalDoubt(change)
  );
}

/** Why healthy nodes die beside a slow one: it gets their acks too late. */
function slowAccuser(recording: Recording): Moment | undefined {
  const { followed, faulty } = recording;
  const change = findChange(
    recording,
    (each) =>
      isLocalDoubt(each) &&
      each.value === SUSPECT &&
      followed.includes(each.node) &&
      !faulty.includes(each.about) &&
      isUp(recording, each) &&
      wasTooSlow(recording, each),
  );
  if (change === undefined) return undefined;
  const { node, about } = change;
  return moment(change, `Acks also reach node ${node} too late, so it suspects healthy node ${about}.`, [node, about]);
}

/** Why a healed partition first causes more false positives: each side believes the other's verdicts. */
function setback(recording: Recording, side: readonly NodeId[]): Moment | undefined {
  const isSameSide = (one: NodeId, other: NodeId): boolean => side.includes(one) === side.includes(other);
  const change = findChange(
    recording,
    (each) =>
      each.value === DEAD &&
      each.about !== WATCHED_KEY &&
      each.from !== undefined &&
      !isSameSide(each.node, each.from) &&
      isSameSide(each.node, each.about) &&
      latestPartitionSide(recording, each.round) !== undefined &&
      partitionSide(recording, each.round) === undefined &&
      recording.frames[each.round]!.falsePositives > recording.frames[each.round - 1]!.falsePositives &&
      isUp(recording, each),
  );
  if (change === undefined) return undefined;
  const { node, from, about } = change;
  const sentence =
    `The other side tells node ${node} that its neighbor, node ${about}, is dead. ` +
    `Node ${node} believes it, so things get worse at first.`;
  return moment(change, sentence, [node, from!, about], [newsLeg('aware', causeOf(recording, change), about, 'dead')]);
}

function newsLeg(role: Role, flights: readonly Flight[], member: NodeId, state: string): Leg {
  return leg(role, flights, outlineText(flights[0]?.message.type ?? '', beliefText(member, state)));
}

/** What an operator would notice, without saying where it comes from. */
export function membershipSymptoms({ frames }: Recording): (Moment | undefined)[] {
  const suspected = frames.find(({ opinions }) => opinions.some(({ suspect }) => suspect > 0));
  const declared = frames.find(({ everFalselyDead }) => everFalselyDead > 0);
  return [
    suspected && moment({ round: suspected.round, at: END_OF_ROUND }, 'For the first time, a node suspects a peer.'),
    declared && moment({ round: declared.round, at: END_OF_ROUND }, 'A live node has been declared dead.'),
  ];
}

function isLocalDoubt({ about, from, value }: Change): boolean {
  return about !== WATCHED_KEY && from === undefined && value !== ALIVE;
}

function isUp({ frames }: Recording, { round, about }: Change): boolean {
  return !isDown(frames[round]!, about);
}

function routineProbe(recording: Recording): Moment | undefined {
  const arrived = flightsIn(recording, 1).filter(({ outcome }) => outcome !== 'lost' && outcome !== 'under way');
  const ack = arrived.find(({ message, probe, to }) => message.type === 'ack' && probe?.origin === to);
  const ping = arrived.find(({ message, from, to }) => message.type === 'ping' && from === ack?.to && to === ack.from);
  if (ping === undefined || ack === undefined) return undefined;
  const sentence =
    `Node ${ping.from} pings node ${ping.to}, and gets an ack (a reply) that shows it is alive. ` +
    'This check is called a probe.';
  return moment(
    { round: 1, at: ack.arrive, about: ping.to },
    sentence,
    [ping.from, ping.to],
    [leg('probe', [ping]), leg('probe', [ack])],
  );
}

function acksTo(node: NodeId, probe: readonly ProbeMessage[]): ProbeMessage[] {
  return probe.filter(({ to, message }) => message.type === 'ack' && to === node);
}

/** Whether the probe behind a doubt failed only because its acks were still in flight. */
function wasTooSlow({ probes }: Recording, { node, index }: Change): boolean {
  const acks = acksTo(node, probes.get(index) ?? []);
  return acks.length > 0 && acks.every(({ fate }) => fate === 'leaves');
}

/** The probe takes place in the round before the doubt that it causes. */
function failedProbe(recording: Recording, { index, round: next, node, about }: Change): Moment[] {
  const probe = recording.probes.get(index) ?? [];
  if (probe.length === 0) return [];
  const round = next - 1;
  const flights = flightsIn(recording, round).filter(
    (flight) => flight.probe?.origin === node && flight.probe.seq === probe[0]!.message.seq && flight.depart >= 0,
  );
  const ofType = (type: string): Flight[] => flights.filter(({ message }) => message.type === type);
  const pings = ofType('ping').filter(({ from, to }) => from === node && to === about);
  const acks = ofType('ack').filter(({ from, to }) => from === about && to === node);
  const ack = acksTo(node, probe).find(({ from }) => from === about);
  const outcomes = {
    arrives: 'and gets an ack',
    lost: 'but the ack is lost',
    leaves: 'but the ack is too slow to arrive in time',
  };
  const sentence = `Node ${node} pings node ${about}, ${ack === undefined ? 'and gets no ack' : outcomes[ack.fate]}.`;
  const direct = moment(
    { round, at: pings[0]?.arrive ?? 0, about },
    sentence,
    [node, about],
    [leg('probe', pings), leg('probe', acks)],
  );

  const proxies = probe
    .filter(({ message }) => message.type === 'ping-req' && message.target === about)
    .map(({ to }) => to);
  if (proxies.length === 0 || recording.features.includes('suspicion')) return [direct];
  const relayed = ofType('ping').filter(({ from }) => from !== node);
  const at = Math.max(direct.at, ...flights.map(({ arrive }) => arrive));
  const legs = [leg('indirect', ofType('ping-req')), leg('indirect', relayed)];
  return [
    direct,
    moment(
      { round, at, about },
      `Node ${node} asks ${nameNodes(proxies)} to ping node ${about} for it. ` +
        `Its own link to node ${about} might be the problem.`,
      [node, about, ...proxies],
      legs,
    ),
  ];
}

function verdict(recording: Recording, change: Change): Moment {
  const { index, node, about, value } = change;
  const probe = recording.probes.get(index) ?? [];
  const before = changeBefore(recording, change);
  const wrongly = isUp(recording, change) ? 'wrongly ' : '';
  const action = value === DEAD ? `${wrongly}declares node ${about} dead` : `suspects node ${about}`;
  const death = recording.falseDeaths.find((each) => isRecordOf(each, change));
  if (death?.cause !== undefined) {
    return moment(change, `Node ${node} ${action}: ${describeCause(recording, death)}.`, [node, about]);
  }
  let subject = `Node ${node}`;
  if (before?.value === SUSPECT) {
    subject = `After ${counted(roundsBetween(before, change), 'round')} of suspicion, node ${node}`;
  } else if (acksTo(node, probe).some(({ fate }) => fate === 'arrives')) {
    subject = `Despite an ack, node ${node}`;
  } else if (value === SUSPECT && wasTooSlow(recording, change)) {
    subject = `The ack to its ping is late, so node ${node}`;
  } else if (probe.length > 0) {
    subject = `No ack has arrived, so node ${node}`;
  }
  const term = value === SUSPECT ? ' A suspect can refute that before a timeout, by saying that it is alive.' : '';
  return moment(change, `${subject} ${action}.${term}`, [node, about]);
}

function describeCause(recording: Recording, { round, node, peer, cause, informed = 0 }: FalseDeath): string {
  if (cause === 'early') return 'it does not wait for the timeout of its latest suspicion';
  if (cause === 'ignored') return 'it has received a refutation, but disregards it';
  if (cause === 'unrefuted') {
    const isUnreachable = isCutOff(recording, node, peer, round);
    return `node ${peer} has not refuted this suspicion${isUnreachable ? `, and node ${node} cannot reach it` : ''}`;
  }
  if (isCutOff(recording, peer, node, round)) return `node ${peer} has refuted, but cannot reach node ${node}`;
  const share = outOf(informed, liveNodes(recording, recording.frames[round]!), 'node');
  return cause === 'spreading'
    ? `the refutation has reached ${share}, and is still on its way`
    : `the refutation reached ${share}, but cooled before it got to node ${node}`;
}

function roundsBetween(earlier: Change, later: Change): number {
  return Number((later.round - earlier.round + (later.at - earlier.at) / ROUND).toFixed(1));
}

function newsOfDeath(recording: Recording, { node, about }: Change): Moment | undefined {
  const change = findChange(recording, (each) => each.from === node && each.about === about && each.value === DEAD);
  if (change === undefined) return undefined;
  const pushes = flightsIn(recording, change.round).filter(
    ({ from, arrive, news }) => from === node && arrive === change.at && news.some((each) => each.about === about),
  );
  const told = [change.node, ...pushes.map(({ to }) => to)];
  const sentence = `The news spreads as a rumor: node ${node} tells ${nameNodes(told)}.`;
  return moment(change, sentence, [node, ...told], [newsLeg('aware', pushes, about, 'dead')]);
}

/** The message that made a node refute. */
function triggerOf(recording: Recording, { round, node }: Refutation): Flight | undefined {
  const isTrigger = ({ to, news }: Flight): boolean =>
    to === node && news.some(({ about, belief }) => about === node && belief === ALIVE);
  return flightsIn(recording, round)
    .filter(isTrigger)
    .sort((a, b) => a.arrive - b.arrive)[0];
}

function recovery(recording: Recording, doubt: Change | undefined): (Moment | undefined)[] {
  const refutation = recording.refutations.find(({ node }) => node === doubt?.about);
  if (refutation === undefined) return [];
  const [sync, refuted] = refutationMoments(recording, refutation);
  return [sync, refuted, cleared(recording, refutation.node, refuted)];
}

/** The first refutation that a sync causes after a partition has healed. */
function repair(recording: Recording): (Moment | undefined)[] {
  const refutation = recording.refutations.find((each) => {
    const hasHealed =
      partitionSide(recording, each.round) === undefined && latestPartitionSide(recording, each.round) !== undefined;
    const trigger = hasHealed ? triggerOf(recording, each) : undefined;
    return hasHealed && (trigger === undefined || isSync(trigger));
  });
  return refutation === undefined ? [] : refutationMoments(recording, refutation);
}

function refutationMoments(recording: Recording, refutation: Refutation): [Moment | undefined, Moment] {
  const trigger = triggerOf(recording, refutation);
  return [trigger && syncBefore(recording, refutation.round, trigger), refuting(refutation, trigger)];
}

function syncBefore(recording: Recording, round: number, delta: Flight): Moment | undefined {
  const pair = [delta.from, delta.to];
  const digest = flightsIn(recording, round).find(
    ({ message, from, to, arrive }) =>
      message.type === 'digest' && pair.includes(from) && pair.includes(to) && arrive <= delta.depart,
  );
  if (digest === undefined || !isSync(delta)) return undefined;
  const { from, to, arrive } = digest;
  const ending = beliefsAbout(recording, to, round - 1)[from] === DEAD ? ', which it considers dead' : '';
  return moment(
    { round, at: arrive, about: to },
    `Node ${from} syncs with node ${to}${ending}. In such an anti-entropy sync, two nodes compare all that they know.`,
    pair,
    [leg('sync', [digest])],
  );
}

function refuting({ round, node, incarnation, accusation }: Refutation, trigger: Flight | undefined): Moment {
  const how = `It raises its own counter, the incarnation number, to ${incarnation} to override that news`;
  if (trigger === undefined)
    return moment({ round, at: 0, about: node }, `Node ${node} hears a rumor about itself, and refutes it. ${how}.`, [
      node,
    ]);
  const belief = BELIEF_CODES[accusation ?? 'alive'];
  const news = ['a rumor about itself', 'that it is suspected', 'that it was declared dead'][belief]!;
  const message = belief
    ? newsLeg(belief === DEAD ? 'aware' : 'suspect', [trigger], node, belief === DEAD ? 'dead' : 'suspect')
    : leg('suspect', [trigger]);
  return moment(
    { round, at: trigger.arrive, about: node },
    `Node ${node} hears ${news}, and refutes it. ${how}.`,
    [trigger.from, node],
    [message],
  );
}

function cleared(recording: Recording, subject: NodeId, refuted: Moment): Moment | undefined {
  const isLater = ({ round, at }: Change): boolean =>
    round > refuted.round || (round === refuted.round && at >= refuted.at);
  const change = findChange(
    recording,
    (each) => each.about === subject && each.value === ALIVE && each.from !== undefined && isLater(each),
  );
  if (change === undefined) return undefined;
  const sentence = `The refutation spreads: node ${change.node} considers node ${subject} alive again.`;
  const message = newsLeg('refutation', causeOf(recording, change), subject, 'alive');
  return moment(change, sentence, [change.from!, change.node, subject], [message]);
}
