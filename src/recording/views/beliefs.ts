import type { NodeId } from '../../gossip/types.ts';
import { isPartition } from '../../sim/changes.ts';
import {
  beliefsAbout,
  faultyNodeOf,
  hasManyFalseDeaths,
  holdsSince,
  isDown,
  isFinal,
  liveNodes,
  opinionOf,
  partitionSide,
  splitsIntoGroups,
  statesOf,
} from '../reading.ts';
import type { Frame, NodeState, Recording } from '../recording.ts';
import type { Role } from './roles.ts';
import { describeMembership } from './membership-messages.ts';
import { membershipOutcome } from './outcomes.ts';
import { describeHolders } from './values.ts';
import { allTraffic, type Category, type Chart, type Context, type KeyCount, type Series, type View } from './view.ts';
import { splitIn } from '../camps.ts';

/** A summary describes this many of the followed nodes. */
const MAX_DESCRIBED = 3;
const FALSELY_DEAD: Category = {
  label: 'falsely dead',
  role: 'dead',
  meaning: 'a peer considers it dead, although it is running',
  isRare: true,
};
const CLEARED: Category = {
  label: 'falsely dead before',
  role: 'cleared',
  meaning: 'was wrongly declared dead, but no peer considers it dead now',
  isRare: true,
};
/** By the thirds of its peers that consider a node dead. */
const DEAD_ROLES = ['deadToFew', 'deadToMany', 'dead'] as const;
/** By belief code. */
const BELIEF_ROLES = ['empty', 'suspect', 'aware'] as const;
const SIDES: readonly Category[] = [
  { label: 'one side', role: 'firstCamp' },
  { label: 'the other side', role: 'secondCamp' },
];
const VIEWS_ACROSS: readonly Category[] = [
  { label: 'sees the other side alive', role: 'empty' },
  { label: 'doubts the other side', role: 'suspect', meaning: 'suspects or has given up part of the other side' },
  { label: 'sees the other side dead', role: 'aware' },
];

/**
 * Are failures detected, and are live nodes left alone? A picture answers one of the two. With a subject, each node
 * shows what it believes about the subject. Without one, it shows what is believed about it.
 */
export const BELIEFS_VIEW: View = {
  messages: 'all',
  detail: 'causes',
  legend({ recording, subject, split }) {
    if (split !== undefined) return SIDES;
    if (subject === undefined && recording.cluster?.partitioned !== undefined) return VIEWS_ACROSS;
    const isRare = !recording.features.includes('suspicion');
    if (subject === undefined) {
      return [
        { label: 'seen alive', role: 'empty', meaning: 'all of its peers consider it alive' },
        { label: 'suspected', role: 'suspect', meaning: 'a peer suspects it', isRare },
        ...deathCategories(recording),
      ];
    }
    return [
      { label: `sees ${subject} alive`, role: 'empty', meaning: `considers node ${subject} alive` },
      {
        label: `sees ${subject} as suspect`,
        role: 'suspect',
        meaning: `suspects that node ${subject} has crashed`,
        isRare,
      },
      { label: `sees ${subject} dead`, role: 'aware', meaning: `considers node ${subject} dead` },
    ];
  },
  subject(recording, frame) {
    if (recording.cluster?.subject !== undefined) return recording.cluster.subject;
    // A partition between groups is about the whole cluster, even if a node also crashes.
    if (recording.cluster?.partitioned !== undefined) return undefined;
    if (splitsIntoGroups(recording) || isAboutFalseDeaths(recording, frame)) return undefined;
    return (
      (isFinal(recording, frame) ? leastKnownCrash : latestCrash)(recording, frame) ?? faultyNodeOf(recording, frame)
    );
  },
  split(recording, frame) {
    // Without anti-entropy, nothing will bring the camps together again.
    const isLasting = !recording.features.includes('sync') && partitionSide(recording, frame.round) === undefined;
    return isLasting || isFinal(recording, frame) ? splitIn(recording, frame) : undefined;
  },
  classify({ recording, frame, subject, split }) {
    if (split !== undefined) return (_, node) => SIDES[split.camps[0].includes(node) ? 0 : 1]!.role;
    if (subject !== undefined) return (_state, _node, belief) => BELIEF_ROLES[belief]!;
    const side = recording.cluster?.partitioned;
    return side === undefined ? classifyReputation(recording) : classifyAcross(recording, frame, side);
  },
  describeMessages: describeMembership,
  outcome: membershipOutcome,
  keyCount,
  chart,
  counts: (recording, frame) => [`false positives: ${describeFalsePositives(recording, frame)}`],
  summary(recording, last) {
    const { followed, scenario, key } = recording;
    const findings = followed.slice(0, MAX_DESCRIBED).map((node) => describeNode(recording, last, node));
    if (followed.length > MAX_DESCRIBED) findings.push(`${followed.length - MAX_DESCRIBED} more had a fault`);
    return [
      [...describePartition(recording, last), ...findings].join('; ') || 'no node went down',
      `Live nodes declared dead during the run: ${last.everFalselyDead || 'none'}`,
      ...(last.falsePositives === 0 ? [] : [`False positives at the end: ${describeFalsePositives(recording, last)}`]),
      allTraffic(recording, last).join(', '),
      ...(scenario.writes.length === 0 ? [] : [`For "${key}", ${describeHolders(recording, last)}`]),
    ];
  },
};

/** In a real cluster's partition, each node shows what it believes about the running nodes that it cannot reach. */
function classifyAcross(
  recording: Recording,
  frame: Frame,
  side: readonly NodeId[],
): (_: NodeState, node: NodeId) => Role {
  const running = [...Array(recording.scenario.nodes).keys()].filter((node) => !isDown(frame, node));
  const about = new Map(running.map((peer) => [peer, beliefsAbout(recording, peer, frame.round)]));
  return (_, node) => {
    const across = running.filter((peer) => side.includes(peer) !== side.includes(node));
    const roles = new Set(across.map((peer) => BELIEF_ROLES[about.get(peer)![node]!]!));
    return roles.size > 1 ? 'suspect' : ([...roles][0] ?? 'empty');
  };
}

/** In a partition, every node is soon dead to some peer, so the picture shows to how many. */
function countsPairs(recording: Recording): boolean {
  return recording.cluster === undefined && splitsIntoGroups(recording);
}

function deathCategories(recording: Recording): Category[] {
  const { cluster, features, scenario } = recording;
  if (!countsPairs(recording)) {
    // A refutation often corrects a false death within its round, so the node keeps a mark.
    return cluster === undefined && features.includes('suspicion') ? [FALSELY_DEAD, CLEARED] : [FALSELY_DEAD];
  }
  const peersIn = (thirds: number): number => Math.floor((thirds * (scenario.nodes - 1)) / 3);
  return DEAD_ROLES.map((role, index) => {
    const range = [...new Set([peersIn(index) + 1, peersIn(index + 1)])];
    const meaning = `is running, but considered dead by ${range.join(' to ')} of its peers`;
    return { label: `dead to ${['some', 'many', 'most'][index]}`, role, meaning, isRare: true };
  });
}

function classifyReputation(recording: Recording): (state: NodeState) => Role {
  const isGraded = countsPairs(recording);
  const keepsMark = deathCategories(recording).includes(CLEARED);
  return ({ seenAs, deadThirds, wasFalselyDead }) => {
    if (seenAs === 'dead') return isGraded ? DEAD_ROLES[deadThirds - 1]! : 'dead';
    if (wasFalselyDead && keepsMark) return 'cleared';
    return seenAs === 'alive' ? 'empty' : seenAs;
  };
}

/**
 * Whether false deaths are the story of the run, and not the news about one node. A simulation is judged as a whole,
 * so that its symbols keep one meaning. A real cluster runs without end, and is judged by the round on screen.
 */
function isAboutFalseDeaths(recording: Recording, shown: Frame): boolean {
  const { features, followed, falseDeaths, scenario, cluster } = recording;
  if (cluster !== undefined) return hasManyFalseDeaths(recording, shown);
  if (features.includes('suspicion') && scenario.faults.every(({ type }) => type === 'link')) return true;
  return falseDeaths.some(({ peer }) => !followed.includes(peer));
}

/** The crashed node that the fewest peers consider dead. The last picture and its sentence are both about it. */
export function leastKnownCrash(recording: Recording, frame: Frame): NodeId | undefined {
  const latest = latestCrash(recording, frame);
  const aware = (node: NodeId): number => opinionOf(recording, frame, node).dead;
  const down = recording.followed.filter((node) => isDown(frame, node));
  return down.sort((a, b) => aware(a) - aware(b) || Number(b === latest) - Number(a === latest))[0];
}

/** The node that went down last, among those that are down now. */
function latestCrash({ followed, frames }: Recording, frame: Frame): NodeId | undefined {
  let down = followed.filter((node) => isDown(frame, node));
  for (let round = frame.round - 1; down.length > 1 && round >= 0; round--) {
    const newer = down.filter((node) => !isDown(frames[round]!, node));
    if (newer.length > 0) down = newer.slice(0, 1);
  }
  return down[0];
}

function keyCount({ recording, frame, subject }: Context): KeyCount {
  if (subject !== undefined) {
    const { dead } = opinionOf(recording, frame, subject);
    return { label: `live nodes that consider node ${subject} dead`, count: dead, outOf: liveNodes(recording, frame) };
  }
  if (countsPairs(recording)) {
    return {
      label: 'false positives, one for each peer that considers a running node dead',
      count: frame.falsePositives,
    };
  }
  const roles = statesOf(recording, frame).map(classifyReputation(recording));
  return {
    label: 'running nodes that are, or have been, wrongly considered dead',
    count: roles.filter((role, node) => (role === 'dead' || role === 'cleared') && !isDown(frame, node)).length,
  };
}

/** A run with only crashes or packet loss counts nodes. Any other run counts pairs of nodes. */
function chart(recording: Recording): Chart {
  const { scenario, frames, features, followed, cluster } = recording;
  const series: Series[] = [];
  const add = (label: string, role: Series['role'], count: (frame: Frame) => number): void => {
    series.push({ label, role, counts: frames.map(count) });
  };
  if (cluster !== undefined || scenario.faults.some(({ type }) => type !== 'crash')) {
    add('false positives', 'dead', (frame) => frame.falsePositives);
    if (features.includes('suspicion')) {
      add('suspicions', 'suspect', ({ opinions }) => opinions.reduce((sum, { suspect }) => sum + suspect, 0));
    }
    return { series };
  }
  const [crashed] = followed;
  if (crashed !== undefined) add(`sees ${crashed} dead`, 'aware', (frame) => opinionOf(recording, frame, crashed).dead);
  if (crashed === undefined || frames.at(-1)!.everFalselyDead > 0) {
    add(FALSELY_DEAD.label, 'dead', (frame) => frame.falselyDead);
  }
  return { series, outOf: scenario.nodes - Math.min(1, followed.length) };
}

function describeFalsePositives({ faulty, followed }: Recording, frame: Frame): string {
  const { falsePositives: all, falsePositivesAtFaulty: atFaulty } = frame;
  if (all === 0) return '0';
  const pairs = `${all} ${all === 1 ? 'case' : 'cases'} of a node seeing a live peer as dead`;
  // A faulty node that the run does not name is for the learner to find, so the count must not hint at it.
  if (!faulty.some((node) => followed.includes(node))) return pairs;
  const others = faulty.length === 1 ? 'the faulty one' : 'faulty ones';
  return `${pairs} (${all - atFaulty} held by healthy nodes, ${atFaulty} by ${others})`;
}

/** A node's real state, whatever its peers believe. */
export function conditionOf({ scenario, cluster }: Recording, frame: Frame, node: NodeId): string {
  if (isDown(frame, node)) return 'down';
  if (cluster?.paused.includes(node)) return 'paused';
  const begun = scenario.faults.filter(({ at }) => at <= frame.round);
  const isSlow = begun.some((fault) => {
    if (fault.type !== 'link' || fault.latency === undefined || fault.from === 'all') return false;
    return fault.from.includes(node) && frame.round < (fault.until ?? Infinity);
  });
  if (isSlow) return 'up but slow';
  return begun.some((fault) => fault.type === 'crash' && fault.node === node) ? 'back after a crash' : 'up';
}

function describeNode(recording: Recording, last: Frame, node: NodeId): string {
  const dead = (frame: Frame): number => opinionOf(recording, frame, node).dead;
  const live = liveNodes(recording, last);
  if (isDown(last, node)) {
    const since = holdsSince(recording, (frame) => dead(frame) > 0 && dead(frame) === liveNodes(recording, frame));
    if (since === undefined) return `${dead(last)} of ${live} live nodes consider node ${node} dead`;
    return `all ${live} live nodes consider node ${node} dead, since round ${since}`;
  }
  const state = `node ${node} is ${conditionOf(recording, last, node)}`;
  const since = holdsSince(recording, (frame) => dead(frame) === 0);
  if (since === undefined) return `${state}, and ${dead(last)} of ${live} live nodes consider it dead`;
  return `${state}, and no live node considers it dead${since === 0 ? '' : `, since round ${since}`}`;
}

/** The cluster has healed once no live node considers another one dead, unless suspicions are pending. */
function describePartition(recording: Recording, last: Frame): string[] {
  const { faults, nodes } = recording.scenario;
  const ends = faults.flatMap((fault) =>
    fault.type === 'link' && fault.at <= last.round && isPartition(fault, nodes) ? [fault.until ?? Infinity] : [],
  );
  if (ends.length === 0) return [];
  const end = Math.max(...ends);
  if (end > last.round) return ['the network is still partitioned'];
  const healed = holdsSince(recording, ({ round, falsePositives }) => round >= end && falsePositives === 0);
  const hasSuspects = recording.subjects.some((node, i) => !isDown(last, node) && last.opinions[i]!.suspect > 0);
  if (healed !== undefined && hasSuspects)
    return [`the partition ended in round ${end}, but live nodes are still suspected`];
  const outcome = healed === undefined ? 'but false positives remain' : `and the cluster healed in round ${healed}`;
  return [`the partition ended in round ${end}, ${outcome}`];
}
