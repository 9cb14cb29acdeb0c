import { expect } from 'vitest';
import { stopIfEndless } from '../../src/host/watchdog/cpu-limit.ts';
import { Epidemic } from '../../src/sim/epidemic.ts';
import { defineScenario } from '../../src/sim/scenario.ts';
import { run } from './run.ts';
import { numbered } from './show.ts';
import { oneNode, only } from './one-node.ts';
import { asRoutine } from './test-input.ts';

/** A solution that somebody is working on may not come back. */
const MOST_MILLISECONDS = 500;

/**
 * Runs of the solutions whose only use is that V8 has compiled the simulator, and what the tests bring
 * with them, by the time a learner's code is played. Where the solutions are left out, there are none.
 */
export async function warmUps(): Promise<(() => void)[]> {
  try {
    const decay = await import('../../solutions/04-rumor-decay/rumor-decay.ts');
    const detection = await import('../../solutions/05-failure-detection/failure-detection.ts');
    const spread = (seed: number): void => {
      const epidemic = new Epidemic(defineScenario({ nodes: 1000, rounds: 100, k: 1, seed }), decay.createNode);
      epidemic.simulation.run(() => epidemic.isOver);
    };
    const example = (): void => {
      const node = oneNode(detection.createNode);
      node.write({ key: 'color', value: 'red', version: 1, writer: 0 });
      for (let round = 0; round < 20; round++) {
        const [ping] = only('ping', node.round());
        asRoutine(() => expect(node.tell(ping!.to, { ...ping!.message, type: 'ack' })).toEqual([]));
        expect([ping]).toMatchObject([{ message: { type: 'ping' } }]);
        expect([ping]).toHaveLength(1);
      }
    };
    // A save may interrupt these, so what every step needs comes first.
    const plays = [
      ...numbered(6).map(() => example),
      ...numbered(12).map((seed) => () => spread(seed)),
      ...numbered(8).map((seed) => () => void run(5, detection.createNode, { seed })),
    ];
    return plays.map((play) => () => stopIfEndless(MOST_MILLISECONDS, play));
  } catch {
    return [];
  }
}
