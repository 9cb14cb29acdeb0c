/**
 * Step 06: suspect first.
 *
 * A silent peer is suspect, and may deny it in time. What is said about a member is an ordinary update,
 * so your merge of step 03 decides which of two statements holds, and your step 04 spreads it.
 */
import type { Belief, Effect, GossipEvent, NodeId, NodeSetup, StoringNode, Update } from '../../src/gossip/types.ts';
import { createNode as createDetector, type Detector, type DetectorMessage } from '../05-failure-detection/failure-detection.ts';

/** Pings and acks may bring a statement along. */
export type SuspicionMessage = DetectorMessage & { readonly updates?: readonly Update[] };

/** What can be said about a member. Within one incarnation, the later one in this list wins. */
const STATES = ['alive', 'suspect', 'dead'] as const;
export type State = (typeof STATES)[number];

/** Numbers are exact up to 2^53 only. Nobody could deny what is said in a greater incarnation than this. */
const MOST_INCARNATIONS = 2 ** 50;

/**
 * The update that says that `member` is alive, suspect or dead. In incarnation 0, these have the versions 1, 2 and 3.
 * In incarnation 1 they have 4, 5 and 6, and so on. The writer is always `member`, so two nodes that make the same
 * accusation write the same update.
 */
export function statement(member: NodeId, incarnation: number, state: State): Update {
  // --- your code starts here: make a statement about a member ---
  throw new Error('TODO step 06: make a statement about a member');
  // --- your code ends here ---
}

class SuspicionNode implements StoringNode<SuspicionMessage> {
  readonly id: NodeId;
  readonly beliefs = new Map<NodeId, Belief>();
  private readonly setup: NodeSetup;
  /** Your node of step 05. It probes, and calls everybody but those that it was told to bury. */
  private readonly detector: Detector;
  /** `write` cannot return effects, so they wait here until `handle` returns. */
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
   * `peer` has not answered a probe, so it is now suspect in its current incarnation. Everybody should learn that,
   * and the peer first of all: that is what `pingOnce` is for, even if the peer was suspect before.
   *
   * `this.write` stores a statement, spreads it, and calls `hear` for you.
   */
  private suspect(peer: NodeId): Effect<SuspicionMessage>[] {
    // --- your code starts here: suspect a silent peer, and let it know ---
    throw new Error('TODO step 06: suspect a silent peer, and let it know');
    // --- your code ends here ---
  }

  /**
   * A suspect's time to deny is over. `version` is the version of the statement that made `peer` suspect. The peer is
   * now dead, unless that suspicion is out of date.
   */
  private condemn(peer: NodeId, version: number): Effect<SuspicionMessage>[] {
    // --- your code starts here: declare dead who has not denied ---
    throw new Error('TODO step 06: declare dead who has not denied');
    // --- your code ends here ---
  }

  /**
   * There is a new statement about `member`. If it calls you suspect or dead, deny it.
   *
   * If it is about a peer, update `beliefs`, which lists only suspect and dead peers. Your `detector` must keep
   * calling everybody but the dead: see its `bury` and `welcome`.
   *
   * A suspect has `setup.suspicionTimeout` to deny. Set a timer named by `timerId`: it will call `condemn`.
   */
  private hear(member: NodeId): Effect<SuspicionMessage>[] {
    // --- your code starts here: believe what holds about a member, or deny it ---
    throw new Error('TODO step 06: believe what holds about a member, or deny it');
    // --- your code ends here ---
  }

  /**
   * You are about to send a ping or an ack to the node `to`, and can attach one statement. A ping carries the newest
   * one about its receiver. An ack carries the newest one about you. There may be none.
   */
  private alongWith(type: 'ping' | 'ack', to: NodeId): Update | undefined {
    // --- your code starts here: say what travels with a ping, and with an ack ---
    throw new Error('TODO step 06: say what travels with a ping, and with an ack');
    // --- your code ends here ---
  }

  private react(event: GossipEvent<SuspicionMessage>): Effect<SuspicionMessage>[] {
    if (event.type === 'message') return this.receive(event.from, event.message);
    const [, peer, version] = (event.type === 'timer' && TIMER_ID.exec(event.id)) || [];
    return peer === undefined ? this.detector.handle(event) : this.condemn(Number(peer), Number(version));
  }

  /** Drops invalid statements, and merges the others. */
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

  /** Merges `updates`, and then calls `hear` once for each member whose statement has changed. */
  private hearing(updates: readonly Update[], takeIn: () => Effect<SuspicionMessage>[]): Effect<SuspicionMessage>[] {
    const members = new Set(updates.flatMap((update) => memberIn(update) ?? []));
    const before = new Map([...members].map((member) => [member, this.read(keyOf(member))?.version]));
    const effects = [...takeIn()];
    for (const [member, version] of before) if (this.read(keyOf(member))?.version !== version) effects.push(...this.hear(member));
    return effects;
  }

  /** A ping that waits for no ack: no probe has its number. */
  private pingOnce(to: NodeId): Effect<SuspicionMessage> {
    return { type: 'send', to, message: { type: 'ping', seq: -1, origin: this.id } };
  }

  /** The state of `member`. Without any statement, it is alive in incarnation 0. */
  private stateOf(member: NodeId): State {
    return (this.read(keyOf(member))?.value ?? 'alive') as State;
  }

  private versionOf(member: NodeId): number {
    return this.read(keyOf(member))?.version ?? 1;
  }

  private incarnationOf(member: NodeId): number {
    return incarnationIn(this.versionOf(member));
  }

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

/** The timer of a suspicion. It names the statement that it was set for. */
function timerId(member: NodeId, version: number): string {
  return `suspect ${member} ${version}`;
}

const TIMER_ID = /^suspect (\d+) (\d+)$/;

function keyOf(member: NodeId): string {
  return `member/${member}`;
}

const MEMBER = /^member\/(0|[1-9]\d*)$/;

/** Whom an update is about; undefined if it is no statement about a member. */
export function memberIn({ key }: Update): NodeId | undefined {
  const id = MEMBER.exec(key)?.[1];
  return id === undefined ? undefined : Number(id);
}

/** The versions of incarnation 0 are 1, 2 and 3, those of incarnation 1 are 4, 5 and 6, and so on. */
function incarnationIn(version: number): number {
  return Math.floor((version - 1) / 3);
}

/** A statement whose parts contradict each other, or that nobody could deny any more, is not believed. */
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
