import { TOO_MANY_EFFECTS } from '../../host/node/validate-effects.ts';
import { refuse } from '../../sim/checks.ts';
import { MOST_NODES } from '../../sim/knobs.ts';
import { firstRoundOver, workOf } from '../../sim/membership-load.ts';
import { hasSteadyWrites, type Scenario } from '../../sim/scenario.ts';
import { UsageError } from '../../platform/refusal.ts';
import { standardScenario } from '../content/step-runs.ts';
import { kindOf, labelOf, type Step } from '../content/step.ts';
import { busiestRound } from './busiest-round.ts';
import { checkKeys } from './key-limits.ts';

const MAX_SENDS = TOO_MANY_EFFECTS - 1;
/** In step 01, every node sends in every round. A small fanout is allowed at any cluster size. */
const [MAX_SENDS_PER_ROUND, ALWAYS_ALLOWED] = [5_000_000, 20];
/** A rumor often reaches every node before they all send at once, so later steps allow a larger fanout. */
const ALWAYS_FOR_RUMORS = 50;
/** This limit and the next three keep a run within 2 GB. */
const MAX_NODES = 500_000;
/** Each node keeps a full membership list at 8 bytes per entry, and round-robin copies a second one every round. */
const MAX_MEMBERS = { 'round-robin': 6_000, random: 10_000 };
/** Each node of step 09 has its own copy of the step's modules. */
const MAX_ISOLATED_NODES = 4_000;
/** Nodes times rounds, for a protocol that never falls silent. A small cluster's recording has every message. */
const MAX_NODE_ROUNDS = { small: 2_000_000, large: 20_000_000 };
const SMALL_CLUSTER = 200;

/** An application may write a key for each request, and every node gossips every key. */
const MAX_APPLICATION_NODES = 200;

/** An overload spreads a rumor about every member, and none of them cools. */
const MAX_LOADED_NODES = 200;

/** Is some ping sure to go unanswered, so that all proxies are asked? */
function losesPings({ nodes, loss, rounds, faults }: Scenario): boolean {
  return nodes * loss * rounds > 10 || faults.some(({ type, at }) => type === 'crash' && at + 5 < rounds);
}

/** Rejects a run that exceeds the fixed limits. playback/too-large.ts handles runs that prove too large at runtime. */
export function checkSize(step: Step, scenario: Scenario): void {
  const { nodes, fanout, writes } = scenario;
  if (kindOf(step).hasApplications && nodes > MAX_APPLICATION_NODES) {
    refuse('nodes', nodes, `at most ${MAX_APPLICATION_NODES} in step ${step.number}`);
  }
  if (nodes > MAX_LOADED_NODES && (scenario.bandwidth !== Infinity || hasSteadyWrites(scenario))) {
    refuse('nodes', nodes, `at most ${MAX_LOADED_NODES} with a bandwidth limit or a write rate`);
  }
  const isPicker = kindOf(step).picksPeers;
  checkMemory(step, scenario);
  const hasTraffic = isPicker || writes.length > 0;
  if (hasTraffic && Math.min(fanout, nodes - 1) > MAX_SENDS) refuse('fanout', fanout, `at most ${MAX_SENDS}`);
  const maxFanout = Math.max(ALWAYS_ALLOWED, Math.floor(MAX_SENDS_PER_ROUND / nodes));
  if (isPicker && fanout > maxFanout && nodes > maxFanout) {
    refuse('fanout', fanout, `at most ${maxFanout} with ${nodes} nodes in step 01`);
  }
  if (!isPicker && fanout > Math.max(maxFanout, ALWAYS_FOR_RUMORS) && busiestRound(scenario) > MAX_SENDS_PER_ROUND) {
    refuse('fanout', fanout, `at most ${Math.max(maxFanout, ALWAYS_FOR_RUMORS)} with ${nodes} nodes`);
  }
  if (!isPicker) checkKeys(step, scenario);
  if (step.membership !== true) return;
  if (Math.min(scenario.proxies, nodes - 2) > MAX_SENDS && losesPings(scenario)) {
    refuse('proxies', scenario.proxies, `at most ${MAX_SENDS}`);
  }
  checkMemberRumors(scenario);
}

/** The simulator's own range is wider than that of any step, so its message would name a size that is refused too. */
export function checkNodeRange(step: Step, nodes: number): void {
  if (Number.isNaN(nodes) || (Number.isInteger(nodes) && nodes >= 2 && nodes <= MOST_NODES)) return;
  refuse('nodes', nodes, `an integer from 2 to ${maxNodesOf(step)} in step ${labelOf(step.number)}`);
}

function maxNodesOf(step: Step): number {
  if (kindOf(step).hasApplications) return MAX_APPLICATION_NODES;
  if (kindOf(step).hasLevels) return MAX_ISOLATED_NODES;
  return step.membership === true ? MAX_MEMBERS[standardScenario(step).probeOrder] : MAX_NODES;
}

function checkMemory(step: Step, { nodes, rounds, probeOrder }: Scenario): void {
  const maxMembers = MAX_MEMBERS[probeOrder];
  if (step.membership === true && nodes > maxMembers) {
    refuse('nodes', nodes, `at most ${maxMembers} from step 05 on, where each node keeps a full membership list`);
  }
  if (kindOf(step).hasLevels && nodes > MAX_ISOLATED_NODES) {
    refuse('nodes', nodes, `at most ${MAX_ISOLATED_NODES} in step 09`);
  }
  if (nodes > MAX_NODES) refuse('nodes', nodes, `at most ${MAX_NODES}`);
  if ((step.membership === true || kindOf(step).picksPeers) && rounds > maxRoundsFor(nodes)) {
    refuse('rounds', rounds, `at most ${maxRoundsFor(nodes)} with ${nodes} nodes`);
  }
}

/** `--min-rounds` keeps a run going that would otherwise end by itself. */
export function checkMinRounds({ nodes, rounds }: Scenario, minRounds: number): void {
  if (Math.min(rounds, minRounds) <= maxRoundsFor(nodes)) return;
  throw new UsageError(`--min-rounds ${minRounds}: expected at most ${maxRoundsFor(nodes)} with ${nodes} nodes`);
}

function maxRoundsFor(nodes: number): number {
  return Math.floor(MAX_NODE_ROUNDS[nodes <= SMALL_CLUSTER ? 'small' : 'large'] / nodes);
}

/** About what 400 nodes do in a round when there is a rumor about each of them. */
const MAX_WORK = 150_000_000;

function checkMemberRumors(scenario: Scenario): void {
  const round = firstRoundOver(MAX_WORK, scenario);
  if (round === undefined) return;
  const { nodes, fanout } = scenario;
  let max = 2;
  while (workOf((max + 1) * Math.min(fanout, max), max + 1) <= MAX_WORK) max++;
  throw new UsageError(
    `this run is too large: by round ${round}, its ${nodes} nodes would spread too many membership updates; ` +
      `use fewer faults or at most ${max} nodes`,
  );
}
