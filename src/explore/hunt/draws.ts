import type { NodeId, Random } from '../../gossip/types.ts';

/** So many draws of one event are varied; the rest go as usual. */
const MOST_VARIED = 6;
/** So many values of one draw are tried. That covers every choice of a peer. */
const MOST_VALUES = 8;
/** A draw from more values is meant to be unique. Varying it would make it repeat, which chance almost never does. */
const UNIQUE_ABOVE = 1000;
/** Nothing here needs as many for one event: whoever draws on and on waits for what never comes. */
const MOST = 3000;
/** `next()` is near one of so many fractions, and drifts a little so that it does not repeat. */
const FRACTIONS = 4;
const DRIFT = 1e-4;

/**
 * Chance, as the search wants it. What it does not prescribe goes round, 0, 1, 2 …, so that every peer gets its
 * turn; and it hears how many other ways there would have been.
 */
export class Draws implements Random {
  #wanted: readonly number[] = [];
  #drawn: number[] = [];
  #of: number[] = [];
  /** All draws of this node so far, so that its next event goes on where this one ended. */
  #count: number;

  constructor(node: NodeId) {
    this.#count = node;
  }

  /** From now on, these come first. */
  prescribe(wanted: readonly number[]): void {
    this.#wanted = wanted;
    this.#drawn = [];
    this.#of = [];
  }

  // Arrow functions, as in `SeededRandom`: a step may pass them on.
  readonly int = (below: number): number => {
    if (!(below > 1)) return 0;
    const at = this.#drawn.length;
    if (at >= MOST) throw new Error(`it drew more than ${MOST} random numbers for one event`);
    const drawn = (this.#wanted[at] ?? this.#count) % below;
    this.#count++;
    this.#drawn.push(drawn);
    this.#of.push(below > UNIQUE_ABOVE ? 0 : below);
    return drawn;
  };

  readonly next = (): number => (this.int(FRACTIONS) + 0.5) / FRACTIONS + (this.#count % UNIQUE_ABOVE) * DRIFT;

  get drawn(): readonly number[] {
    return this.#drawn;
  }

  /** Other draws that begin like these and differ in one that was not prescribed. */
  others(): number[][] {
    const others: number[][] = [];
    for (let at = this.#wanted.length; at < Math.min(this.#drawn.length, MOST_VARIED); at++) {
      for (let drawn = 0; drawn < Math.min(this.#of[at]!, MOST_VALUES); drawn++) {
        if (drawn !== this.#drawn[at]) others.push([...this.#drawn.slice(0, at), drawn]);
      }
    }
    return others;
  }
}
