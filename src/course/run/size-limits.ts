import { TOO_MANY_EFFECTS } from '../../host/answer.ts';
import { ROUND } from '../../host/round.ts';
import { refuse } from '../../sim/checks.ts';
import { firstRoundOver, workOf } from '../../sim/member-rumors.ts';
import type { Scenario } from '../../sim/scenario.ts';
import { pushCurve } from '../../sim/theory.ts';
import { UsageError } from '../../terminal/usage.ts';
import { FIRST_WITH_MEMBERS, type Step } from '../steps.ts';

const MOST_CALLS = TOO_MANY_EFFECTS - 1;
/** In step 01 every node calls from the first round on. Even the largest group may try a small fanout. */
const [MOST_CALLS_A_ROUND, ALWAYS_ALLOWED] = [5_000_000, 20];
/** A rumor often reaches everybody before all nodes call at once, so later steps allow more. */
const ALWAYS_FOR_RUMORS = 50;
/**
 * Each node keeps a list of all, at 8 bytes an entry, and for round-robin a second one that is copied each round.
 * Beyond this, the lists fill the 4 GB of a recording.
 */
const MOST_MEMBERS = { 'round-robin': 13_000, random: 22_000 };
/** Each push copies all that a node spreads. A small group can carry more keys, up to so many copies in all. */
const [MOST_KEYS, MOST_COPIES] = [5_000, 300_000];
const ROUNDS_TO_SPREAD = 10;
/** Where each update is answered, the work grows with the square of the keys that are hot together. */
export const MOST_AT_ONCE = 1_500;
const FIRST_WITH_ANSWERS = 4;

function mostKeysInOneRound(writes: Scenario['writes']): number {
  const byRound = new Map<number, Set<string>>();
  for (const { round, key } of writes) byRound.set(round, (byRound.get(round) ?? new Set<string>()).add(key));
  return [...byRound.values()].reduce((most, { size }) => Math.max(most, size), 0);
}

/** At least so many calls are made in one round before everybody knows. */
function busiestRound({ nodes, fanout, loss, latency, rounds, writes: [write], faults }: Scenario): number {
  if (write === undefined) return 0;
  // A few crashes hardly slow a rumor down. After any other fault, it may never get far.
  const areFew = faults.length <= nodes / 100;
  const matter = faults.filter((each) => !areFew || each.type === 'link' || each.node === write.node);
  const last = matter.reduce((first, { at }) => Math.min(first, at - 1), rounds);
  const roundsAHop = 1 + Math.floor(Math.max(...[latency].flat()) / ROUND);
  const hops = Math.floor((last - write.round) / roundsAHop);
  const knowing = pushCurve(nodes, fanout, loss, hops).filter((count) => count < nodes - 1);
  // However rumors cool, whoever has just heard one makes their calls.
  return knowing.reduce((most, count, i) => Math.max(most, ((count - (knowing[i - 1] ?? 0)) * fanout) / roundsAHop), 0);
}

/** Is some ping sure to go unanswered, so that all proxies are asked? */
function losesPings({ nodes, loss, rounds, faults }: Scenario): boolean {
  return nodes * loss * rounds > 10 || faults.some(({ type, at }) => type === 'crash' && at + 5 < rounds);
}

/** Refuses a run past the stated limits. Whether a smaller one is too large, recording/too-large.ts finds out. */
export function checkSize({ number }: Step, scenario: Scenario): void {
  const { nodes, fanout, writes, rounds, probeOrder } = scenario;
  const spreading = writes.filter(({ round }) => round + ROUNDS_TO_SPREAD <= rounds);
  // A short run can carry more keys, but not many more once they have begun to spread.
  const inShortRun = mostKeysInOneRound(writes.filter(({ round }) => round < rounds));
  const atOnce = inShortRun > MOST_KEYS ? inShortRun : mostKeysInOneRound(spreading);
  if (number >= FIRST_WITH_ANSWERS && atOnce > MOST_AT_ONCE) {
    const allowed = `at most ${MOST_AT_ONCE} from step 04 on, or ${MOST_KEYS} in the last ${ROUNDS_TO_SPREAD} rounds`;
    refuse('the number of keys written in one round', atOnce, allowed);
  }
  const keys = new Set(spreading.map(({ key }) => key)).size;
  const mostKeys = Math.max(MOST_KEYS, Math.floor(MOST_COPIES / nodes));
  if (number > 1 && keys > mostKeys) {
    refuse('the number of keys that spread', keys, `at most ${mostKeys} with ${nodes} nodes`);
  }
  const hasCalls = number === 1 || writes.length > 0;
  if (hasCalls && Math.min(fanout, nodes - 1) > MOST_CALLS) refuse('fanout', fanout, `at most ${MOST_CALLS}`);
  const mostFanout = Math.max(ALWAYS_ALLOWED, Math.floor(MOST_CALLS_A_ROUND / nodes));
  if (number === 1 && fanout > mostFanout && nodes > mostFanout) {
    refuse('fanout', fanout, `at most ${mostFanout} with ${nodes} nodes in step 01`);
  }
  if (number > 1 && fanout > Math.max(mostFanout, ALWAYS_FOR_RUMORS) && busiestRound(scenario) > MOST_CALLS_A_ROUND) {
    refuse('fanout', fanout, `at most ${Math.max(mostFanout, ALWAYS_FOR_RUMORS)} with ${nodes} nodes`);
  }
  if (number < FIRST_WITH_MEMBERS) return;
  if (Math.min(scenario.proxies, nodes - 2) > MOST_CALLS && losesPings(scenario)) {
    refuse('proxies', scenario.proxies, `at most ${MOST_CALLS}`);
  }
  const mostNodes = MOST_MEMBERS[probeOrder];
  if (nodes > mostNodes) {
    refuse('nodes', nodes, `at most ${mostNodes} from step 05 on, where each node keeps a list of all others`);
  }
  checkMemberRumors(scenario);
}

/** About what 400 nodes do in a round when there is a rumor about each of them. */
const MOST_WORK = 150_000_000;

function checkMemberRumors(scenario: Scenario): void {
  const round = firstRoundOver(MOST_WORK, scenario);
  if (round === undefined) return;
  const { nodes, fanout } = scenario;
  let most = 2;
  while (workOf((most + 1) * Math.min(fanout, most), most + 1) <= MOST_WORK) most++;
  throw new UsageError(
    `this run is too large: by round ${round}, its ${nodes} nodes would spread too many rumors about who is dead; ` +
      `take fewer faults, or at most ${most} nodes`,
  );
}
