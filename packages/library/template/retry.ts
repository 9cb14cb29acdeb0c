/** Repeats a request over UDP for as long as the peer makes progress. Joining and leaving both rely on it. */
import type { NodeId } from '../../../src/gossip/types.ts';
import type { Context } from './context.ts';
import { waitUntil } from './timers.ts';

export const ATTEMPTS_PER_ROUND = 10;
/** Longer than the pause between the bursts of a bulk transfer, however short the round. */
const MIN_INTERVAL = 50;

export function retryInterval({ config }: Context): number {
  return Math.max(config.round / ATTEMPTS_PER_ROUND, MIN_INTERVAL);
}

export class Retry {
  readonly #context: Context;
  readonly #peer: NodeId;
  #hasProgressed = false;

  constructor(context: Context, peer: NodeId) {
    this.#context = context;
    this.#peer = peer;
  }

  noteProgress(): void {
    this.#hasProgressed = true;
  }

  /** Sends the request, and again whenever the peer falls silent. Resolves to false after a round of silence. */
  async until(isDone: () => boolean, request: () => void): Promise<boolean> {
    let attempts = 0;
    while (!isDone()) {
      if (this.#hasProgressed) {
        attempts = 0;
      } else if (!this.#context.outbox.hasBacklog(this.#peer)) {
        if (++attempts > ATTEMPTS_PER_ROUND) return false;
        request();
      }
      this.#hasProgressed = false;
      await waitUntil(isDone, retryInterval(this.#context));
    }
    return true;
  }
}
