import { refuse } from '../../sim/checks.ts';
import { workOf } from '../../sim/member-rumors.ts';
import type { Scenario } from '../../sim/scenario.ts';
import type { Step } from '../content/steps.ts';
import { busiestRound } from './busiest-round.ts';

type Writes = Scenario['writes'];

/** Each push copies all that a node spreads. A small group can carry more keys, up to so many copies in all. */
const [MOST_KEYS, MOST_COPIES] = [5_000, 300_000];
/** In a large group, fewer: the calls of one round carry at most so many keys. */
const MOST_CARRIED = 4_000_000;
const ROUNDS_TO_SPREAD = 10;
/** Where each update is answered, the work grows with the square of the keys that are hot together. */
export const MOST_AT_ONCE = 1_500;
/** Keys that are written within so many rounds are hot together. */
const TOGETHER = 3;
/** An estimate of the work at which a round of the reference gets too slow. */
const MOST_WORK = 600_000_000;

/** Refuses a run with more keys than its nodes can spread. */
export function checkKeys(step: Step, scenario: Scenario): void {
  const { nodes, writes, rounds, decay } = scenario;
  const spreading = writes.filter(({ round }) => round + ROUNDS_TO_SPREAD <= rounds);
  const cools = step.settings.includes('decay') || step.entry === 'replica';
  const isAnswered = cools && !decay.startsWith('blind');
  if (isAnswered) checkOneRound(spreading, scenario);
  const all = new Set(spreading.map(({ key }) => key)).size;
  const mostKeys = Math.max(MOST_KEYS, Math.floor(MOST_COPIES / nodes));
  if (all > mostKeys) refuse('the number of keys that spread', all, `at most ${mostKeys} with ${nodes} nodes`);
  // With a large fanout, the writes of the last rounds get far too.
  for (const some of [spreading, writes]) checkBusiestRound(some, scenario, cools, isAnswered);
}

function checkBusiestRound(writes: Writes, scenario: Scenario, cools: boolean, isAnswered: boolean): void {
  const { nodes, fanout } = scenario;
  const { keys, calls } = busiestSpan(writes, cools ? TOGETHER : Infinity, scenario);
  let most = Math.min(keys, Math.ceil(MOST_CARRIED / calls));
  if (isAnswered) while (workOf(calls, most) > MOST_WORK) most--;
  if (keys === most) return;
  const what = cools ? `written within ${TOGETHER} rounds` : 'that spread';
  refuse(`the number of keys ${what}`, keys, `at most ${most} with ${nodes} nodes and fanout ${fanout}`);
}

function checkOneRound(spreading: Writes, scenario: Scenario): void {
  const { writes, rounds } = scenario;
  // A short run can carry more keys, but not many more once they have begun to spread.
  const inShortRun = busiestSpan(
    writes.filter(({ round }) => round < rounds),
    1,
    scenario,
  ).keys;
  const atOnce = inShortRun > MOST_KEYS ? inShortRun : busiestSpan(spreading, 1, scenario).keys;
  if (atOnce > MOST_AT_ONCE) {
    const allowed = `at most ${MOST_AT_ONCE} from step 04 on, or ${MOST_KEYS} in the last ${ROUNDS_TO_SPREAD} rounds`;
    refuse('the number of keys written in one round', atOnce, allowed);
  }
}

/** The most keys that are written within so many rounds, and how many calls of one round then carry them. */
function busiestSpan(writes: Writes, length: number, scenario: Scenario): { keys: number; calls: number } {
  const inOrder = writes.toSorted((a, b) => a.round - b.round);
  const counts = new Map<string, number>();
  let [keys, first] = [0, 0];
  let last: Writes = [];
  for (const write of inOrder) {
    counts.set(write.key, (counts.get(write.key) ?? 0) + 1);
    for (; inOrder[first]!.round + length <= write.round; first++) {
      const { key } = inOrder[first]!;
      if (counts.get(key) === 1) counts.delete(key);
      else counts.set(key, counts.get(key)! - 1);
    }
    if (counts.size > keys) [keys, last] = [counts.size, [write]];
  }
  return { keys, calls: busiestRound({ ...scenario, writes: last }) };
}
