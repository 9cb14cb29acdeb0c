/** Emits the public events. They are deferred, so a listener never runs in the middle of a protocol step. */
import type { EventEmitter } from 'node:events';
import type { NodeId } from '../../../src/gossip/types.ts';
import type { Membership, Peer } from './membership.ts';
import type { Counters } from './stats.ts';
import type { Store } from './store.ts';

export interface Events {
  /** Another member has set a key, possibly before this one joined. The value is undefined after a deletion. */
  change: [key: string, value: string | undefined];
  /** Another member has joined, or its state has changed. */
  member: [peer: Peer];
}

export class Notifier {
  readonly #emitter: EventEmitter<Events>;
  readonly #membership: Membership;
  readonly #store: Store;
  readonly #counters: Counters;
  readonly #changedKeys = new Set<string>();
  readonly #changedMembers = new Set<NodeId>();
  readonly #reported = new Map<NodeId, Peer>();
  #isStarted = false;
  #isScheduled = false;

  constructor(emitter: EventEmitter<Events>, membership: Membership, store: Store, counters: Counters) {
    this.#emitter = emitter;
    this.#membership = membership;
    this.#store = store;
    this.#counters = counters;
  }

  /** Starts emitting, beginning with everything that has arrived so far. */
  start(): void {
    this.#isStarted = true;
    this.#schedule();
  }

  valueChanged(key: string): void {
    this.#changedKeys.add(key);
    this.#schedule();
  }

  /** Drops the pending event for a key that this member has just overwritten. */
  discard(key: string): void {
    this.#changedKeys.delete(key);
  }

  memberChanged(member: NodeId): void {
    this.#changedMembers.add(member);
    this.#schedule();
  }

  #schedule(): void {
    if (!this.#isStarted || this.#isScheduled) return;
    this.#isScheduled = true;
    queueMicrotask(() => this.#flush());
  }

  #flush(): void {
    this.#isScheduled = false;
    for (const key of this.#changedKeys) {
      this.#changedKeys.delete(key);
      this.#emitter.emit('change', key, this.#store.get(key));
    }
    for (const member of this.#changedMembers) {
      this.#changedMembers.delete(member);
      this.#report(member);
    }
  }

  #report(member: NodeId): void {
    const peer = this.#membership.describe(member);
    const previous = this.#reported.get(member);
    if (peer === undefined) {
      this.#reported.delete(member);
    } else if (peer.name !== previous?.name || peer.state !== previous.state) {
      this.#reported.set(member, peer);
      if (peer.state === 'dead' && (previous?.state === 'alive' || previous?.state === 'suspect'))
        this.#counters.deaths++;
      this.#emitter.emit('member', { ...peer });
    }
  }
}
