import { TOO_MANY_EFFECTS } from '../../host/node/validate-effects.ts';
import { refuse } from '../../sim/checks.ts';
import { firstRoundOver, workOf } from '../../sim/member-rumors.ts';
import type { Scenario } from '../../sim/scenario.ts';
import { UsageError } from '../../terminal/usage.ts';
import type { Step } from '../content/steps.ts';
import { busiestRound } from './busiest-round.ts';
import { checkKeys } from './key-limits.ts';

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

/** Is some ping sure to go unanswered, so that all proxies are asked? */
function losesPings({ nodes, loss, rounds, faults }: Scenario): boolean {
  return nodes * loss * rounds > 10 || faults.some(({ type, at }) => type === 'crash' && at + 5 < rounds);
}

/** Refuses a run past the stated limits. Whether a smaller one is too large, playback/too-large.ts finds out. */
export function checkSize(step: Step, scenario: Scenario): void {
  const { nodes, fanout, writes, probeOrder } = scenario;
  const isPicker = step.entry === 'picker';
  const hasCalls = isPicker || writes.length > 0;
  if (hasCalls && Math.min(fanout, nodes - 1) > MOST_CALLS) refuse('fanout', fanout, `at most ${MOST_CALLS}`);
  const mostFanout = Math.max(ALWAYS_ALLOWED, Math.floor(MOST_CALLS_A_ROUND / nodes));
  if (isPicker && fanout > mostFanout && nodes > mostFanout) {
    refuse('fanout', fanout, `at most ${mostFanout} with ${nodes} nodes in step 01`);
  }
  if (!isPicker && fanout > Math.max(mostFanout, ALWAYS_FOR_RUMORS) && busiestRound(scenario) > MOST_CALLS_A_ROUND) {
    refuse('fanout', fanout, `at most ${Math.max(mostFanout, ALWAYS_FOR_RUMORS)} with ${nodes} nodes`);
  }
  if (!isPicker) checkKeys(step, scenario);
  if (step.membership !== true) return;
  if (Math.min(scenario.proxies, nodes - 2) > MOST_CALLS && losesPings(scenario)) {
    refuse('proxies', scenario.proxies, `at most ${MOST_CALLS}`);
  }
  const mostNodes = MOST_MEMBERS[probeOrder];
  if (nodes > mostNodes) {
    refuse('nodes', nodes, `at most ${mostNodes} from step 05 on, where each node keeps a full membership list`);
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
    `this run is too large: by round ${round}, its ${nodes} nodes would spread too many membership updates; ` +
      `use fewer faults or at most ${most} nodes`,
  );
}
