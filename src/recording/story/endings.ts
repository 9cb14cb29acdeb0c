/** The last sentences of a story: how the run ended. A small window may show only the first, so failures lead. */
import { valueText } from '../../host/node/notation.ts';
import { holdsSince, isDown, latestHolders, liveNodes, sharesOf } from '../reading.ts';
import type { FalseDeath, Frame, Recording } from '../recording.ts';
import { pageVerdict } from '../views/clients.ts';
import { factsOf, type RunFacts } from './facts.ts';
import { counted, outOf } from './moment.ts';
import { narrate } from './narrator.ts';
import { findCrossing } from './values.ts';
import { describeLostWrites } from './versions.ts';

const CAUSES: Readonly<Record<NonNullable<FalseDeath['cause']>, string>> = {
  early: 'the timeout had not expired',
  spreading: 'the refutation was still on its way',
  cooled: 'the refutation had cooled before it reached the accuser',
  ignored: 'the accuser had already received a refutation',
  unrefuted: 'the suspect had not refuted',
};

/** With any usual `k`, a rumor cools long before every node has known it for this many rounds. */
const ROUNDS_TO_COOL = 50;

/** Undefined unless some round has far more messages of one type than the protocol needs. */
export function describeFlood({ frames, kinds, scenario: { nodes, fanout, proxies } }: Recording): string | undefined {
  for (const [index, kind] of kinds.entries()) {
    // Correct code answers a push once for each key in it.
    if (kind === 'feedback') continue;
    const limit = nodes * (kind === 'push' ? 2 * fanout : 6 * (fanout + proxies + 1));
    const peak = frames.reduce((most, frame) => Math.max(most, frame.kinds[index] ?? 0), 0);
    if (peak > limit) return `The code floods the network: it sends ${counted(peak, `${kind} message`)} in one round.`;
  }
  return undefined;
}

export function picksEnding(_: Recording, last: Frame): string {
  const { least, most, neglected, favoured } = sharesOf(last);
  if (last.total.sent === 0) return 'The run stalls: no node picks a peer.';
  const bounds = new Set([last.called[least], last.called[most]]);
  const range = `each node was picked ${[...bounds].join(' to ')} times`;
  return neglected + favoured > 0
    ? `The picks are unfair: ${range}.`
    : `In ${counted(last.round, 'round')}, ${range}, with no outliers.`;
}

export function rumorEnding(recording: Recording): string {
  return [describeReach(recording), ...membershipFailures(recording), ...describeCrossing(recording)].join(' ');
}

export function describeCrossing(recording: Recording): string[] {
  const { healedIn } = factsOf(recording);
  const crossing = healedIn === undefined || recording.hidesCauses === true ? undefined : findCrossing(recording);
  if (crossing === undefined) return [];
  const { carrier, value } = crossing;
  return [`After the partition healed in round ${healedIn}, a ${carrier} carried ${value} to the other side.`];
}

function describeReach(recording: Recording): string {
  const subject = 'the rumor';
  const { live, reached, lost, hot, reachedAllIn, needsMoreRounds, isPartitioned } = factsOf(recording);
  if (reachedAllIn !== undefined) {
    const { round } = recording.frames.at(-1)!;
    if (hot === live && recording.features.includes('decay') && round >= reachedAllIn + ROUNDS_TO_COOL) {
      return `The rumor does not cool: all ${counted(live, 'node')} are still spreading it in round ${round}.`;
    }
    const spreading = hot === 0 ? '' : ` ${counted(hot, 'node is', 'nodes are')} still spreading it.`;
    const isLate = recording.scenario.writes.every(({ round }) => round > 1);
    const when = isLate ? `by round ${reachedAllIn}` : `after ${counted(reachedAllIn, 'round')}`;
    return narrate({ kind: 'reached all', subject, live, when }) + spreading;
  }
  const share = outOf(reached, live, 'node');
  if (lost > 0)
    return `The run ends with the rumor on ${share}. Of the others, ${counted(lost, 'node')} had it, but lost it.`;
  if (reached === 0) return 'In the end, no live node has the rumor.';
  if (isPartitioned) return `The run ends with the rumor on ${share}, and the network still partitioned.`;
  // A later sync can still carry a rumor that has cooled.
  if (needsMoreRounds || recording.features.includes('sync')) return `The run ends with the rumor on ${share}.`;
  const hasCooled = reached > 1 && hot === 0 && recording.features.includes('decay');
  return narrate({ kind: hasCooled ? 'cooled' : 'stalled', subject, live, reached });
}

export function valuesEnding(recording: Recording): string {
  const agreement = describeAgreement(recording);
  return [
    ...(recording.assigned === undefined
      ? [agreement, ...describeLostWrite(recording)]
      : [describeLostWrites(recording), agreement]),
    ...membershipFailures(recording),
    ...describeCrossing(recording),
  ].join(' ');
}

function describeAgreement(recording: Recording): string {
  const { values, key, divergedKeys = [] } = recording;
  const { held, missed } = factsOf(recording);
  if (held.every(({ value }) => value === '')) return 'In the end, no live node holds a value for the key.';
  if (held.length === 1 && missed === 0) {
    const agreement = `every live node holds ${valueText(held[0]!.value, values)}`;
    if (divergedKeys.includes(key)) return `The nodes still disagree: ${agreement}, but from different writes.`;
    return divergedKeys.length > 0
      ? `Other keys still differ, but ${agreement}.`
      : `The nodes end up agreeing: ${agreement}.`;
  }
  const shown = held.map(({ value, count }) => ({ value: valueText(value, values), count }));
  return narrate({ kind: 'disagreement', held: shown, empty: missed });
}

function describeLostWrite(recording: Recording): string[] {
  const { lostWrite, reached } = factsOf(recording);
  if (lostWrite === undefined || reached === 0 || recording.hidesCauses === true) return [];
  return [
    lostWrite === '' ? 'The delete was lost.' : `The write of ${valueText(lostWrite, recording.values)} was lost.`,
  ];
}

export function membershipEnding(recording: Recording, last: Frame): string {
  const facts = factsOf(recording);
  if (last.total.sent === 0)
    return ['The run stalls: no node sends a message.', ...membershipFailures(recording)].join(' ');
  const deaths = describeFalseDeaths(recording);
  const detection = [...describeUndetected(facts), ...describeDetected(facts)];
  const data = recording.divergedKeys?.includes(recording.key) === true ? [describeAgreement(recording)] : [];
  const sentences = [...deaths, ...data, ...detection];
  if (deaths.length + detection.length === 0) sentences.push(describeSurvival(recording));
  return sentences.join(' ');
}

/** What else went wrong in a run whose picture is about a write. */
function membershipFailures(recording: Recording): string[] {
  const facts = factsOf(recording);
  return recording.hidesCauses === true ? [] : [...describeFalseDeaths(recording), ...describeUndetected(facts)];
}

function describeFalseDeaths(recording: Recording): string[] {
  const { falseDeaths, stillDead, mostDoubted, split, isPartitioned, isCutShort, healedIn } = factsOf(recording);
  if (split !== undefined) {
    const afterward = isCutShort ? 'healing' : 'healed';
    return [narrate({ kind: 'split', state: isPartitioned ? 'partitioned' : afterward, isComplete: split.isComplete })];
  }
  const peers = counted(mostDoubted?.peers ?? 0, 'peer');
  const bound = mostDoubted?.peers === 1 ? peers : `up to ${peers}`;
  const hasHealed = healedIn !== undefined && recording.view === 'beliefs' && recording.hidesCauses !== true;
  let when =
    isPartitioned && recording.hidesCauses !== true ? 'The network is still partitioned, and so far' : 'At the end';
  if (hasHealed) when = `The partition healed in round ${healedIn}, but ${isCutShort ? 'so far' : 'at the end'}`;
  const remaining =
    stillDead === 1
      ? `${when}, live node ${mostDoubted!.node} is considered dead by ${peers}.`
      : `${when}, ${stillDead} live nodes are considered dead by ${bound} each.`;
  if (falseDeaths.length === 0) return stillDead === 0 ? [] : [remaining];
  const declared = `${counted(falseDeaths.length, 'live node was', 'live nodes were')} wrongly declared dead`;
  if (stillDead > 0) return [`${declared}.`, remaining];
  if (!hasHealed) return [`${declared}, but no live node is considered dead anymore.`];
  const round = Math.max(
    healedIn,
    holdsSince(recording, ({ falselyDead }) => falselyDead === 0)!,
  );
  return [
    `${declared}.`,
    `The partition healed in round ${healedIn}, and from round ${round} on, no live node was considered dead.`,
  ];
}

/** Undefined unless the recording shows what became of a refutation. */
export function explainFalseDeaths({ falseDeaths }: RunFacts): string | undefined {
  const sentences = Object.entries(CAUSES).flatMap(([cause, text]) => {
    const { length } = falseDeaths.filter((death) => death.cause === cause);
    return length === 0 ? [] : [`In ${counted(length, 'false death')}, ${text}.`];
  });
  return sentences.length === 0 ? undefined : sentences.join(' ');
}

function describeUndetected({ crashes, live, isCutShort }: RunFacts): string[] {
  const [worst, ...others] = crashes.filter(({ aware }) => aware < live);
  if (worst === undefined) return [];
  const first = narrate({ kind: 'undetected', node: worst.node, aware: worst.aware, live, isUnderWay: isCutShort });
  if (others.length === 0) return [first];
  return [first, `${counted(others.length, 'other crash is', 'other crashes are')} not known to every node either.`];
}

function describeDetected({ crashes, live }: RunFacts): string[] {
  if (live === 0) return ['Every node is down.'];
  if (crashes.length === 0 || crashes.some(({ aware }) => aware < live)) return [];
  const round = Math.max(...crashes.map(({ knownIn }) => knownIn!));
  const nodes = crashes.map(({ node }) => node).sort((a, b) => a - b);
  return [narrate({ kind: 'detected', nodes, live, round })];
}

function describeSurvival({ followed: [subject], frames, refutations, hidesCauses, scenario }: Recording): string {
  if (subject !== undefined && hidesCauses !== true) {
    const { length } = refutations.filter(({ node }) => node === subject);
    if (frames.some((frame) => isDown(frame, subject))) {
      return `Node ${subject} is back after its crash, and no live node considers it dead.`;
    }
    if (length > 0) return `Node ${subject} refuted ${counted(length, 'suspicion')} and was never declared dead.`;
    const restart = scenario.faults.findLast(
      (fault) => fault.type === 'restart' && fault.node === subject && fault.at < frames.length,
    );
    if (restart) return `Node ${subject} restarted in round ${restart.at}, and no live node was declared dead.`;
  }
  return 'No live node was declared dead.';
}

export function replicasEnding(recording: Recording, last: Frame): string {
  const others = recording.divergedKeys?.some((key) => key !== recording.key)
    ? ', but the nodes disagree on other keys'
    : '';
  return `The newest value reached ${outOf(latestHolders(last), liveNodes(recording, last), 'live node')}${others}.`;
}

export function clientsEnding(recording: Recording, last: Frame): string {
  if (last.clients === undefined) return 'The run ends before any request is served.';
  const { isConverged, tally, truth } = last.clients;
  const agreement = isConverged ? 'All live nodes now store the same data.' : 'The nodes still store different data.';
  if (tally !== undefined) {
    const requests = outOf(tally.stale, tally.requests, 'request');
    const stale = `${requests} showed a user an older page than they had already seen`;
    return `${stale}, and ${counted(tally.refused, 'request was', 'requests were')} refused. ${agreement}`;
  }
  const right = [...last.cells.keys()].filter((node) => !isDown(last, node) && pageVerdict(last, node) === 'right');
  const rule = recording.view === 'cart' ? ' A remove should undo only the adds that its node had seen.' : '';
  const answer = recording.view === 'counter' ? `total of ${counted(Number(truth), 'like')}` : `cart, ${truth}`;
  return (
    `${outOf(right.length, liveNodes(recording, last), 'live node')} show the correct ${answer}. ` +
    `${agreement}${rule}`
  );
}
