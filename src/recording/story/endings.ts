/** The last sentence of a story: how the run ended. */
import {
  faultyNodeOf,
  holdsSince,
  isDown,
  knownByAll,
  latestHolders,
  liveNodes,
  opinionOf,
  partitionSide,
  sharesOf,
  valueIn,
} from '../reading.ts';
import { BELIEF_CODES, type Frame, type Recording } from '../recording.ts';
import { pageVerdict } from '../views/clients.ts';
import { counted, findChange, outOf } from './moment.ts';
import { splitIn } from '../camps.ts';
import { leastKnownCrash } from '../views/beliefs.ts';
import { valueText } from '../../host/node/notation.ts';

/** A rumor that reaches no further node for this many rounds has stalled. */
const STALLED_ROUNDS = 5;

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

export function rumorEnding(recording: Recording, last: Frame): string {
  const { frames, features, ending } = recording;
  const { knowing, susceptible, spreading } = last;
  const live = liveNodes(recording, last);
  const round = knownByAll(recording);
  if (round !== undefined) {
    const hot = spreading === 0 ? '' : ` ${counted(spreading, 'node is', 'nodes are')} still spreading it.`;
    return `All ${counted(live, 'live node')} know the rumor after ${counted(round, 'round')}.${hot}`;
  }
  const share = outOf(knowing, live, 'node');
  const lost = countLostValues(recording, last);
  if (lost > 0) return `The run ends with the rumor on ${share}. Another ${counted(lost, 'node')} had it, but lost it.`;
  const { writes, faults } = recording.scenario;
  const hasWriterCrashed = faults.some((fault) => fault.type === 'crash' && fault.node === writes[0]?.node);
  if (knowing === 0 && hasWriterCrashed) return 'The node that started the rumor crashed, and no live node has it.';
  if (knowing > 1 && spreading === 0 && features.includes('decay')) {
    const missed = counted(susceptible, 'node');
    return `The rumor reached ${share} before they all stopped spreading it. It missed ${missed}.`;
  }
  // Correct code can miss the last node or two for many rounds.
  const isStuck = susceptible > 2 && frames.at(-1 - STALLED_ROUNDS)?.knowing === knowing;
  const hasStalled = ending !== 'rounds' || isStuck;
  return hasStalled ? `The rumor stalls: it reaches only ${share}.` : `The run ends with the rumor on ${share}.`;
}

/** The live nodes that once held a value, and hold none in the end. */
function countLostValues({ frames }: Recording, last: Frame): number {
  const holds = ({ cells }: Frame, node: number): boolean => valueIn(cells[node]!) !== -1;
  const empty = [...last.cells.keys()].filter((node) => !isDown(last, node) && !holds(last, node));
  return empty.filter((node) => frames.some((frame) => holds(frame, node))).length;
}

export function valuesEnding(recording: Recording, last: Frame): string {
  const { values, key, divergedKeys = [] } = recording;
  const held = values
    .map((value, index) => ({ value, count: last.holders[index] ?? 0 }))
    .filter(({ count }) => count > 0)
    .sort((a, b) => b.count - a.count);
  if (held.every(({ value }) => value === '')) return 'In the end, no live node holds a value for the key.';
  if (held.length === 1 && last.susceptible === 0) {
    const agreement = `every live node holds ${valueText(held[0]!.value, values)}`;
    if (divergedKeys.includes(key)) return `The nodes still disagree: ${agreement}, but from different writes.`;
    return divergedKeys.length > 0
      ? `Other keys still differ, but ${agreement}.`
      : `The nodes end up agreeing: ${agreement}.`;
  }
  if (held.length > 2) return `The nodes still disagree: they hold ${held.length} different values.`;
  const groups = held.map(
    ({ value, count }) => `${counted(count, 'node holds', 'nodes hold')} ${valueText(value, values)}`,
  );
  if (last.susceptible > 0) groups.push(`${counted(last.susceptible, 'node holds', 'nodes hold')} nothing`);
  return `The nodes still disagree: ${groups.join(', and ')}.`;
}

export function membershipEnding(recording: Recording, last: Frame): string {
  const { falsePositives, falselyDead, everFalselyDead, crashed, total } = last;
  if (total.sent === 0) return 'The run stalls: no node sends a message.';
  const split = splitIn(recording, last);
  const state = partitionSide(recording, last.round) === undefined ? 'stays split' : 'is partitioned';
  if (split !== undefined)
    return `The cluster ${state}: each side considers ${split.isComplete ? '' : 'most of '}the other dead.`;
  const subject = recording.hidesCauses === true ? undefined : faultyNodeOf(recording, last);
  const refutations = recording.refutations.filter(({ node }) => node === subject).length;
  // Even correct code leaves a few, because a refutation is a rumor and can miss a node.
  const hasFew = falsePositives > 0 && falsePositives < (liveNodes(recording, last) - 1) / 2;
  const remaining =
    'At the end, ' +
    `${counted(falselyDead, 'live node is', 'live nodes are')} wrongly considered dead by at least one peer.`;
  if (hasFew && crashed === 0 && refutations > 0) {
    const declared = counted(everFalselyDead, 'live node was', 'live nodes were');
    return `Despite refutations, ${declared} declared dead. ${remaining}`;
  }
  if (falselyDead > 0) return remaining;
  if (crashed > 0) return detectionEnding(recording, last);
  if (subject !== undefined && recording.frames.some((frame) => isDown(frame, subject))) {
    return `Node ${subject} is back after its crash, and no live node considers it dead.`;
  }
  const death = findChange(recording, ({ about, value }) => about === subject && value === BELIEF_CODES.dead);
  if (refutations > 0 && death === undefined) {
    const others =
      everFalselyDead === 0
        ? ''
        : ` However, ${counted(everFalselyDead, 'other live node was', 'other live nodes were')} declared dead.`;
    return `Node ${subject} refuted ${counted(refutations, 'suspicion')} and was never declared dead.${others}`;
  }
  if (everFalselyDead === 0) return 'No live node was declared dead.';
  const declared = counted(everFalselyDead, 'live node was', 'live nodes were');
  return `${declared} declared dead, but none is considered dead anymore.`;
}

function detectionEnding(recording: Recording, last: Frame): string {
  const awareOf = (node: number, frame = last): number => opinionOf(recording, frame, node).dead;
  const node = leastKnownCrash(recording, last)!;
  const live = liveNodes(recording, last);
  if (awareOf(node) === 0) return `Node ${node} is down, but no live node has declared it dead.`;
  if (awareOf(node) < live) return `Only ${awareOf(node)} of ${live} live nodes found out that node ${node} is dead.`;
  const round = holdsSince(recording, (frame) => awareOf(node, frame) === liveNodes(recording, frame));
  return `By round ${round}, all ${live} live nodes know that node ${node} is dead.`;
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
