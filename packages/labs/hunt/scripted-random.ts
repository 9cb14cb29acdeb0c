import type { NodeId, Random } from '../../../src/gossip/types.ts';
import { watchClass } from '../../../src/host/watchdog/leftovers.ts';

/** Only the first draws of an event are varied. The rest get their default values. */
const MAX_VARIED_DRAWS = 6;
/** Enough to cover every choice of peer. */
const MAX_VALUES_PER_DRAW = 8;
/** A draw from a larger range is meant to be unique. Varying it would cause collisions that are unrealistic. */
const UNIQUE_ABOVE = 1000;
/** No correct step needs this many draws, so the code must be retrying for a value that will never come. */
const MAX_DRAWS_PER_EVENT = 3000;
/** `next()` returns one of this many fractions, plus a small drift so that values do not repeat. */
const FRACTIONS = 4;
const DRIFT = 1e-4;

/**
 * A random number generator that the search controls. Unscripted draws cycle through 0, 1, 2, … so that every peer gets
 * picked. It records each draw's range, so that the search can try the alternatives.
 */
export class ScriptedRandom implements Random {
  #script: readonly number[] = [];
  #drawn: number[] = [];
  #bounds: number[] = [];
  /** Counts draws across events, so that the cycle continues where the last event left off. */
  #count: number;

  constructor(node: NodeId) {
    this.#count = node;
  }

  /** Starts a new event, whose first draws return the given values. */
  setScript(script: readonly number[]): void {
    this.#script = script;
    this.#drawn = [];
    this.#bounds = [];
  }

  // Arrow functions, as in `SeededRandom`, because step code may pass them as callbacks.
  readonly int = (bound: number): number => {
    if (!(bound > 1)) return 0;
    const index = this.#drawn.length;
    if (index >= MAX_DRAWS_PER_EVENT)
      throw new Error(`it drew more than ${MAX_DRAWS_PER_EVENT} random numbers for one event`);
    const drawn = (this.#script[index] ?? this.#count) % bound;
    this.#count++;
    this.#drawn.push(drawn);
    this.#bounds.push(bound > UNIQUE_ABOVE ? 0 : bound);
    return drawn;
  };

  readonly next = (): number => (this.int(FRACTIONS) + 0.5) / FRACTIONS + (this.#count % UNIQUE_ABOVE) * DRIFT;

  get drawn(): readonly number[] {
    return this.#drawn;
  }

  /** Scripts that repeat this event's draws up to one unscripted draw, and change that one. */
  alternatives(): number[][] {
    const alternatives: number[][] = [];
    for (let index = this.#script.length; index < Math.min(this.#drawn.length, MAX_VARIED_DRAWS); index++) {
      for (let drawn = 0; drawn < Math.min(this.#bounds[index]!, MAX_VALUES_PER_DRAW); drawn++) {
        if (drawn !== this.#drawn[index]) alternatives.push([...this.#drawn.slice(0, index), drawn]);
      }
    }
    return alternatives;
  }
}

watchClass(ScriptedRandom);
