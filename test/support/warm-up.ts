/** Exercises the simulator and the test helpers, so that V8 has compiled them before a learner saves. */
import { expect } from 'vitest';
import type { CreateNode } from '../../src/gossip/types.ts';
import { stopIfEndless } from '../../src/host/watchdog/cpu-limit.ts';
import { Epidemic } from '../../src/sim/epidemic.ts';
import { defineScenario } from '../../src/sim/scenario.ts';
import type { DetectorMessage } from '../../steps/05-failure-detection/failure-detection.ts';
import { oneNode, only } from './one-node.ts';
import { run } from './run.ts';
import { numbered } from './show.ts';
import { asRoutine } from './test-input.ts';

/** An author may be editing the solutions, so they can loop too. */
const MAX_SLICE_MS = 500;

/**
 * Returns a function that does the next few milliseconds of work, and says whether any is left. The slices are short
 * because a save has to wait for the one in progress. An edition without the solutions has no work.
 */
export async function prepareWarmUp(): Promise<() => boolean> {
  try {
    const decay = await import('../../solutions/04-rumor-decay/rumor-decay.ts');
    const detection = await import('../../solutions/05-failure-detection/failure-detection.ts');
    const work = slices(decay.createNode, detection.createNode);
    return () => !stopIfEndless(MAX_SLICE_MS, () => work.next()).done;
  } catch {
    return () => false;
  }
}

/** What every step needs comes first. */
function* slices(createSpreader: CreateNode, createDetector: CreateNode<DetectorMessage>): Generator<void> {
  for (let repeat = 0; repeat < 12; repeat++) yield* probes(createDetector);
  for (const seed of numbered(40)) {
    yield* spread(createSpreader, seed);
    run(5, createDetector, { seed, nodes: 6, rounds: 10, writes: [], faults: [] });
    yield;
  }
}

function* probes(createDetector: CreateNode<DetectorMessage>): Generator<void> {
  const node = oneNode(createDetector);
  node.write({ key: 'color', value: 'red', version: 1, writer: 0 });
  for (let round = 0; round < 20; round++) {
    const [ping] = only('ping', node.round());
    asRoutine(() => expect(node.tell(ping!.to, { ...ping!.message, type: 'ack' })).toEqual([]));
    expect([ping]).toMatchObject([{ message: { type: 'ping' } }]);
    expect([ping]).toHaveLength(1);
    yield;
  }
}

function* spread(createSpreader: CreateNode, seed: number): Generator<void> {
  const epidemic = new Epidemic(defineScenario({ nodes: 200, k: 1, seed }), createSpreader);
  for (let round = 0; round < 100 && !epidemic.isOver; round++) {
    epidemic.simulation.playRound();
    yield;
  }
}
