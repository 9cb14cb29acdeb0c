import { refuse } from '../../sim/checks.ts';
import { workOf } from '../../sim/membership-load.ts';
import type { Scenario } from '../../sim/scenario.ts';
import { kindOf, type Step } from '../content/step.ts';
import { busiestRound } from './busiest-round.ts';

type Writes = Scenario['writes'];

/** Each push copies all hot keys. A small cluster may exceed the key limit, up to a total number of copies. */
const [MAX_KEYS, MAX_COPIES] = [5_000, 300_000];
/** The limit on keys in all of one round's pushes, which constrains large clusters. */
const MAX_KEYS_SENT = 4_000_000;
const ROUNDS_TO_SPREAD = 10;
/** With feedback for each update, the work is quadratic in the number of hot keys. */
export const MAX_HOT_KEYS = 1_500;
/** Keys written within this many rounds are hot at the same time. */
const HOT_WINDOW = 3;
/** An estimate of the work at which a round of the reference gets too slow. */
const MAX_WORK = 600_000_000;

/** Refuses a run with more keys than its nodes can spread. */
export function checkKeys(step: Step, scenario: Scenario): void {
  const { nodes, writes, rounds, decay } = scenario;
  const spreading = writes.filter(({ round }) => round + ROUNDS_TO_SPREAD <= rounds);
  const cools = step.settings.includes('decay') || kindOf(step).sendsJson;
  const hasFeedback = cools && !decay.startsWith('blind');
  if (hasFeedback) checkOneRound(spreading, scenario);
  const all = new Set(spreading.map(({ key }) => key)).size;
  const maxKeys = Math.max(MAX_KEYS, Math.floor(MAX_COPIES / nodes));
  if (all > maxKeys) refuse('the number of keys that spread', all, `at most ${maxKeys} with ${nodes} nodes`);
  // With a large fanout, the writes of the last rounds get far too.
  for (const some of [spreading, writes]) checkBusiestRound(some, scenario, cools, hasFeedback);
}

function checkBusiestRound(writes: Writes, scenario: Scenario, cools: boolean, hasFeedback: boolean): void {
  const { nodes, fanout } = scenario;
  const { keys, calls } = busiestSpan(writes, cools ? HOT_WINDOW : Infinity, scenario);
  let max = Math.min(keys, Math.ceil(MAX_KEYS_SENT / calls));
  if (hasFeedback) while (workOf(calls, max) > MAX_WORK) max--;
  if (keys === max) return;
  const what = cools ? `written within ${HOT_WINDOW} rounds` : 'that spread';
  refuse(`the number of keys ${what}`, keys, `at most ${max} with ${nodes} nodes and fanout ${fanout}`);
}

function checkOneRound(spreading: Writes, scenario: Scenario): void {
  const { writes, rounds } = scenario;
  // A short run can carry more keys, but not many more once they have begun to spread.
  const inShortRun = busiestSpan(
    writes.filter(({ round }) => round < rounds),
    1,
    scenario,
  ).keys;
  const atOnce = inShortRun > MAX_KEYS ? inShortRun : busiestSpan(spreading, 1, scenario).keys;
  if (atOnce > MAX_HOT_KEYS) {
    const allowed = `at most ${MAX_HOT_KEYS} from step 04 on, or ${MAX_KEYS} in the last ${ROUNDS_TO_SPREAD} rounds`;
    refuse('the number of keys written in one round', atOnce, allowed);
  }
}

/** The most keys written in any window of `length` rounds, and the peak pushes per round that carry them. */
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
