/**
 * Step 05: failure detection.
 *
 * Each round, a node probes one peer with a ping. If the ack is late, it tries an indirect probe through proxies. With
 * no ack by the next round, it declares the peer dead and spreads that as a rumor, using your step 04.
 */
import type { Belief, Effect, GossipEvent, NodeId, NodeSetup, Random, StoringNode, Update } from '../../src/gossip/types.ts';
import { selectPeers } from '../01-peer-selection/select-peers.ts';
import type { Push } from '../02-push/push.ts';
import { createNode as createRumorNode, type Feedback } from '../04-rumor-decay/rumor-decay.ts';

/** `seq` is the probe's sequence number. `origin` is the node that started it, even when a proxy sends the ping. */
export type Ping = { readonly type: 'ping'; readonly seq: number; readonly origin: NodeId };
export type PingReq = { readonly type: 'ping-req'; readonly seq: number; readonly target: NodeId };
export type Ack = { readonly type: 'ack'; readonly seq: number; readonly origin: NodeId };
export type DetectorMessage = Ping | PingReq | Ack | Push | Feedback;

/** Handles a failed probe instead of `declareDead`. Step 06 supplies one. */
export type OnSilence = (peer: NodeId) => Effect<DetectorMessage>[];

/** This step's node. Step 06 uses `bury` and `welcome` to manage its live list. */
export interface Detector extends StoringNode<DetectorMessage> {
  bury(peer: NodeId): void;
  welcome(peer: NodeId): void;
}

class DetectorNode implements Detector {
  readonly id: NodeId;
  readonly beliefs = new Map<NodeId, Belief>();
  private readonly setup: NodeSetup;
  /** The live list: every member this node considers alive, including itself. Rumors go only to these members. */
  private readonly alive: NodeId[];
  private readonly rumors: StoringNode<Push | Feedback>;
  private readonly onSilence: OnSilence | undefined;
  /** The sequence number of the latest probe. Increment it for each new one. */
  private seq = 0;
  /** The probe in progress; undefined once its ack has arrived. */
  private probe: { readonly target: NodeId; readonly seq: number } | undefined;
  /** The peers still to be probed in this pass. */
  private turns: NodeId[] = [];

  constructor(setup: NodeSetup, onSilence?: OnSilence) {
    this.id = setup.id;
    this.onSilence = onSilence;
    this.alive = [...setup.members];
    this.setup = { ...setup, members: this.alive };
    this.rumors = createRumorNode(this.setup);
  }

  handle(event: GossipEvent<DetectorMessage>): Effect<DetectorMessage>[] {
    switch (event.type) {
      case 'round':
        return [...this.endProbe(), ...this.startProbe(), ...this.rumors.handle(event)];
      case 'timer':
        return this.askOthers(event.id);
      case 'message':
        return this.receive(event.from, event.message);
    }
  }

  /**
   * Ping `this.nextTarget()`, if there is one, with a new `this.seq`:
   * `{ type: 'send', to, message: { type: 'ping', seq, origin } }`. Record the `target` and `seq` in `this.probe`.
   * Also return a timer, `{ type: 'timer', id, after }`, for `this.setup.pingTimeout` and named with `timerId`, so you
   * notice if no ack arrives.
   */
  private startProbe(): Effect<DetectorMessage>[] {
    // --- your code starts here: ping the next peer, and set a timer ---
    throw new Error('TODO step 05: ping the next peer, and set a timer');
    // --- your code ends here ---
  }

  /**
   * Return the next peer to probe, so that each gets one turn per pass. Take it from `this.turns`, which you refill
   * from `this.alive` using `shuffled`. Skip yourself and dead peers, and return undefined if no peer is alive.
   *
   * If `this.setup.probeOrder` is `'random'`, there are no passes: pick a live peer with `selectPeers` each time.
   */
  private nextTarget(): NodeId | undefined {
    // --- your code starts here: pick the next peer to probe ---
    throw new Error('TODO step 05: pick the next peer to probe');
    // --- your code ends here ---
  }

  /**
   * Handle a `'ping'`, a `'ping-req'` (a request to ping its `target` as a proxy) or an `'ack'`. Their fields are at
   * the top of this file. An ack retraces the path of its ping, and at its `origin` it clears `this.probe` if the
   * `seq` matches. A proxy stores nothing: the message tells it all it needs.
   */
  private answer(from: NodeId, message: Ping | PingReq | Ack): Effect<DetectorMessage>[] {
    // --- your code starts here: handle pings, ping-reqs and acks ---
    throw new Error('TODO step 05: handle pings, ping-reqs and acks');
    // --- your code ends here ---
  }

  /**
   * A timer has fired; timers are never canceled. If it means that the current probe's ack is late, one bad link must
   * not get the target declared dead. Send a ping-req to `this.setup.proxies` random nodes that could help, or to all
   * of them if there are fewer.
   *
   * You can use `selectPeers`, `this.alive`, `this.probe` and `timerId`.
   */
  private askOthers(timer: string): Effect<DetectorMessage>[] {
    // --- your code starts here: start an indirect probe ---
    throw new Error('TODO step 05: start an indirect probe');
    // --- your code ends here ---
  }

  /**
   * `peer` has failed a probe: no ack came, direct or indirect. This node must stop contacting it, and the other nodes
   * must find out.
   *
   * You can use `this.bury`, `this.rumors.write` (of your node from step 04) and `verdictOn`.
   */
  private declareDead(peer: NodeId): void {
    // --- your code starts here: declare the peer dead and spread the update ---
    throw new Error('TODO step 05: declare the peer dead and spread the update');
    // --- your code ends here ---
  }

  /** Ends the previous round's probe. If it still has no ack, it has failed. */
  private endProbe(): Effect<DetectorMessage>[] {
    const silent = this.probe?.target;
    if (silent === undefined) return [];
    this.probe = undefined;
    if (this.onSilence !== undefined) return this.onSilence(silent);
    this.declareDead(silent);
    return [];
  }

  private receive(from: NodeId, message: DetectorMessage): Effect<DetectorMessage>[] {
    if (message.type === 'push' || message.type === 'feedback') return this.gossip(from, message);
    return this.answer(from, message);
  }

  /** Passes rumors to your step 04, and applies any membership updates among them. */
  private gossip(from: NodeId, message: Push | Feedback): Effect<DetectorMessage>[] {
    const effects = this.rumors.handle({ type: 'message', from, message });
    if (message.type !== 'push' || this.onSilence !== undefined) return effects;
    for (const { key } of message.updates) {
      const peer = accusedBy(key);
      if (peer !== undefined) this.bury(peer);
    }
    return effects;
  }

  /** Marks `peer` dead and removes it from the live list, so it gets no more probes or rumors. */
  bury(peer: NodeId): void {
    const at = this.alive.indexOf(peer);
    if (at === -1 || peer === this.id) return;
    this.alive.splice(at, 1);
    this.beliefs.set(peer, 'dead');
  }

  /** Marks `peer` alive and adds it to the live list, even if it was unknown until now. */
  welcome(peer: NodeId): void {
    this.beliefs.delete(peer);
    if (!this.alive.includes(peer)) this.alive.push(peer);
  }

  write(update: Update): void {
    this.rumors.write(update);
  }

  read(key: string): Update | undefined {
    return this.rumors.read(key);
  }

  readAll(): Update[] {
    return this.rumors.readAll();
  }

  forget(key: string): void {
    this.rumors.forget(key);
  }

  isHot(key: string): boolean {
    return this.rumors.isHot(key);
  }
}

/** The timer ID for the probe with this sequence number. */
function timerId(seq: number): string {
  return `ping ${seq}`;
}

/** The membership update that declares `peer` dead. It is identical no matter which node detects the failure. */
function verdictOn(peer: NodeId): Update {
  return { key: `dead/${peer}`, value: 'dead', version: 1, writer: peer };
}

function accusedBy(key: string): NodeId | undefined {
  return key.startsWith('dead/') ? Number(key.slice('dead/'.length)) : undefined;
}

/** A copy of `list` in random order (Fisher-Yates shuffle). */
function shuffled(list: readonly NodeId[], random: Random): NodeId[] {
  const copy = [...list];
  for (let last = copy.length - 1; last > 0; last--) {
    const other = random.int(last + 1);
    [copy[last], copy[other]] = [copy[other]!, copy[last]!];
  }
  return copy;
}

export function createNode(setup: NodeSetup, onSilence?: OnSilence): Detector {
  return new DetectorNode(setup, onSilence);
}
