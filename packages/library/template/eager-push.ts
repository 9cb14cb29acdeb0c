/**
 * Forwards a new rumor at once, instead of waiting for step 04's next round.
 *
 * Each member forwards it one time: to `fanout` random peers, which spreads it in O(log n) hops, and to its successor
 * in ID order, so that chance leaves nobody out. Step 04 and anti-entropy make up for lost packets.
 */
import type { NodeId } from '../../../src/gossip/types.ts';
import type { Context } from './context.ts';
import { eagerPush } from './records.ts';
import type { Timers } from './timers.ts';

/** A token bucket. Once sustained writes have emptied it, batches are further apart and go to one random peer less. */
const BURST_BATCHES = 16;
const TOKENS_PER_ROUND = 3;
/** The shortest time between two batches, in rounds. Rumors that arrive in between share a datagram. */
const BURST_GAP = 0.01;
const SUSTAINED_GAP = 0.05;

export class EagerPush {
  readonly #context: Context;
  readonly #timers: Timers;
  readonly #keys = new Set<string>();
  #tokens = BURST_BATCHES;
  #isScheduled = false;
  /** The local writes since the last look, or undefined after a whole gap without one. */
  #recentWrites: number | undefined;

  constructor(context: Context, timers: Timers) {
    this.#context = context;
    this.#timers = timers;
  }

  add(key: string): void {
    this.#keys.add(key);
    this.#schedule(0);
  }

  /** Sends an isolated write before it returns, in case the process exits next. Further writes join a batch. */
  addWrite(key: string): void {
    if (this.#recentWrites !== undefined) {
      this.#recentWrites++;
      return this.add(key);
    }
    this.#watchWrites();
    this.#keys.add(key);
    this.#flush();
    this.#context.outbox.flush();
  }

  #watchWrites(): void {
    this.#recentWrites = 0;
    this.#timers.after(this.#context.config.round * SUSTAINED_GAP, () => {
      if (this.#recentWrites === 0) this.#recentWrites = undefined;
      else this.#watchWrites();
    });
  }

  #schedule(delay: number): void {
    if (this.#isScheduled) return;
    this.#isScheduled = true;
    this.#timers.after(delay, () => {
      this.#isScheduled = false;
      this.#flush();
    });
  }

  #flush(): void {
    const { config, node, outbox } = this.#context;
    // Updates over the rumor budget are not hot.
    const updates = [...this.#keys].filter((key) => node.isHot(key)).map((key) => node.read(key)!);
    this.#keys.clear();
    if (updates.length === 0) return;
    const targets = this.#targets();
    if (targets.length === 0) return;
    for (const peer of targets) outbox.send(peer, eagerPush(peer, updates));
    for (const update of updates) node.muteIfRedundant(update);
    if (this.#tokens === BURST_BATCHES) this.#refillLater();
    if (this.#tokens > 0) this.#tokens--;
    this.#schedule(config.round * (this.#tokens > 0 ? BURST_GAP : SUSTAINED_GAP));
  }

  #refillLater(): void {
    this.#timers.after(this.#context.config.round / TOKENS_PER_ROUND, () => {
      if (++this.#tokens < BURST_BATCHES) this.#refillLater();
    });
  }

  #targets(): NodeId[] {
    const { config, node, membership } = this.#context;
    const ring = membership.livePeers().sort((a, b) => a - b);
    const successor = ring.find((peer) => peer > node.id) ?? ring[0];
    if (successor === undefined) return [];
    const count = this.#tokens > 1 ? config.fanout : Math.max(1, config.fanout - 1);
    const others = membership.randomLivePeers(count + 1).filter((peer) => peer !== successor);
    return [successor, ...others.slice(0, count)];
  }
}
