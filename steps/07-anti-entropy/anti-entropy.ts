/**
 * Step 07: nothing is missed for ever.
 *
 * Now and then a node compares all that it knows with one peer, and both end up with the newer updates. This is
 * anti-entropy: it finds what rumors have missed.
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

/** The value of a death certificate: the update that deletes a key. */
const DELETED = '';

class RepairNode implements StoringNode<RepairMessage> {
  readonly id: NodeId;
  private readonly setup: NodeSetup;
  /** Your node of step 06. Its `write` merges an update, acts on it, and spreads it if it is news. */
  private readonly node: StoringNode<SuspicionMessage>;
  /** The number of the present round. */
  private round = 0;
  /** The rounds in which this node got to know of death certificates. */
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
   * The updates that you compare with a peer: all that this node knows.
   *
   * Further task: an update with the value `DELETED` marks its key as deleted, and is called a death certificate.
   * Leave it out once its `ageOf` is more than `setup.graceRounds`.
   */
  private offered(): Update[] {
    // --- your code starts here: say what takes part in a comparison ---
    throw new Error('TODO step 07: say what takes part in a comparison');
    // --- your code ends here ---
  }

  /**
   * A round has begun. Every `setup.repairEvery` rounds, send a digest of `offered()` to one random peer. Choose from
   * `everybody()`, which includes the peers that you believe dead.
   */
  private repair(): Effect<RepairMessage>[] {
    // --- your code starts here: send a digest when it is time ---
    throw new Error('TODO step 07: send a digest when it is time');
    // --- your code ends here ---
  }

  /**
   * Compares a peer's digest with what you know. `updates` are those of `offered()` where the peer is behind you.
   * `wanted` are the keys where you are behind the peer. Not having a key at all counts as being behind.
   */
  private compare(versions: readonly Version[]): { readonly updates: Update[]; readonly wanted: string[] } {
    // --- your code starts here: find what is newer here, and what is newer there ---
    throw new Error('TODO step 07: find what is newer here, and what is newer there');
    // --- your code ends here ---
  }

  /**
   * Answer a digest with a `delta` of what `compare` finds. When you get a delta, take its updates in first, then
   * send the ones it wants. Ask for nothing in return, so that the exchange ends.
   */
  private answer(from: NodeId, message: Digest | Delta): Effect<RepairMessage>[] {
    // --- your code starts here: answer a digest, take a delta in ---
    throw new Error('TODO step 07: answer a digest, take a delta in');
    // --- your code ends here ---
  }

  /**
   * Sends one delta, with copies of the updates. If both lists are empty, sends nothing.
   *
   * Further task: only `setup.budget` updates fit. Send those with the lowest versions.
   */
  private delta(to: NodeId, updates: readonly Update[], wanted: readonly string[]): Effect<RepairMessage>[] {
    // --- your code starts here: send what there is to say ---
    throw new Error('TODO step 07: send what there is to say');
    // --- your code ends here ---
  }

  private receive(from: NodeId, message: RepairMessage): Effect<RepairMessage>[] {
    if (message.type === 'digest' || message.type === 'delta') return this.answer(from, message);
    return this.node.handle({ type: 'message', from, message });
  }

  /** All members that this node has heard of: itself, the living and the dead. */
  private everybody(): NodeId[] {
    return [...new Set([...this.setup.members, ...this.node.readAll().flatMap((update) => memberIn(update) ?? [])])];
  }

  /** For how many rounds this node has known a death certificate. */
  private ageOf(certificate: Update): number {
    return this.round - (this.since.get(certificate) ?? this.round);
  }

  /**
   * Forgets a death certificate after twice `setup.graceRounds`. If we forgot it sooner, peers that still offer it
   * would send it back to us.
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

/** Your `isNewer` of step 03, for versions without their values: it does not look at those. */
function newer(one: Version, other: Version | undefined): boolean {
  return isNewer({ ...one, value: '' }, other && { ...other, value: '' });
}

export function createNode(setup: NodeSetup): StoringNode<RepairMessage> {
  return new RepairNode(setup);
}
