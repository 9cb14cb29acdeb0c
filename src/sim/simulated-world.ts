import type { GossipNode, Message, NodeId } from '../gossip/types.ts';
import type { Surroundings } from '../host/node/validate-effects.ts';
import { brief } from '../platform/text/brief.ts';
import { LentMembers } from '../host/node/lent-members.ts';
import { NodeFault } from '../host/node/node-fault.ts';
import type { Observer } from '../host/node/observer.ts';
import { SeededRandom } from '../host/node/random.ts';
import type { LossReason } from '../host/node/trace.ts';
import { EventQueue } from './event-queue.ts';
import { Network } from './network.ts';
import type { Scenario } from './scenario.ts';
import { bytesOf, isProbe, Uplinks } from './uplinks.ts';

const NETWORK_STREAM = 0;

/** A message on its way, or a timer of the life that set it. */
export type Due<M> = M | Timer;

export class Timer {
  readonly id: string;
  readonly life: number;

  constructor(id: string, life: number) {
    this.id = id;
    this.life = life;
  }
}

/** What is around the nodes of a simulation: who is there, the network between them, what is on its way, and the time. */
export class SimulatedWorld<M extends Message> implements Surroundings<M> {
  /** The round being played, or the last one that was. */
  round = 0;
  /** Milliseconds since the run began. */
  now = 0;
  sent = 0;
  lost = 0;
  /** How many messages the network delivers twice. */
  doubled = 0;
  readonly members: LentMembers;
  /** The node that stands at each number; whoever makes the nodes puts them here. */
  readonly nodes: GossipNode<M>[] = [];
  readonly queue = new EventQueue<Due<M>>();
  readonly #size: number;
  readonly #random: SeededRandom;
  #network: Network;
  readonly #uplinks: Uplinks | undefined;
  /** With a cap, gossip has queues of its own, so that probes never wait behind it. */
  readonly #gossipLinks: Uplinks | undefined;
  readonly #observer: Observer | undefined;
  readonly #lives = new Map<NodeId, number>();

  constructor(scenario: Scenario, observer: Observer | undefined) {
    this.#size = scenario.nodes;
    this.#random = new SeededRandom(scenario.seed, NETWORK_STREAM);
    this.#network = new Network(scenario, this.#random);
    const { nodes, bandwidth, gossipCap } = scenario;
    const linksOf = (rate: number): Uplinks | undefined => (rate === Infinity ? undefined : new Uplinks(nodes, rate));
    this.#gossipLinks = linksOf(gossipCap);
    this.#uplinks = linksOf(gossipCap === Infinity ? bandwidth : bandwidth - gossipCap);
    this.#observer = observer;
    this.members = new LentMembers(Array.from({ length: scenario.nodes }, (_, id) => id));
  }

  /** Applies other link faults. The network's random stream continues, as if they had been scripted from the start. */
  reconfigure(scenario: Scenario): void {
    this.#network = new Network(scenario, this.#random);
  }

  moveTo(now: number): void {
    this.now = now;
    if (this.#observer === undefined) return;
    this.#observer.at = now;
    this.#observer.round = this.round;
  }

  isPeer(from: NodeId, to: unknown): boolean {
    return Number.isInteger(to) && (to as number) >= 0 && (to as number) < this.#size && to !== from;
  }

  peersOf(): string {
    return `another node, from 0 to ${this.#size - 1}`;
  }

  haveMembersChanged(id: NodeId): boolean {
    return this.members.haveChanged(id, id);
  }

  send(from: NodeId, to: NodeId, message: M): void {
    this.sent++;
    const links = this.#gossipLinks === undefined || isProbe(message) ? this.#uplinks : this.#gossipLinks;
    const bytes = links && this.#sizeOf(from, message);
    this.#observer?.tellSent(from, to, message, bytes);
    this.#observer?.sent(this.nodes[from]!, message);
    const delay = links === undefined ? 0 : links.enqueue(from, bytes!, this.now);
    if (delay === undefined) return this.lose(from, to, message, 'queue');
    const fate = this.#network.fate(from, to, this.now);
    if (typeof fate !== 'number') return this.lose(from, to, message, fate);
    this.queue.add(this.now + delay + fate, to, from, message);
    const second = this.#network.secondCopy(from, to, this.now);
    if (second !== undefined) this.#double(from, to, message, delay + second);
  }

  #sizeOf(from: NodeId, message: M): number {
    try {
      return bytesOf(message);
    } catch (error) {
      throw new NodeFault(from, this.round, `sent ${brief(message)}, which cannot be encoded as JSON`, error);
    }
  }

  #double(from: NodeId, to: NodeId, message: M, travels: number): void {
    this.doubled++;
    const copy = this.#copyOf(from, message);
    this.#observer?.tell({ type: 'doubled', from, to, message: copy });
    this.queue.add(this.now + travels, to, from, copy);
  }

  /** A network carries bytes: what a node does to the first copy must not change the second. */
  #copyOf(from: NodeId, message: M): M {
    try {
      return structuredClone(message);
    } catch (error) {
      throw new NodeFault(from, this.round, `sent ${brief(message)}; messages can contain only data, not functions`, error);
    }
  }

  lose(from: NodeId, to: NodeId, message: M, reason: LossReason): void {
    this.lost++;
    this.#observer?.tell({ type: 'lost', from, to, message, reason });
  }

  startTimer(id: NodeId, name: string, after: number): void {
    this.queue.add(this.now + after, id, id, new Timer(name, this.#lives.get(id) ?? 0));
  }

  /** Was `timer` set in the life that `id` still leads? */
  isCurrent(id: NodeId, timer: Timer): boolean {
    return timer.life === (this.#lives.get(id) ?? 0);
  }

  /** Timers of an earlier life go off for nobody. */
  endLife(id: NodeId): void {
    this.#lives.set(id, (this.#lives.get(id) ?? 0) + 1);
  }
}
