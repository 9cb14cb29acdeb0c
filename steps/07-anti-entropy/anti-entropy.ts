/**
 * Step 07: anti-entropy.
 *
 * Every few rounds, a node syncs its whole state with one peer, and both end up with the newer updates. This repairs
 * whatever rumor mongering missed.
 */
import type { Belief, Effect, GossipEvent, NodeId, NodeSetup, StoringNode, Update } from '../../src/gossip/types.ts';
import { selectPeers } from '../01-peer-selection/select-peers.ts';
import { isNewer } from '../03-merge/merge.ts';
import { createNode as createSuspicionNode, memberIn, type SuspicionMessage } from '../06-suspicion/suspicion.ts';

/** An update without its value. */
export type Version = Pick<Update, 'key' | 'version' | 'writer'>;
/** "This is what I know": one entry for each key. */
export type Digest = { readonly type: 'digest'; readonly versions: readonly Version[] };
/** "Here are my newer `updates`. Please send me yours for the `wanted` keys." */
export type Delta = { readonly type: 'delta'; readonly updates: readonly Update[]; readonly wanted: readonly string[] };
export type RepairMessage = SuspicionMessage | Digest | Delta;

/** The value of a tombstone: an update that marks its key as deleted. */
const DELETED = '';

class RepairNode implements StoringNode<RepairMessage> {
  readonly id: NodeId;
  private readonly setup: NodeSetup;
  /** Your node from step 06. Its `write` merges an update, acts on it, and spreads it if it is new. */
  private readonly node: StoringNode<SuspicionMessage>;
  /** The current round number. */
  private round = 0;
  /** The round in which this node first saw each tombstone. */
  private readonly since = new WeakMap<Update, number>();

  constructor(setup: NodeSetup) {
    this.id = setup.id;
    this.setup = setup;
    this.node = createSuspicionNode(setup);
  }

  handle(event: GossipEvent<RepairMessage>): Effect<RepairMessage>[] {
    switch (event.type) {
      case 'round':
        this.round++;
        this.forgetTheOld();
        return [...this.node.handle(event), ...this.repair()];
      case 'message':
        return this.receive(event.from, event.message);
      case 'timer':
        return this.node.handle(event);
    }
  }

  /**
   * Return the updates that this node offers in a sync. A peer must be able to get any update that it has missed.
   *
   * You can use `this.node.readAll`.
   *
   * Bonus task: an update with the value `DELETED` is a tombstone, which marks its key as deleted. It is offered only
   * while its age, `this.ageOf`, is at most `this.setup.graceRounds`.
   */
  private offered(): Update[] {
    // --- your code starts here: list the updates to sync ---
    throw new Error('TODO step 07: list the updates to sync');
    // --- your code ends here ---
  }

  /**
   * This runs once per round. Every `this.setup.repairEvery` rounds, start a sync: send one random peer a digest of
   * what you offer. Once the network works again, any two running nodes must eventually sync, whatever happened
   * before.
   *
   * You can use `selectPeers`, `this.beliefs`, `this.everybody`, `this.offered` and `this.round`.
   */
  private repair(): Effect<RepairMessage>[] {
    // --- your code starts here: send a digest when a sync is due ---
    throw new Error('TODO step 07: send a digest when a sync is due');
    // --- your code ends here ---
  }

  /**
   * Given a peer's digest, return the offered `updates` that the peer needs, and the keys that are `wanted` from it.
   * Transfer nothing that would not be news to the other side.
   *
   * You can use `newer`, `this.node.read` and `this.offered`.
   */
  private compare(versions: readonly Version[]): { readonly updates: Update[]; readonly wanted: string[] } {
    // --- your code starts here: find where each replica is behind ---
    throw new Error('TODO step 07: find where each replica is behind');
    // --- your code ends here ---
  }

  /**
   * Continue a sync, replying only with deltas. When it ends, both nodes hold the newer update for every key. It takes
   * at most three messages, and only the digest if the nodes already match. Neither node remembers a sync between its
   * messages, and either may have restarted in between.
   *
   * You can use `this.compare`, `this.delta`, `this.node.read` and `this.node.write`.
   */
  private answer(from: NodeId, message: Digest | Delta): Effect<RepairMessage>[] {
    // --- your code starts here: continue a sync ---
    throw new Error('TODO step 07: continue a sync');
    // --- your code ends here ---
  }

  /**
   * Return the effects that get `updates` and `wanted` to node `to`, in one delta. Send no message that has nothing to
   * say, and never let two nodes share an update object.
   *
   * Bonus task: only `this.setup.budget` updates fit in a message. Send each writer's lowest versions first.
   */
  private delta(to: NodeId, updates: readonly Update[], wanted: readonly string[]): Effect<RepairMessage>[] {
    // --- your code starts here: send a delta ---
    throw new Error('TODO step 07: send a delta');
    // --- your code ends here ---
  }

  private receive(from: NodeId, message: RepairMessage): Effect<RepairMessage>[] {
    if (message.type === 'digest' || message.type === 'delta') return this.answer(from, message);
    return this.node.handle({ type: 'message', from, message });
  }

  /** Every member this node has heard of, including itself. */
  private everybody(): NodeId[] {
    return [...new Set([...this.setup.members, ...this.node.readAll().flatMap((update) => memberIn(update) ?? [])])];
  }

  /** How many rounds this node has held a tombstone. */
  private ageOf(certificate: Update): number {
    return this.round - (this.since.get(certificate) ?? this.round);
  }

  /**
   * Drops a tombstone after twice `this.setup.graceRounds`. If we dropped it sooner, peers that still offer it would
   * send it straight back.
   */
  private forgetTheOld(): void {
    for (const update of this.node.readAll()) {
      if (update.value !== DELETED) continue;
      if (!this.since.has(update)) this.since.set(update, this.round);
      if (this.ageOf(update) > 2 * this.setup.graceRounds) this.node.forget(update.key);
    }
  }

  write(update: Update): void {
    this.node.write(update);
  }

  read(key: string): Update | undefined {
    return this.node.read(key);
  }

  readAll(): Update[] {
    return this.node.readAll();
  }

  forget(key: string): void {
    this.node.forget(key);
  }

  isHot(key: string): boolean {
    return this.node.isHot(key);
  }

  get beliefs(): ReadonlyMap<NodeId, Belief> {
    return this.node.beliefs ?? new Map();
  }
}

/** Your `isNewer` from step 03, for digest entries. It ignores values, so empty ones will do. */
function newer(one: Version, other: Version | undefined): boolean {
  return isNewer({ ...one, value: '' }, other && { ...other, value: '' });
}

export function createNode(setup: NodeSetup): StoringNode<RepairMessage> {
  return new RepairNode(setup);
}
