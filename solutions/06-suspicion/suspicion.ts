/**
 * Step 06: suspicion.
 *
 * A peer that fails a probe becomes suspect and has time to refute that. Membership updates are ordinary updates, so
 * your `merge` from step 03 picks the winner and your step 04 spreads it.
 *
 * Each gap builds on the last in this order: `statement`, `hear`, `alongWith`, `suspect`, `condemn`.
 */
import type { Belief, Effect, GossipEvent, NodeId, NodeSetup, StoringNode, Update } from '../../src/gossip/types.ts';
import { createNode as createDetector, type Detector, type DetectorMessage } from '../05-failure-detection/failure-detection.ts';

/** Pings and acks can piggyback a membership update. */
export type SuspicionMessage = DetectorMessage & { readonly updates?: readonly Update[] };

/** A member's possible states. Within one incarnation, later entries override earlier ones. */
const STATES = ['alive', 'suspect', 'dead'] as const;
export type State = (typeof STATES)[number];

/** Caps incarnations so that versions stay exact (below 2^53). Otherwise a suspicion could be irrefutable. */
const MOST_INCARNATIONS = 2 ** 50;

/**
 * Build the update that gives `member` a state. Alive, suspect and dead are versions 1, 2 and 3 in incarnation 0, then
 * 4, 5 and 6, and so on. Its value is the state, and its writer is always `member`, whichever node builds it.
 *
 * You can use `keyOf` and `STATES`.
 */
export function statement(member: NodeId, incarnation: number, state: State): Update {
  // --- your code starts here: build a membership update ---
  const version = 3 * incarnation + STATES.indexOf(state) + 1;
  return { key: keyOf(member), value: state, version, writer: member };
  // --- your code ends here ---
}

class SuspicionNode implements StoringNode<SuspicionMessage> {
  readonly id: NodeId;
  /** The suspect and dead peers. The detector has a separate map, so its `bury` and `welcome` do not change this one. */
  readonly beliefs = new Map<NodeId, Belief>();
  private readonly setup: NodeSetup;
  /** Your node from step 05. It probes and gossips with every peer that `bury` has not removed. */
  private readonly detector: Detector;
  /** `write` can't return effects, so they are queued here until `handle` returns. */
  private readonly waiting: Effect<SuspicionMessage>[] = [];

  constructor(setup: NodeSetup) {
    this.id = setup.id;
    this.setup = setup;
    this.detector = createDetector(setup, (peer) => this.suspect(peer));
  }

  handle(event: GossipEvent<SuspicionMessage>): Effect<SuspicionMessage>[] {
    const effects = this.react(event);
    return [...effects, ...this.waiting.splice(0)].map((effect) => {
      if (effect.type !== 'send' || (effect.message.type !== 'ping' && effect.message.type !== 'ack')) return effect;
      const said = this.alongWith(effect.message.type, effect.to);
      return said === undefined ? effect : { ...effect, message: { ...effect.message, updates: [{ ...said }] } };
    });
  }

  /**
   * `peer` has failed a probe, but it may only be slow. Every node must come to see it as suspect. The peer itself
   * must find out at once, even if it was suspect already: tell it with a ping, so that its ack brings the refutation
   * back.
   *
   * You can use `statement`, `this.incarnationOf`, `this.pingOnce` and `this.write`, which calls your `hear`.
   */
  private suspect(peer: NodeId): Effect<SuspicionMessage>[] {
    // --- your code starts here: suspect the peer and notify it ---
    // Optional: a simulated crash loses this node's timers, so each further failed probe starts another one.
    const timers = this.stateOf(peer) === 'suspect' ? this.hear(peer) : [];
    this.write(statement(peer, this.incarnationOf(peer), 'suspect'));
    return [...timers, this.pingOnce(peer)];
    // --- your code ends here ---
  }

  /**
   * The timer for the suspicion with this `version` has fired, and much may have happened since it was set. A peer
   * that never refuted that suspicion must end up dead on every node. One that did must not be harmed. Only a node
   * itself may raise its incarnation.
   *
   * You can use `statement`, `this.incarnationOf`, `this.stateOf`, `this.versionOf` and `this.write`.
   */
  private condemn(peer: NodeId, version: number): Effect<SuspicionMessage>[] {
    // --- your code starts here: handle the end of a suspicion timeout ---
    if (this.versionOf(peer) !== version) return [];
    this.write(statement(peer, this.incarnationOf(peer), 'dead'));
    return [];
    // --- your code ends here ---
  }

  /**
   * A new update about `member` has been stored. Act on it:
   * - If it says that this node is suspect or dead, refute it: every node must come to see this node as alive, in its
   *   next incarnation. The other duties apply only to peers.
   * - Record a suspect or dead peer in `this.beliefs`, and remove a live one.
   * - The detector must stop contacting a dead peer, and must contact any other.
   * - Give a suspect peer `this.setup.suspicionTimeout` to refute. A timer named with `timerId` calls `condemn`.
   *
   * You can use `statement`, `this.detector.bury`, `this.detector.welcome`, `this.incarnationOf`, `this.stateOf`,
   * `this.versionOf` and `this.write`.
   */
  private hear(member: NodeId): Effect<SuspicionMessage>[] {
    // --- your code starts here: react to a new membership update ---
    const state = this.stateOf(member);
    if (member === this.id) {
      if (state !== 'alive') this.write(statement(member, this.incarnationOf(member) + 1, 'alive'));
      return [];
    }
    if (state === 'alive') this.beliefs.delete(member);
    else this.beliefs.set(member, state);
    if (state === 'dead') this.detector.bury(member);
    else this.detector.welcome(member);
    if (state !== 'suspect') return [];
    return [{ type: 'timer', id: timerId(member, this.versionOf(member)), after: this.setup.suspicionTimeout }];
    // --- your code ends here ---
  }

  /**
   * Return the one stored membership update to piggyback on a ping or ack to node `to`, or undefined if there is none.
   * A single ping and its ack must be enough for a suspect or dead node to find out, and for its accuser to hear the
   * refutation.
   *
   * You can use `keyOf`, `this.id` and `this.read`.
   */
  private alongWith(type: 'ping' | 'ack', to: NodeId): Update | undefined {
    // --- your code starts here: pick the update to piggyback ---
    return this.read(keyOf(type === 'ping' ? to : this.id));
    // --- your code ends here ---
  }

  private react(event: GossipEvent<SuspicionMessage>): Effect<SuspicionMessage>[] {
    if (event.type === 'message') return this.receive(event.from, event.message);
    const [, peer, version] = (event.type === 'timer' && TIMER_ID.exec(event.id)) || [];
    return peer === undefined ? this.detector.handle(event) : this.condemn(Number(peer), Number(version));
  }

  /** Drops invalid membership updates and merges the rest. */
  private receive(from: NodeId, message: SuspicionMessage): Effect<SuspicionMessage>[] {
    if (message.updates === undefined) return this.detector.handle({ type: 'message', from, message });
    const sound = message.updates.filter(isSound);
    if (message.type === 'push') {
      return this.hearing(sound, () => this.detector.handle({ type: 'message', from, message: { ...message, updates: sound } }));
    }
    for (const update of sound) this.write(update);
    const { updates: _, ...bare } = message;
    return this.detector.handle({ type: 'message', from, message: bare });
  }

  /** Merges `updates`, then calls `hear` once for each member whose stored update has changed. */
  private hearing(updates: readonly Update[], takeIn: () => Effect<SuspicionMessage>[]): Effect<SuspicionMessage>[] {
    const members = new Set(updates.flatMap((update) => memberIn(update) ?? []));
    const before = new Map([...members].map((member) => [member, this.read(keyOf(member))?.version]));
    const effects = [...takeIn()];
    for (const [member, version] of before) if (this.read(keyOf(member))?.version !== version) effects.push(...this.hear(member));
    return effects;
  }

  /** A ping outside any probe. Its ack ends no probe, but the refutation that it carries is stored as usual. */
  private pingOnce(to: NodeId): Effect<SuspicionMessage> {
    return { type: 'send', to, message: { type: 'ping', seq: -1, origin: this.id } };
  }

  /** The state of `member`. With no update on record, it is alive in incarnation 0. */
  private stateOf(member: NodeId): State {
    return (this.read(keyOf(member))?.value ?? 'alive') as State;
  }

  private versionOf(member: NodeId): number {
    return this.read(keyOf(member))?.version ?? 1;
  }

  private incarnationOf(member: NodeId): number {
    return incarnationIn(this.versionOf(member));
  }

  /** Stores an update if it is newer, spreads it, and calls `hear`. */
  write(update: Update): void {
    if (!isSound(update)) return;
    const effects = this.hearing([update], () => {
      this.detector.write(update);
      return [];
    });
    this.waiting.push(...effects);
  }

  read(key: string): Update | undefined {
    return this.detector.read(key);
  }

  readAll(): Update[] {
    return this.detector.readAll();
  }

  forget(key: string): void {
    this.detector.forget(key);
  }

  isHot(key: string): boolean {
    return this.detector.isHot(key);
  }
}

/** The timer ID for a suspicion. It identifies the update that started the timeout. */
function timerId(member: NodeId, version: number): string {
  return `suspect ${member} ${version}`;
}

const TIMER_ID = /^suspect (\d+) (\d+)$/;

function keyOf(member: NodeId): string {
  return `member/${member}`;
}

const MEMBER = /^member\/(0|[1-9]\d*)$/;

/** The member that an update is about; undefined if it isn't a membership update. */
export function memberIn({ key }: Update): NodeId | undefined {
  const id = MEMBER.exec(key)?.[1];
  return id === undefined ? undefined : Number(id);
}

/** Incarnation 0 has versions 1, 2 and 3, incarnation 1 has 4, 5 and 6, and so on. */
function incarnationIn(version: number): number {
  return Math.floor((version - 1) / 3);
}

/** Rejects a membership update whose fields are inconsistent or whose incarnation is too high to refute. */
function isSound(update: Update): boolean {
  const member = memberIn(update);
  if (member === undefined) return true;
  const { value, version, writer } = update;
  if (!Number.isSafeInteger(version) || version < 1) return false;
  const most = value === 'alive' ? MOST_INCARNATIONS : MOST_INCARNATIONS - 1;
  return writer === member && value === STATES[(version - 1) % 3] && incarnationIn(version) <= most;
}

export function createNode(setup: NodeSetup): StoringNode<SuspicionMessage> {
  return new SuspicionNode(setup);
}
