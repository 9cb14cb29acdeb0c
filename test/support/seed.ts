import { SeededRandom } from '../../src/host/node/random.ts';
import { named } from './transcript.ts';

/**
 * A test that passes under some seeds only has passed by luck. RUMOR_OUTER_SEED moves the seeds of
 * all tests of the steps, so that everything can be run again under others: `7` under that one,
 * `1-100` under each of a hundred.
 */
const [FIRST = 0, LAST = FIRST] = (process.env.RUMOR_OUTER_SEED ?? '0').split('-').map(Number);
let outer = FIRST;

/** More than any test uses, so that no two outer seeds share one. */
const APART = 100_000;

/** The seed that stands for number `n`: `n` itself, as long as nobody moves the seeds. */
export function seed(n: number): number {
  return outer * APART + n;
}

/** Seeds for as many runs. */
export function seeds(count: number): number[] {
  return Array.from({ length: count }, (_, n) => seed(n));
}

/** A stream of random numbers of its own. */
export function seeded(n: number): SeededRandom {
  return named(`seeded(${n})`, new SeededRandom(seed(n)));
}

/**
 * Runs a test under every outer seed. It fails when it fails under all of them, with what it said
 * under the first; a verdict that changes with the seed is a failure of its own.
 */
export function underEachOuterSeed<F extends { readonly error: unknown }>(attempt: () => F | undefined): F | undefined {
  const failures = new Map<number, F>();
  for (outer = FIRST; outer <= LAST; outer++) {
    const failure = attempt();
    if (failure !== undefined) failures.set(outer, failure);
  }
  // A failed test is repeated to record its events, and needs the same seeds.
  outer = FIRST;
  const [first] = failures;
  if (first === undefined || failures.size === LAST - FIRST + 1) return first?.[1];
  const message = `the result depends on the seed: fails for ${failures.size} of the outer seeds ${FIRST} to ${LAST}, starting with ${first[0]}`;
  return { ...first[1], error: new Error(message, { cause: first[1].error }) };
}
