import type { NodeId, Random } from '../gossip/types.ts';
import type { LossReason } from '../host/node/trace.ts';
import { Links } from './link-faults.ts';
import type { Scenario } from './scenario.ts';

/** What becomes of a message: how many milliseconds it travels, or why it is lost. */
export type Fate = number | LossReason;

/** Decides what becomes of each message. It has a stream of randomness that nobody else draws from. */
export class Network {
  readonly #random: Random;
  readonly #loss: number;
  readonly #duplicate: number;
  readonly #least: number;
  readonly #most: number;
  readonly #losses: Links;
  readonly #latencies: Links;

  constructor(scenario: Scenario, random: Random) {
    this.#random = random;
    this.#loss = scenario.loss;
    this.#duplicate = scenario.duplicate;
    [this.#least, this.#most] =
      typeof scenario.latency === 'number' ? [scenario.latency, scenario.latency] : scenario.latency;
    const links = scenario.faults.filter((fault) => fault.type === 'link');
    this.#losses = new Links(links, 'loss');
    this.#latencies = new Links(links, 'latency');
  }

  /** The fate of a message that is sent at `now`. */
  fate(from: NodeId, to: NodeId, now: number): Fate {
    const loss = this.#losses.valueFor(from, to, now) ?? this.#loss;
    if (loss === 1) return this.#loss === 1 ? 'loss' : 'cut';
    if (loss > 0 && this.#random.next() < loss) return 'loss';
    return this.#travelTime(from, to, now);
  }

  /** Does a message that was not lost arrive twice? Then this is how many milliseconds the second copy travels. */
  secondCopy(from: NodeId, to: NodeId, now: number): number | undefined {
    // Without duplicates nothing is drawn, so that a run is what it was before there were any.
    if (this.#duplicate === 0 || this.#random.next() >= this.#duplicate) return undefined;
    return this.#travelTime(from, to, now);
  }

  #travelTime(from: NodeId, to: NodeId, now: number): number {
    const ofLink = this.#latencies.valueFor(from, to, now);
    if (ofLink !== undefined) return ofLink;
    return this.#least === this.#most ? this.#least : this.#least + this.#random.int(this.#most - this.#least + 1);
  }
}
