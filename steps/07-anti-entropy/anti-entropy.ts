/**
 * Step 07: nothing is missed for ever.
 *
 * Now and then a node compares all that it knows with one other, who need not be alive as far as it
 * knows. Both end up with what is newer. This is anti-entropy; it finds what rumors have missed.
 */
import type { Belief, Effect, GossipEvent, NodeId, NodeSetup, StoringNode, Update } from '../../src/gossip/types.ts';
import { selectPeers } from '../01-peer-selection/select-peers.ts';
import { isNewer } from '../03-merge/merge.ts';
import { createNode as createSuspicionNode, memberIn, type SuspicionMessage } from '../06-suspicion/suspicion.ts';

/** Which version of a key a node knows. The value has stayed at home. */
export type Version = Pick<Update, 'key' | 'version' | 'writer'>;
/** "This is what I know", an entry a key. */
export type Digest = { readonly type: 'digest'; readonly versions: readonly Version[] };
/** "This is newer here, and of these keys I want yours." */
export type Delta = { readonly type: 'delta'; readonly updates: readonly Update[]; readonly wanted: readonly string[] };
export type RepairMessage = SuspicionMessage | Digest | Delta;

/** The value of a death certificate: the update that deletes a key. */
const DELETED = '';

class RepairNode implements StoringNode<RepairMessage> {
  readonly id: NodeId;
  private readonly setup: NodeSetup;
  /** Your node of step 06. What is written to it is merged, believed or denied, and spread if it was news. */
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
   * What takes part in a comparison: all that this node knows.
   *
   * Further task: an update with the value `DELETED` is a death certificate. It deletes a key, and takes part until
   * it is older than `setup.graceRounds`.
   */
  private offered(): Update[] {
    // --- your code starts here: say what takes part in a comparison ---
    throw new Error('TODO step 07: say what takes part in a comparison');
    // --- your code ends here ---
  }

  /**
   * A round has begun. Every `setup.repairEvery` rounds, begin a comparison: send a digest of what you offer to
   * one member. It may be any of `everybody()`. The dead should hear, too, what is said about them.
   */
  private repair(): Effect<RepairMessage>[] {
    // --- your code starts here: send a digest when it is time ---
    throw new Error('TODO step 07: send a digest when it is time');
    // --- your code ends here ---
  }

  /**
   * Somebody has sent a digest. Which updates that you offer are newer than theirs, or new to them? And of which
   * keys do they have something newer than you know?
   */
  private compare(versions: readonly Version[]): { readonly updates: Update[]; readonly wanted: string[] } {
    // --- your code starts here: find what is newer here, and what is newer there ---
    throw new Error('TODO step 07: find what is newer here, and what is newer there');
    // --- your code ends here ---
  }

  /**
   * A digest is answered with what `compare` finds. A delta brings updates, and wants some of yours. Take its updates
   * in first, then send the ones it wants. Ask for nothing in return, so that the exchange ends.
   */
  private answer(from: NodeId, message: Digest | Delta): Effect<RepairMessage>[] {
    // --- your code starts here: answer a digest, take a delta in ---
    throw new Error('TODO step 07: answer a digest, take a delta in');
    // --- your code ends here ---
  }

  /**
   * One delta to `to`, with copies of the updates. None if there is nothing to say.
   *
   * Further task: only `setup.budget` updates fit. The lowest versions go first, so that nobody gets a writer's
   * later update without the earlier ones.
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
   * A death certificate is offered up to the age of `setup.graceRounds`, and kept up to twice that. If it was
   * forgotten while others still offer it, it would come back from them, and never quite disappear.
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
