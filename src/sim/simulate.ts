import type { CreateNode, Effect, GossipEvent, GossipNode, Message, NodeId, Update } from '../gossip/types.ts';
import { NodeCaller } from '../host/node/validate-effects.ts';
import { turns } from '../host/watchdog/turns.ts';
import { Observer } from '../host/node/observer.ts';
import { SeededRandom } from '../host/node/random.ts';
import { ROUND } from '../host/node/round.ts';
import type { TraceListener } from '../host/node/trace.ts';
import { fetchAhead, type Batch } from './event-queue.ts';
import { nodeKnobs, type NodeKnobs } from './knobs.ts';
import { NodeSet } from './node-set.ts';
import { hasSteadyWrites, lastScripted, foundersOf, newcomersOf, type NodeFailure, type Scenario, type Write } from './scenario.ts';
import { SimulatedWorld, Timer, type Due } from './simulated-world.ts';
import { steadyWritesIn } from './steady-writes.ts';
import { hasRejected, hasRuntime, type HostEvent, type HostSettings } from '../host/node/host-event.ts';
import { ListObserver } from './members/list-observer.ts';
import { asReceived, hasRollout } from './members/rollout.ts';
import { clockOf, nextVersion } from './versions.ts';

/** So many messages are read before the first of them is handed out … */
const AHEAD = 128;

/** … where at least so many are due at once. Fewer are still close to the processor. */
const FAR = 10_000;

const FIRST_NODE_STREAM = 1;

/**
 * Plays a scenario through the nodes that `createNode` makes, round by round.
 *
 * At the start of a round come the faults, then the writes, then every node that is not idle gets
 * its round event, in the order of their numbers. Messages and timers follow when they are due;
 * what is due at one instant goes out by recipient, and then in the order of sending.
 *
 * Throws a {@link NodeFault} when the code of a node throws, or answers with nonsense.
 */
export class Simulation<M extends Message> {
  /** The node that was handed something last: the one to name if it never comes back. */
  current: NodeId = 0;
  delivered = 0;
  /** Called after a node has handled an event, or without one, after a client's write. */
  onHandled: ((id: NodeId, event?: GossipEvent<M>, effects?: readonly Effect<M>[]) => void) | undefined;

  #scenario: Scenario;
  readonly #createNode: CreateNode<M>;
  readonly #knobs: NodeKnobs;
  readonly #world: SimulatedWorld<M>;
  readonly #nodes: GossipNode<M>[];
  readonly #caller: NodeCaller<M>;
  readonly #observer: Observer | undefined;
  readonly #polled: readonly { readonly key: string }[] | undefined;
  readonly #awake: NodeSet;
  readonly #crashed: NodeSet;
  /** The nodes that are down and have no state to come back with: they have left, or not yet joined. */
  readonly #absent: Set<NodeId>;
  /** Present if the nodes have a runtime of their own. */
  readonly #founders: readonly NodeId[] | undefined;
  readonly #lists: ListObserver | undefined;
  readonly #hasRollout: boolean;
  /** How often a node has begun anew. */
  readonly #births = new Map<NodeId, number>();
  #lastScripted: number;
  /** Means nothing: see {@link fetchAhead}. */
  #fetched = 0;

  /** `polledKey` is read around every event, to trace a protocol whose messages do not list their updates. */
  constructor(scenario: Scenario, createNode: CreateNode<M>, listener?: TraceListener, polledKey?: string) {
    this.#polled = polledKey === undefined ? undefined : [{ key: polledKey }];
    this.#scenario = scenario;
    this.#createNode = createNode;
    this.#hasRollout = hasRollout(scenario);
    this.#knobs = nodeKnobs(scenario);
    this.#observer = listener && new Observer(scenario.nodes, listener);
    this.#world = new SimulatedWorld(scenario, this.#observer);
    this.#caller = new NodeCaller(this.#world);
    this.#awake = new NodeSet(scenario.nodes);
    this.#crashed = new NodeSet(scenario.nodes);
    this.#lastScripted = lastScripted(scenario);
    this.#nodes = this.#world.nodes;
    for (let id = 0; id < scenario.nodes; id++) this.#nodes.push(this.#create(id));
    this.#absent = newcomersOf(scenario);
    for (const id of this.#absent) this.#stop(id);
    this.#founders = hasRuntime(this.#nodes[0]!) ? foundersOf(scenario) : undefined;
    this.#lists = this.#founders && this.#observer && new ListObserver(this.#observer, scenario.nodes, this.#founders);
  }

  /** The round being played, or the last one that was. */
  get round(): number {
    return this.#world.round;
  }

  get sent(): number {
    return this.#world.sent;
  }

  get lost(): number {
    return this.#world.lost;
  }

  get doubled(): number {
    return this.#world.doubled;
  }

  get nodes(): readonly GossipNode<M>[] {
    return this.#nodes;
  }

  /** The present millisecond; a round begins at its number times 1,000. */
  get now(): number {
    return this.#world.now;
  }

  /** True when nothing is left to happen: everybody idle, nothing under way, nothing scripted. */
  get quiet(): boolean {
    return this.#awake.size === 0 && this.inFlight === 0 && this.round >= Math.max(this.#lastScripted, this.#founders ? 1 : 0);
  }

  /** How many messages and timers are on their way. */
  get inFlight(): number {
    return this.#world.queue.size;
  }

  /** Plays until nothing is left to happen, or `until` says so, or the scenario's rounds are over. */
  run(until?: () => boolean): this {
    while (this.round < this.#scenario.rounds && !this.quiet && until?.() !== true) this.playRound();
    return this;
  }

  /** Replaces the writes and faults from the next round on. A link fault that should continue must be listed again. */
  reschedule({ writes, faults }: Pick<Scenario, 'writes' | 'faults'>): void {
    this.#scenario = { ...this.#scenario, writes, faults };
    this.#lastScripted = lastScripted(this.#scenario);
    this.#world.reconfigure(this.#scenario);
  }

  /** Leaves `cooled` events out of the trace, which makes the run faster. */
  ignoreCooling(): void {
    if (this.#observer !== undefined) this.#observer.tracksCooling = false;
  }

  playRound(): void {
    const world = this.#world;
    world.round++;
    world.moveTo(world.round * ROUND);
    this.#observer?.tell({ type: 'round' });
    if (world.round === 1) this.#startFounders();
    this.#applyFaults();
    this.#applyWrites(this.#scenario.writes);
    if (hasSteadyWrites(this.#scenario)) this.#applyWrites(steadyWritesIn(world.round, this.#scenario));
    // Each node gets its own event, because its code may write to it.
    this.#awake.forEach((id) => this.#act(id, { type: 'round' }));
    while (world.queue.nextInstant < (world.round + 1) * ROUND) world.queue.drain(this.#play);
    if (this.#lists !== undefined) for (const node of this.#nodes) if (!this.#crashed.has(node.id)) this.#lists.compare(node);
  }

  /** What a node holds under `key`. In a traced run, an invalid result is reported as that node's fault. */
  read(id: NodeId, key: string): Update | undefined {
    this.current = id;
    return this.#observer ? this.#observer.read(this.#nodes[id]!, key) : this.#nodes[id]!.read(key);
  }

  #turnTo(id: NodeId): void {
    this.current = id;
    turns.onBegin();
  }

  #create(id: NodeId): GossipNode<M> {
    this.#turnTo(id);
    const { seed, nodes } = this.#scenario;
    // A node that begins anew draws from another stream than any node before it.
    const stream = FIRST_NODE_STREAM + id + nodes * (this.#births.get(id) ?? 0);
    const random = new SeededRandom(seed, stream);
    const node = this.#caller.create(this.#createNode, { id, members: this.#world.members.ids, random, ...this.#knobs });
    if (!this.#caller.isIdle(id, node)) this.#awake.add(id);
    return node;
  }

  #applyFaults(): void {
    for (const fault of this.#scenario.faults) {
      if (fault.at !== this.round || fault.type === 'link') continue;
      if (fault.type === 'forget') this.#forget(fault.node);
      else this.#befall(fault);
    }
  }

  #forget(id: NodeId): void {
    if (this.#crashed.has(id)) return;
    this.#turnTo(id);
    for (const key of new Set(this.#scenario.writes.map(({ key }) => key))) this.#caller.forget(id, this.#nodes[id]!, key);
    this.onHandled?.(id);
  }

  #befall({ type, node: id }: NodeFailure): void {
    if (type === 'restart' || type === 'join') return this.#startAnew(id, type === 'join' ? 'joined' : 'restarted');
    const wasDown = this.#crashed.has(id);
    if (this.#absent.has(id) || (type === 'leave' && wasDown)) return;
    if (type === 'leave') {
      this.#tellRuntime(id, { type: 'leave' });
      this.#absent.add(id);
    }
    if (type !== 'recover') {
      this.#stop(id);
      this.#observer?.tell({ type: type === 'crash' ? 'crashed' : 'left', node: id });
      return;
    }
    this.#crashed.delete(id);
    if (!this.#caller.isIdle(id, this.#nodes[id]!)) this.#awake.add(id);
    this.#observer?.tell({ type: 'recovered', node: id });
    if (wasDown) this.#tellRuntime(id, { type: 'resume' });
  }

  #stop(id: NodeId): void {
    this.#crashed.add(id);
    this.#awake.delete(id);
    this.#world.endLife(id);
  }

  #startAnew(id: NodeId, how: 'joined' | 'restarted'): void {
    this.#stop(id);
    this.#crashed.delete(id);
    this.#absent.delete(id);
    this.#births.set(id, (this.#births.get(id) ?? 0) + 1);
    this.#nodes[id] = this.#create(id);
    this.#observer?.restarted(this.#nodes[id], how);
    this.#tellRuntime(id, { type: 'join', settings: this.#hostSettings() });
  }

  #startFounders(): void {
    const founders = this.#founders ?? [];
    for (const id of founders) this.#tellRuntime(id, { type: 'start', settings: this.#hostSettings(), founders });
  }

  /** The default seed nodes include some that a tiny cluster does not have. */
  #hostSettings(): HostSettings {
    const { seeds, nodes, rememberDead, rejoinEvery } = this.#scenario;
    return { seeds: seeds.filter((seed) => seed < nodes), rememberDead, rejoinEvery };
  }

  #tellRuntime(id: NodeId, event: HostEvent): void {
    if (this.#founders !== undefined) this.#act(id, event as unknown as GossipEvent<M>);
  }

  #applyWrites(writes: readonly Write[]): void {
    for (const { round, node: id, key, value, version } of writes) {
      if (round !== this.round || this.#crashed.has(id)) continue;
      const node = this.#nodes[id]!;
      this.#turnTo(id);
      const update = { key, value, version: this.#assignedVersion(id, key) ?? version, writer: id };
      this.#observer?.tell({ type: 'wrote', node: id, update });
      const before = this.#observer?.remember(node, [update]);
      this.#caller.write(id, node, update);
      if (before !== undefined) this.#observer?.learned(node, this.#observer.news(node, [update], before));
      this.onHandled?.(id);
      if (!this.#caller.isIdle(id, node)) this.#awake.add(id);
    }
  }

  #assignedVersion(id: NodeId, key: string): number | undefined {
    const { versions, fastClock } = this.#scenario;
    if (versions === 'given') return undefined;
    return nextVersion(versions, this.read(id, key)?.version ?? 0, clockOf(fastClock, id, this.round));
  }

  readonly #play = ({ recipients, senders, items, size }: Batch<Due<M>>, order: Int32Array, instant: number): void => {
    this.#world.moveTo(instant);
    for (let i = 0; i < size; i++) {
      if (size >= FAR && i % AHEAD === 0) this.#fetched = fetchAhead(items, order, i, Math.min(i + AHEAD, size));
      const entry = order[i]!;
      const item = items[entry]!;
      items[entry] = undefined;
      if (item instanceof Timer) this.#fire(recipients[entry]!, item);
      else this.#deliver(senders[entry]!, recipients[entry]!, item);
    }
  };

  #fire(id: NodeId, timer: Timer): void {
    if (this.#crashed.has(id) || !this.#world.isCurrent(id, timer)) return;
    this.#observer?.tell({ type: 'timer', node: id, id: timer.id });
    this.#act(id, { type: 'timer', id: timer.id });
  }

  #deliver(from: NodeId, to: NodeId, message: M): void {
    if (this.#crashed.has(to)) {
      this.#world.lose(from, to, message, 'crash');
      return;
    }
    this.delivered++;
    const received = this.#hasRollout ? asReceived(this.#scenario, message, from, to, this.round) : message;
    const event: GossipEvent<M> = { type: 'message', from, message: received };
    if (this.#observer === undefined) {
      this.#act(to, event);
      return;
    }
    const node = this.#nodes[to]!;
    const updates = this.#polled ?? message.updates?.map((update) => ({ ...update })) ?? [];
    const before = this.#observer.remember(node, updates);
    const effects = this.#handle(to, event);
    const news = this.#observer.news(node, updates, before);
    if (received !== message && hasRejected(node)) this.#world.lose(from, to, message, 'rejected');
    else this.#observer.tellDelivered(from, to, message, news.length);
    this.#observer.learned(node, news, from);
    this.#carryOut(to, event, effects);
  }

  #act(id: NodeId, event: GossipEvent<M>): void {
    if (this.#polled === undefined || this.#observer === undefined) {
      this.#carryOut(id, event, this.#handle(id, event));
      return;
    }
    const node = this.#nodes[id]!;
    const before = this.#observer.remember(node, this.#polled);
    const effects = this.#handle(id, event);
    this.#observer.learned(node, this.#observer.news(node, this.#polled, before));
    this.#carryOut(id, event, effects);
  }

  #handle(id: NodeId, event: GossipEvent<M>): Effect<M>[] {
    this.#turnTo(id);
    return this.#caller.handle(id, this.#nodes[id]!, event);
  }

  #carryOut(id: NodeId, event: GossipEvent<M>, effects: Effect<M>[]): void {
    this.onHandled?.(id, event, effects);
    this.#caller.carryOut(id, event, effects);
    const node = this.#nodes[id]!;
    if (this.#caller.isIdle(id, node)) this.#awake.delete(id);
    else this.#awake.add(id);
    this.#observer?.settled(node, event.type === 'message' ? event.message : undefined);
  }
}

/** Plays a whole scenario. See {@link Simulation}. */
export function simulate<M extends Message>(
  scenario: Scenario,
  createNode: CreateNode<M>,
  listener?: TraceListener,
): Simulation<M> {
  return new Simulation(scenario, createNode, listener).run();
}
