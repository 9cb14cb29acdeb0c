/**
 * Runs the node that the eight steps build. No other module can pass it an event, because any event may return effects
 * that an earlier `write` has queued, such as a suspicion's timer, and none of them may be lost.
 */
import type { GossipEvent, NodeId, NodeSetup, StoringNode, Update } from '../../../src/gossip/types.ts';
import type { Delta, Digest, RepairMessage, Version } from '../../../steps/07-anti-entropy/anti-entropy.ts';
import { createNode, encode, run, type Member } from '../../../steps/08-cluster/cluster.ts';
import { random } from './options.ts';
import { redundant } from './records.ts';
import type { Destination } from './transport.ts';

/** Where the node's effects go. Delays are in the steps' milliseconds. */
export interface StepHost {
  send(to: Destination, message: RepairMessage): void;
  after(delay: number, callback: () => void): () => void;
}

interface Limit {
  readonly update: Version;
  /** False until the rumor's next redundant push. */
  readonly isMuted: boolean;
}

export class StepRunner {
  readonly id: NodeId;
  readonly #setup: NodeSetup;
  readonly #host: StepHost;
  readonly #node: StoringNode<RepairMessage>;
  readonly #limits = new Map<string, Limit>();
  #member: Member | undefined;
  #listener: (from: NodeId, bytes: Uint8Array) => void = () => {};

  constructor(setup: NodeSetup, host: StepHost) {
    this.id = setup.id;
    this.#setup = setup;
    this.#host = host;
    this.#node = createNode(setup);
  }

  join(seeds: readonly string[]): void {
    this.#member = run(this.#node, {
      random,
      send: (to, bytes) => this.#send(to, JSON.parse(Buffer.from(bytes).toString())),
      after: (delay, callback) => this.#host.after(delay, callback),
      listen: (listener) => {
        this.#listener = listener;
      },
    });
    this.#member.join(seeds);
  }

  leave(): void {
    this.#member?.leave();
  }

  deliver(from: NodeId, message: RepairMessage): void {
    this.#listener(from, encode(message));
    if (message.type !== 'feedback' || this.#limitOn(message)?.isMuted !== false) return;
    if (message.news) this.#limits.delete(message.key);
    else this.mute(message);
  }

  read(key: string): Update | undefined {
    return this.#node.read(key);
  }

  write(update: Update): void {
    this.#node.write(update);
  }

  forget(key: string): void {
    this.#node.forget(key);
    this.#limits.delete(key);
  }

  isHot(key: string): boolean {
    const update = this.read(key);
    return update !== undefined && !this.#limitOn(update)?.isMuted && this.#node.isHot(key);
  }

  /** Keeps a rumor off the network, whether or not step 04 goes on pushing it. */
  mute(update: Version): void {
    this.#limits.set(update.key, { update, isMuted: true });
    // This only saves CPU time: step 04 scans its hot rumors on every write. It may ignore unsolicited feedback.
    for (let count = 0; count < this.#setup.k; count++) {
      this.#dispatch({ type: 'message', from: 0, message: redundant(update) });
    }
  }

  /** Mutes a rumor if its next push is redundant. If that push is news, step 04 carries on as usual. */
  muteIfRedundant(update: Version): void {
    this.#limits.set(update.key, { update, isMuted: false });
  }

  /** Call once per round. */
  tick(): void {
    for (const key of this.#limits.keys()) {
      if (!this.#node.isHot(key)) this.#limits.delete(key);
    }
  }

  /** Step 07 compares whole replicas, so a temporary one that holds only `updates` answers a partial digest. */
  answerDigest(from: NodeId, digest: Digest, updates: readonly Update[]): Delta[] {
    const replica = createNode({ ...this.#setup, members: [this.id] });
    for (const update of updates) replica.write(update);
    // Any other effect repeats one that the real node had when it stored these updates.
    return replica
      .handle({ type: 'message', from, message: digest })
      .flatMap((effect) => (effect.type === 'send' && effect.message.type === 'delta' ? [effect.message] : []));
  }

  #limitOn({ key, version, writer }: Version): Limit | undefined {
    const limit = this.#limits.get(key);
    return limit?.update.version === version && limit.update.writer === writer ? limit : undefined;
  }

  /** For the library's own events, which step 08 would mistake for a seed's reply. */
  #dispatch(event: GossipEvent<RepairMessage>): void {
    for (const effect of this.#node.handle(event)) {
      if (effect.type === 'send') this.#send(effect.to, effect.message);
      else this.#host.after(effect.after, () => this.#dispatch({ type: 'timer', id: effect.id }));
    }
  }

  #send(to: Destination, message: RepairMessage): void {
    if (message.type !== 'push' || typeof to === 'string') {
      this.#host.send(to, message);
      return;
    }
    const muted = message.updates.filter((update) => this.#limitOn(update)?.isMuted);
    const updates = message.updates.filter((update) => !this.#limitOn(update)?.isMuted);
    if (updates.length > 0) this.#host.send(to, { ...message, updates });
    if (muted.length === 0) return;
    // Reply as a peer that knows these rumors would, which makes every correct step 04 cool them.
    this.#host.after(0, () => {
      for (const update of muted) this.#dispatch({ type: 'message', from: to, message: redundant(update) });
    });
  }
}
