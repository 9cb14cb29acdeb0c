/** Follows this member's own probes from the outside, because the steps do not report how they end. */
import type { RepairMessage } from '../../../steps/07-anti-entropy/anti-entropy.ts';
import type { Context } from './context.ts';
import type { Timers } from './timers.ts';
import type { Destination } from './transport.ts';

export class ProbeMonitor {
  readonly #context: Context;
  readonly #timers: Timers;
  /** For each probe without an ack, by sequence number, a function that cancels its deadline. */
  readonly #open = new Map<number, () => void>();

  constructor(context: Context, timers: Timers) {
    this.#context = context;
    this.#timers = timers;
  }

  sent(to: Destination, message: RepairMessage): void {
    const { config, node, clock, transport } = this.#context;
    if (message.type !== 'ping' || message.origin !== node.id || typeof to === 'string') return;
    const { seq } = message;
    if (this.#open.has(seq)) return;
    const fail = (): void => {
      this.#open.delete(seq);
      transport.tally.counters.probesFailed++;
    };
    this.#open.set(seq, this.#timers.after(config.round, fail));
    clock.probing(to);
  }

  received(message: RepairMessage): void {
    if (message.type !== 'ack' || message.origin !== this.#context.node.id) return;
    this.#open.get(message.seq)?.();
    this.#open.delete(message.seq);
  }
}
