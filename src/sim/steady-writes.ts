/** Clients that keep writing, at the rate that a scenario's `writeRate` sets. */
import type { Schedule } from './kinds.ts';
import { hasSteadyWrites, type Scenario, type Write } from './scenario.ts';

/** The writes update these keys in turn. */
export const STEADY_KEYS: readonly string[] = Array.from({ length: 20 }, (_, index) => `service/${index}`);
/** Spreads the keys' owners over the cluster. */
const OWNER_STRIDE = 7;

/** The keys that a scenario writes, in order of first use, without repeats. */
export function writtenKeys(scenario: Scenario): string[] {
  return [...new Set([...scenario.writes.map(({ key }) => key), ...(hasSteadyWrites(scenario) ? STEADY_KEYS : [])])];
}

/** The steady writes of one round. Each key has one writer, and each write has the key's next version. */
export function steadyWritesIn(round: number, { writeRate, valueBytes, nodes }: Scenario): Write[] {
  const first = countUntil(round - 1, writeRate);
  return Array.from({ length: countUntil(round, writeRate) - first }, (_, offset) => {
    const index = (first + offset) % STEADY_KEYS.length;
    const version = 1 + Math.floor((first + offset) / STEADY_KEYS.length);
    const node = (index * OWNER_STRIDE) % nodes;
    return { round, node, key: STEADY_KEYS[index]!, value: 'x'.repeat(valueBytes), version };
  });
}

/** The number of writes in rounds 1 to `round`. */
function countUntil(round: number, rate: Schedule): number {
  const changes = typeof rate === 'number' ? [{ at: 1, value: rate }] : rate;
  let total = 0;
  for (const [index, { at, value }] of changes.entries()) {
    const end = Math.min(round + 1, changes[index + 1]?.at ?? Infinity);
    total += Math.max(0, end - at) * value;
  }
  // Without the margin, rounding errors would make 90 rounds at 0.7 only 62 writes.
  return Math.floor(total + 1e-6);
}
