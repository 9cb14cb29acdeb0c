/**
 * Limits how much application data is hot at once. Step 04 pushes every hot rumor in every round, so thousands of
 * writes would crowd out the probes. Updates over the budget are left to anti-entropy, which sends only differences.
 */
import type { Update } from '../../../src/gossip/types.ts';
import type { StepRunner } from './step-runner.ts';

/** In characters of JSON. */
const BUDGET = 12_000;

export class RumorBudget {
  readonly #node: StepRunner;
  readonly #costs = new Map<string, number>();
  #spent = 0;

  constructor(node: StepRunner) {
    this.#node = node;
  }

  /** Charges a newly stored update to the budget. If it doesn't fit, mutes its rumor and returns false. */
  admit(update: Update): boolean {
    this.#release(update.key);
    const cost = JSON.stringify(update).length;
    if (this.#spent + cost > BUDGET) {
      this.#node.mute(update);
      return false;
    }
    this.#costs.set(update.key, cost);
    this.#spent += cost;
    return true;
  }

  hotCount(): number {
    return [...this.#costs.keys()].filter((key) => this.#node.isHot(key)).length;
  }

  /** Call once per round. */
  tick(): void {
    for (const key of this.#costs.keys()) {
      if (!this.#node.isHot(key)) this.#release(key);
    }
  }

  #release(key: string): void {
    this.#spent -= this.#costs.get(key) ?? 0;
    this.#costs.delete(key);
  }
}
