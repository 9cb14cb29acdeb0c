import type { NodeId } from '../../../../src/gossip/types.ts';
import { FAULT_DELAY_MS, FAULT_END_MS } from '../notice.ts';
import type { Frame, MemberState } from '../view-types.ts';
import { isReporting, type Act, type ActStatus, type InitialState, type Outcome, type Snapshot } from './act.ts';
import { listNames, missingReports, paragraph } from './replay.ts';
import { Spread } from './rumor.ts';

/** By now the fault also holds at members that learn of it through gossip. */
const WRITE_AT_MS = FAULT_DELAY_MS + 4_000;
/** Both plans have normally spread through their side by then. */
const PLANS_DUE_MS = WRITE_AT_MS + 10_000;
/** How long to wait for a sync between the sides, and then for any further node to change its plan. */
const HEAL_LIMIT_MS = 60_000;
const STALL_LIMIT_MS = 25_000;

function secondsLeft(at: number): number | undefined {
  const until = [FAULT_DELAY_MS, FAULT_END_MS].find((end) => at < end);
  return until && Math.ceil((until - at) / 1_000);
}

export const loss: Act = {
  question:
    'The network drops 30% of messages. Each node pushes a rumor until three peers in a row reply that they knew it. ' +
    'How many of you hear it?',
  answers: ['fewer than half', 'about 70%', 'all, or nearly all'],
  fault: () => ({ loss: 0.3 }),
  rumorAt: WRITE_AT_MS,
  begin(initial) {
    const away = new Set<NodeId>();
    const ever = { alive: new Set<NodeId>(), suspect: new Set<NodeId>(), dead: new Set<NodeId>() };
    return (snapshot) => {
      const { at, dots } = snapshot;
      const spread = new Spread(initial, snapshot);
      for (const { id, belief } of dots) {
        // A phone that is locked is declared dead with or without packet loss.
        if (snapshot.reports.has(id) && !isReporting(id, snapshot)) away.add(id);
        if (spread.members.includes(id) && !away.has(id)) ever[belief].add(id);
      }
      const isOver = at >= FAULT_END_MS;
      const doubted = dots.filter(({ belief }) => belief !== 'alive').map(({ id }) => id);
      // The legend counts a suspect as suspected, even if it has heard the rumor.
      const overlap = spread.reached.filter((id) => doubted.includes(id)).length;
      const suspects = overlap > 0 ? `That includes ${overlap} suspected or declared dead.` : 'Is anyone suspected?';
      return {
        say:
          at < FAULT_DELAY_MS
            ? 'The network is about to drop 30% of messages.'
            : `Packet loss is 30%. ${spread.count()} have heard the rumor. ${suspects}`,
        left: secondsLeft(at),
        isOver,
        members: spread.members,
        stateOf: (id) => (doubted.includes(id) ? undefined : spread.stateOf(id)),
        partOf: (id) => spread.sourceOf(id),
        conclude() {
          const share = spread.reached.length / (spread.members.length - spread.silent.length);
          const isSettled = share === 1 || (isOver && share >= 0);
          const probes =
            `Meanwhile, the projector suspected ${ever.suspect.size} of the running nodes, ` +
            `and declared ${ever.dead.size} dead.`;
          return {
            say: paragraph(spread.summary(), probes),
            right: isSettled ? [0.5, 0.85].filter((bound) => share >= bound).length : undefined,
            replay: spread.replay(),
            stateOf: (id) => spread.stateOf(id),
            partOf: (id) => spread.partOf(id),
          };
        },
      };
    };
  },
};

/** In the order of writing. The side with the higher IDs writes first, so that the later write loses the tie. */
const PLANS = ['pizza', 'sushi'] as const;
type Plan = (typeof PLANS)[number];
type Sides = Readonly<Record<Plan, readonly NodeId[]>>;

export const cut: Act = {
  question:
    'In a partition, one side writes "lunch is pizza". Later, the side with the lower IDs writes "sushi". ' +
    'The versions tie. What does the merge from step 03 keep?',
  answers: ['pizza', 'sushi', 'each side keeps its plan'],
  fault: (ids) => ({ cut: ids[Math.ceil(ids.length / 2)] ?? 0 }),
  begin(initial) {
    const { cut: boundary } = initial.fault as { cut: NodeId };
    let split: Snapshot | undefined;
    let progress = { switched: 0, deadline: FAULT_END_MS + HEAL_LIMIT_MS };
    let awayCount = 0;
    return (snapshot) => {
      const { at } = snapshot;
      // A latecomer's node takes part from its first report.
      const ids = [...new Set([...initial.dots.map(({ id }) => id), initial.projector, ...snapshot.reports.keys()])];
      const members = ids.filter((id) => id !== initial.projector);
      const sides = { pizza: ids.filter((id) => id >= boundary), sushi: ids.filter((id) => id < boundary) };
      const isHealed = at >= FAULT_END_MS;
      if (!isHealed || split === undefined) split = snapshot;
      const before = split;
      const held = PLANS.filter((plan) => holders(ids, plan, snapshot).length > 0);
      const switched = converts(sides, 'pizza', snapshot) + converts(sides, 'sushi', snapshot);
      // A locked phone still holds its plan, and its node cannot sync.
      const away = holders(ids, 'silent', snapshot).filter((id) => snapshot.reports.get(id)?.lunch !== undefined);
      if (isHealed && switched > progress.switched) progress = { switched, deadline: at + STALL_LIMIT_MS };
      if (away.length < awayCount) progress.deadline = Math.max(progress.deadline, at + STALL_LIMIT_MS);
      awayCount = away.length;
      const isOver = isHealed && ((held.length < 2 && away.length === 0) || at >= progress.deadline);
      let say = 'The network is partitioned, and each side gets a lunch plan. Compare screens with your neighbors.';
      if (at < FAULT_DELAY_MS) say = 'The network is about to be partitioned.';
      if (isHealed) say = 'The partition has healed. Every 10 seconds, each node compares its data with a random peer.';
      return {
        say: paragraph(say, away.length > 0 && `${listNames(away, initial.nameOf)}: wake your screen.`),
        left: secondsLeft(at),
        isOver,
        members,
        write: at >= WRITE_AT_MS && !isHealed ? nextWrite(sides, held, snapshot) : undefined,
        stateOf: (id) => (at < FAULT_DELAY_MS ? undefined : planOf(id, snapshot)),
        partOf(id) {
          if (snapshot.reports.get(id)?.lunch === undefined) {
            return at < PLANS_DUE_MS ? [] : ['No lunch plan has reached your node since it last started.'];
          }
          return [isHealed ? 'The partition has healed.' : 'The network is partitioned. What does your neighbor see?'];
        },
        conclude: () => concludePartition(initial, sides, before, snapshot, isOver),
      };
    };
  },
};

function planOf(id: NodeId, snapshot: Snapshot): MemberState {
  if (!isReporting(id, snapshot)) return 'silent';
  return reportedPlan(id, snapshot) ?? 'unreached';
}

function reportedPlan(id: NodeId, { reports }: Snapshot): Plan | undefined {
  return PLANS.find((plan) => plan === reports.get(id)?.lunch);
}

function holders(ids: readonly NodeId[], state: MemberState, snapshot: Snapshot): NodeId[] {
  return ids.filter((id) => planOf(id, snapshot) === state);
}

function otherPlan(plan: Plan): Plan {
  return plan === 'pizza' ? 'sushi' : 'pizza';
}

/** How many nodes on the other side hold this plan. */
function converts(sides: Sides, plan: Plan, snapshot: Snapshot): number {
  return holders(sides[otherPlan(plan)], plan, snapshot).length;
}

/** The nodes of a side take turns until one holds the plan, in case a laptop sleeps or its code drops the write. */
function nextWrite(sides: Sides, held: readonly Plan[], snapshot: Snapshot): ActStatus['write'] {
  const plan = PLANS.find((each) => !held.includes(each));
  if (plan === undefined) return undefined;
  const writers = holders(sides[plan], 'unreached', snapshot);
  const by = writers[Math.floor(snapshot.at / 2_000) % writers.length];
  return by === undefined ? undefined : { by, plan };
}

function concludePartition(
  { projector, nameOf }: InitialState,
  sides: Sides,
  before: Snapshot,
  after: Snapshot,
  isOver: boolean,
): Outcome {
  const ids = [...sides.sushi, ...sides.pizza].filter((id) => id !== projector);
  const missing = missingReports(holders(ids, 'silent', after), nameOf);
  if (PLANS.some((plan) => !sides[plan].some((id) => before.reports.get(id)?.lunch === plan))) {
    return {
      say: paragraph('The two sides did not both report a plan, so there is nothing to compare.', missing),
      replay: [],
    };
  }
  const winner = PLANS.find((plan) => converts(sides, plan, after) > converts(sides, otherPlan(plan), after));
  if (winner === undefined) {
    if (missing !== '') return { say: paragraph('The reports do not show which plan won.', missing), replay: [] };
    return { say: 'The two sides still disagree.', right: isOver ? 2 : undefined, replay: [] };
  }
  const loser = otherPlan(winner);
  const stale = holders(ids, loser, after);
  const say = paragraph(
    `Lunch is ${winner} on ${holders(ids, winner, after).length} of ${ids.length} screens.`,
    stale.length > 0 && `It is still ${loser} for ${listNames(stale, nameOf)}.`,
    stale.length === 0 && `The ${loser === 'sushi' ? 'later' : 'earlier'} write, ${loser}, was lost without an error.`,
    missing,
  );
  // A phone that locked during the partition still held the plan that it last reported.
  const heldBefore = (id: NodeId): MemberState => reportedPlan(id, before) ?? planOf(id, before);
  const frame = (caption: string, snapshot: Snapshot): Frame => ({
    say: caption,
    columns: [sides.sushi, sides.pizza].map((side) =>
      side
        .filter((id) => id !== projector)
        .map((id) => ({ id, state: snapshot === before ? heldBefore(id) : planOf(id, snapshot) })),
    ),
    isSplit: snapshot === before,
  });
  const isByRule = winner === 'pizza' && stale.length === 0;
  const ending = isByRule
    ? paragraph('After it heals, the higher writer ID wins the tie, and sushi is lost.', missing)
    : say;
  const counts = PLANS.map((plan) => `${plan} for ${ids.filter((id) => heldBefore(id) === plan).length}`).join(
    ' of you, and ',
  );
  return {
    say,
    // Only a wrong merge lets sushi win, and the missing nodes may yet reverse that.
    right: winner === 'pizza' || missing === '' ? PLANS.indexOf(winner) : undefined,
    replay: [frame(`During the partition, the replicas diverge: lunch is ${counts}.`, before), frame(ending, after)],
    partOf(id) {
      if (stale.includes(id)) return [`Your node had not switched to ${winner} by the end.`];
      if (planOf(id, after) === 'silent') return [`While your node was away, ${winner} won.`];
      if (heldBefore(id) === loser) return [`Your node held ${loser} during the partition. That write was lost.`];
      return heldBefore(id) === winner ? [`The other side's ${loser} was lost.`] : [];
    },
  };
}
