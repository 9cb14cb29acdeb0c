import { expect } from 'vitest';
import type { Random } from '../../../src/gossip/types.ts';
import { SeededRandom } from '../../../src/host/node/random.ts';
import { beat } from '../../../src/runner/tests/heartbeat.ts';
import { refuse, ScenarioError, wholeNumber } from '../../../src/sim/checks.ts';
import { reportFailures, setLatestRun } from './failure-report.ts';
import { named } from '../transcript.ts';

const MAX_SEEDS = 10_000;
/** The simulator numbers its own streams from 0, so a test's choices are independent of the network's. */
const TEST_STREAM = 2 ** 30;

let current = 1;
/** Each seed renews a test's CPU time, so only this count can end an infinite loop around `forEachSeed`. */
const seedsByTest = new Map<string, number>();

export function defaultSeed(): number {
  return current;
}

/**
 * Runs `body` with the seeds 1 to `count`, and stops at the first failure. Inside it, `createCluster`, `driveNode` and
 * `createRandom` use that seed by default.
 */
export function forEachSeed(count: number, body: (seed: number) => void): void {
  wholeNumber('forEachSeed: count', count, 1, MAX_SEEDS);
  if (typeof body !== 'function') refuse('forEachSeed: body', body, 'a function');
  reportFailures('forEachSeed');
  const title = expect.getState().currentTestName ?? '';
  const total = (seedsByTest.get(title) ?? 0) + count;
  if (total > MAX_SEEDS) throw new ScenarioError(`forEachSeed: a test is limited to ${MAX_SEEDS} seeds in all`);
  seedsByTest.set(title, total);
  const outer = current;
  try {
    for (let seed = 1; seed <= count; seed++) {
      current = seed;
      beat(title);
      setLatestRun(() => ({ seed }));
      const result: unknown = body(seed);
      if (result instanceof Promise) throw new ScenarioError('forEachSeed: remove async; simulations are synchronous');
    }
    setLatestRun(undefined);
  } finally {
    current = outer;
  }
}

/** A seeded generator, to pass to `selectPeers` or to choose faults with. */
export function createRandom(seed: number = current): Random {
  wholeNumber('createRandom: seed', seed, 0, Number.MAX_SAFE_INTEGER);
  return named(`createRandom(${seed})`, new SeededRandom(seed, TEST_STREAM));
}
