/** Runs a level of step 09 as a test, and explains its first violation. */
import { type CreateReplica } from '../../src/course/challenge/json-node.ts';
import { createLevel, type Level, type Period } from '../../src/course/challenge/levels.ts';
import {
  runLevel,
  totalBytes,
  type LevelResult,
  type Usage,
  type Violation,
} from '../../src/course/challenge/run-level.ts';
import type { Update } from '../../src/gossip/types.ts';
import { stopIfEndless } from '../../src/host/watchdog/cpu-limit.ts';
import { patienceSeconds } from '../../src/runner/tests/heartbeat.ts';
import type { Scenario } from '../../src/sim/scenario.ts';
import { seed } from './seed.ts';
import { explained, type Explanation } from './step-test.ts';
import { updateText } from '../../src/host/node/notation.ts';

export function ensureLevel(number: number, createReplica: CreateReplica, seeds: readonly number[] = [1, 2, 3]): void {
  for (const levelSeed of seeds.map(seed)) {
    const level = createLevel(number, levelSeed);
    const result = runLevel(level, createReplica, {
      stopAtViolation: true,
      // The time limit applies per round, so a wasteful design is not mistaken for an infinite loop.
      guard: (work) => stopIfEndless(patienceSeconds() * 1000, work),
    });
    const [violation] = result.violations;
    if (violation === undefined) continue;
    throw explained({
      ...explain(violation, level, result),
      picture: pictureOf(violation, level, result),
      replay: () => replayCommand(number, level, violation),
    });
  }
}

function explain(violation: Violation, { deadline, maxBytes, idle }: Level, result: LevelResult): Explanation {
  switch (violation.kind) {
    case 'stale': {
      const { node, actual, expected, checkpoint } = violation;
      return {
        did: `left node ${node} with ${describe(actual)} for key ${JSON.stringify(expected.key)}`,
        expected: `${describe(expected)} within ${deadline} rounds after ${checkpoint.after}`,
        because: checkpoint.because,
      };
    }
    case 'bytes': {
      const { node, usage } = violation;
      return {
        did: `sent ${Math.ceil(totalBytes(usage) / 1000)} kB from node ${node}: ${shares(usage)}`,
        expected: `at most ${maxBytes! / 1000} kB from any one node`,
        because: 'the values total only 50 kB, and each node needs each value only once',
      };
    }
    case 'idle':
      return {
        did: `sent ${Math.ceil(result.idleBytes)} bytes per node per idle round: ${shares(violation.usage)}`,
        expected: `at most ${idle!.maxBytes}, averaged over rounds ${idle!.periods.map(rangeOf).join(' and ')}`,
        because:
          differingSummaries(violation.usage, idle!.maxBytes, result) ??
          'the replicas already match, and confirming that should be cheap even with 300 keys',
      };
  }
}

/** Applies if the costliest messages answer small ones, which differed although the replicas did not. */
function differingSummaries(usage: Usage, budget: number, { equalAt, idleRequests }: LevelResult): string | undefined {
  const [reply] = largestTypes(usage)[0]!;
  const [first, second] = idleRequests.get(reply) ?? [];
  if (first === undefined || second === undefined || first.json.length > budget) return undefined;
  return (
    `the replicas were equal from round ${equalAt}, yet their "${first.type}" messages differed, and got "${reply}" ` +
    'replies. Do equal replicas compare as equal, in whatever order their keys arrived?'
  );
}

function pictureOf(
  violation: Violation,
  { maxBytes, idle, scenario }: Level,
  { traffic, equalAt }: LevelResult,
): Explanation['picture'] {
  if (violation.kind === 'stale') return undefined;
  const isIdle = violation.kind === 'idle';
  const rounds = traffic.map((nodes) => (isIdle ? nodes : [nodes[violation.node]!]));
  const series = largestTypes(violation.usage).map(([type]) => ({
    type,
    bytes: rounds.map((nodes) =>
      Math.round(nodes.reduce((sum, usage) => sum + (usage.get(type) ?? 0), 0) / nodes.length),
    ),
  }));
  const limits = isIdle
    ? { sender: 'the average node', budget: idle!.maxBytes, budgetFrom: idle!.periods[0]!.from }
    : { sender: `node ${violation.node}`, budget: Math.round(maxBytes! / scenario.rounds), budgetFrom: 1 };
  return { traffic: { ...limits, series, equalAt } };
}

function rangeOf({ from, to }: Period): string {
  return `${from} to ${to}`;
}

function describe(update: Update | undefined): string {
  return update === undefined ? 'no value' : updateText(update);
}

/** The three message types that used the most bytes. */
function largestTypes(usage: Usage): [type: string, bytes: number][] {
  return [...usage].sort((a, b) => b[1] - a[1]).slice(0, 3);
}

function shares(usage: Usage): string {
  return largestTypes(usage)
    .map(([type, bytes]) => `${Math.round((100 * bytes) / totalBytes(usage))}% in "${type}" messages`)
    .join(', ');
}

function replayCommand(number: number, { scenario }: Level, violation: Violation): string {
  const flags = [`--level ${number}`];
  if (scenario.seed !== 1) flags.push(`--seed ${scenario.seed}`);
  if (violation.kind === 'stale') {
    flags.push(keyFlag(scenario, violation.expected.key), `--round ${divergedIn(scenario, violation)}`);
  } else {
    flags.push(`--round ${violation.round}`);
  }
  if (violation.kind !== 'idle') flags.push(`--node ${violation.node}`);
  return `node rumor play 9 ${flags.join(' ')}`;
}

/** No quoting works in every shell, so a key with special characters is named by its position. */
function keyFlag({ writes }: Scenario, key: string): string {
  if (/^\w[\w:./-]*$/.test(key)) return `--key ${key}`;
  return `--key-index ${[...new Set(writes.map((write) => write.key))].indexOf(key)}`;
}

/** The round of the winning write, or of the restart in which the stale node lost it. */
function divergedIn({ writes, faults }: Scenario, { round, node, expected }: Violation & { kind: 'stale' }): number {
  const { key, version, writer } = expected;
  const winning = writes.find((write) => write.key === key && write.version === version && write.node === writer)!;
  const restarts = faults.filter((fault) => fault.type === 'restart' && fault.node === node && fault.at <= round);
  return Math.max(winning.round, ...restarts.map(({ at }) => at));
}
