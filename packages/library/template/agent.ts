/** A running member. It routes what the steps send and receive through the other modules. */
import { createHash } from 'node:crypto';
import { EventEmitter } from 'node:events';
import type { NodeId, Update } from '../../../src/gossip/types.ts';
import { isNewer } from '../../../steps/03-merge/merge.ts';
import type { RepairMessage } from '../../../steps/07-anti-entropy/anti-entropy.ts';
import { Arrival, type JoinResult } from './arrival.ts';
import { Clock } from './clock.ts';
import type { Context } from './context.ts';
import { Departure } from './departure.ts';
import { Discovery } from './discovery.ts';
import { EagerPush } from './eager-push.ts';
import { Identity } from './identity.ts';
import { Membership, type Peer } from './membership.ts';
import { Notifier, type Events } from './notifier.ts';
import { nodeSetup, STEP_ROUND, type Config } from './options.ts';
import { Outbox } from './outbox.ts';
import { senderFormat, unpack, type Packet } from './packets.ts';
import { ProbeMonitor } from './probe-monitor.ts';
import { Reaper } from './reaper.ts';
import { isEagerPush, recordKeys, redundant, statusKey, subjectOf } from './records.ts';
import { RumorBudget } from './rumor-budget.ts';
import type { Seeds } from './seeds.ts';
import type { UdpSocket } from './socket.ts';
import type { Stats } from './stats.ts';
import { StepRunner, type StepHost } from './step-runner.ts';
import { Store } from './store.ts';
import { announceSuspicion, doubtDeath, pingSuspects, suspects } from './suspects.ts';
import { Sync } from './sync.ts';
import { Timers, waitUntil } from './timers.ts';
import { Transport, type Destination } from './transport.ts';

/** Members that join at the same time miss each other, so each syncs again after these fractions of a round. */
const FOLLOW_UP_SYNCS = [0.1, 0.4];
/** How many lost members a leaving member tries, besides its live peers and seeds. */
const MAX_LOST_FALLBACKS = 16;

export class Agent {
  readonly id: NodeId;
  readonly address: string;
  readonly events = new EventEmitter<Events>();
  readonly #timers = new Timers();
  readonly #socket: UdpSocket;
  readonly #seeds: Seeds;
  readonly #context: Context;
  readonly #identity: Identity;
  readonly #reaper: Reaper;
  readonly #discovery: Discovery;
  readonly #store: Store;
  readonly #budget: RumorBudget;
  readonly #sync: Sync;
  readonly #eager: EagerPush;
  readonly #notifier: Notifier;
  readonly #probes: ProbeMonitor;
  #arrival: Arrival | undefined;
  #departure: Departure | undefined;

  constructor(config: Config, socket: UdpSocket, seeds: Seeds) {
    const context = createContext(config, socket, {
      send: (to, message) => this.#send(to, message),
      after: (delay, then) => this.#timers.after((delay * config.round) / STEP_ROUND, () => this.#runTimer(then)),
    });
    this.id = context.node.id;
    this.address = socket.advertisedAddress(seeds.endpoints());
    this.#socket = socket;
    this.#seeds = seeds;
    this.#context = context;
    this.#identity = new Identity(context, this.address);
    this.#reaper = new Reaper(context);
    this.#discovery = new Discovery(context, socket, this.#reaper, seeds);
    this.#store = new Store(context, (update) => this.#spread(update));
    this.#budget = new RumorBudget(context.node);
    this.#sync = new Sync(context);
    this.#eager = new EagerPush(context, this.#timers);
    this.#notifier = new Notifier(this.events, context.membership, this.#store, context.transport.tally.counters);
    this.#probes = new ProbeMonitor(context, this.#timers);
  }

  async join(): Promise<JoinResult> {
    const { config, node, transport, clock } = this.#context;
    const arrival = new Arrival(this.#context, this.#sync);
    arrival.withhold(this.#timers);
    this.#arrival = arrival;
    transport.onMessage = (from, payload) => this.#receive(from, payload);
    this.#timers.every(config.round, () => this.#tick());
    this.#timers.every(config.round / 2, () => {
      pingSuspects(this.#context);
      this.#discovery.watchSeeds();
    });
    node.join(this.#discovery.seeds());
    const result = await arrival.run(this.#discovery);
    this.#arrival = undefined;

    this.#discovery.checkSeeds();
    if (result === 'partial') transport.warnOnce('the peers stopped replying during join: some keys may be missing');
    for (const key of recordKeys(node.id)) this.#eager.add(key);
    for (const source of arrival.sources) {
      for (const delay of FOLLOW_UP_SYNCS) this.#timers.after(delay * config.round, () => this.#sync.start(source));
    }
    await clock.settle();
    // The caller can attach listeners only after `join` has resolved.
    setImmediate(() => this.#notifier.start());
    return result;
  }

  /** Repeats the download of a join, as soon as there is a peer, until one is complete or this member leaves. */
  async catchUp(): Promise<boolean> {
    const { config, membership } = this.#context;
    const hasLeft = (): boolean => this.#departure !== undefined;
    while (!hasLeft()) {
      const [peer] = membership.randomLivePeers(1);
      if (peer === undefined) {
        await waitUntil(() => hasLeft() || membership.livePeers().length > 0, config.round);
        continue;
      }
      this.#arrival = new Arrival(this.#context, this.#sync);
      const result = await this.#arrival.download(peer);
      this.#arrival = undefined;
      if (result === 'synced' && !hasLeft()) return true;
    }
    return false;
  }

  members(): Peer[] {
    const { node, membership } = this.#context;
    return [node.id, ...membership.peers()].flatMap((member) => membership.describe(member) ?? []);
  }

  stats(): Stats {
    const { transport, outbox, clock } = this.#context;
    const updatesWaiting = this.#budget.hotCount() + outbox.queuedUpdates();
    const byState = Object.groupBy(this.members(), ({ state }) => state);
    return transport.tally.snapshot({
      membersAlive: byState.alive?.length ?? 0,
      membersSuspect: byState.suspect?.length ?? 0,
      membersDead: byState.dead?.length ?? 0,
      membersLeft: byState.left?.length ?? 0,
      updatesWaiting,
      clockDifference: clock.largestDifference(),
    });
  }

  get(key: string): string | undefined {
    return this.#store.get(key);
  }

  keys(prefix: string): string[] {
    return this.#store.keys(prefix);
  }

  set(key: string, value: string): void {
    if (this.#departure !== undefined) throw new Error(`${key}: cannot write after leave()`);
    this.#store.set(key, value);
    this.#notifier.discard(key);
    this.#eager.addWrite(key);
  }

  async leave(): Promise<void> {
    const { node, membership, transport } = this.#context;
    const lost = this.#reaper.lostAddresses().slice(0, MAX_LOST_FALLBACKS);
    const newcomers = membership.newcomers().flatMap((peer) => transport.addressesOf(peer));
    const fallbacks = [...lost, ...newcomers];
    this.#departure = new Departure(this.#context, this.#sync, this.#discovery, this.#store.updates(), fallbacks);
    this.#arrival?.stop();
    node.leave();
    this.#timers.stop();
    this.#discovery.stop();
    const unsent = await this.#departure.run();
    // The last member of a cluster is expected to take the data with it. But others may be running if it never reached
    // its seeds, or if they have restarted on addresses that a cached DNS answer hides.
    const mayMissOthers = this.#identity.isEstablished ? this.#seeds.hasNames : this.#discovery.hasOtherSeeds();
    const isExpected = this.#departure.isLastMember() && lost.length === 0 && !mayMissOthers;
    if (unsent > 0 && !isExpected) transport.warnOnce(`left without reaching a peer: ${unsent} update(s) may be lost`);
    this.#context.outbox.close();
    this.#seeds.close();
    void this.#socket.close();
  }

  #tick(): void {
    this.#context.clock.tick();
    for (const key of this.#store.tick()) this.#sync.valueChanged(key);
    for (const member of this.#reaper.tick()) this.#memberChanged(member);
    this.#identity.tick();
    this.#context.node.tick();
    this.#budget.tick();
    this.#discovery.tick();
    this.#sync.tick();
  }

  /** Runs a timer of the steps, which may suspect a peer or declare a suspect dead. */
  #runTimer(callback: () => void): void {
    const before = suspects(this.#context);
    callback();
    const added = suspects(this.#context).filter((member) => !before.includes(member));
    this.#context.transport.tally.counters.suspicionsRaised += added.length;
    for (const member of added) announceSuspicion(this.#context, member);
    for (const member of [...before, ...added]) this.#memberChanged(member);
  }

  #send(to: Destination, message: RepairMessage): void {
    // Step 08's farewell would look like a crash if it arrived alone, so `Departure` sends a fuller one.
    if (this.#departure !== undefined) return;
    this.#probes.sent(to, message);
    if (typeof to === 'string') this.#context.outbox.send(to, withoutValueVersions(message));
    else if (message.type === 'digest') this.#sync.startScheduled(to);
    else if (message.type === 'delta') this.#sync.sendDelta(to, message);
    else this.#context.outbox.send(to, message);
  }

  #receive(from: NodeId, payload: Uint8Array): void {
    const { membership, transport, clock } = this.#context;
    membership.heardFrom(from, senderFormat(payload));
    this.#sync.heardFrom(from);
    clock.heardFrom(from);
    const packets = unpack(payload);
    const reason = packets.find((packet) => typeof packet === 'string');
    if (reason !== undefined) transport.tally.dropped[reason]++;
    for (const packet of packets) {
      if (typeof packet !== 'string') this.#receivePacket(from, packet);
    }
  }

  #receivePacket(from: NodeId, packet: Packet): void {
    if (packet.type === 'clock') return this.#context.clock.receive(from, packet);
    if (this.#arrival?.receive(from, packet)) return;
    if (this.#departure !== undefined) this.#departure.receive(from, packet);
    else if (packet.type === 'hashes') this.#sync.onHashes(from, packet);
    else if (packet.type === 'range') this.#sync.onRangeDigest(from, packet);
    else if (packet.type === 'superseded') this.#identity.onSuperseded(from, packet);
    else this.#receiveMessage(from, packet);
  }

  #receiveMessage(from: NodeId, message: RepairMessage): void {
    const { node, outbox, transport } = this.#context;
    this.#probes.received(message);
    if (message.type === 'digest' || message.updates === undefined) {
      node.deliver(from, message);
      return;
    }
    this.#reaper.noticeReturns(from, message.updates);
    const news: Update[] = [];
    for (const update of message.updates) {
      const admitted = this.#admit(from, update);
      // Step 04 calls a duplicate news for the rest of the round, which would keep every eagerly pushed rumor hot.
      const isNews = admitted !== undefined && isNewer(admitted, node.read(update.key));
      if (isNews) news.push(admitted);
      // Without feedback on the original update, the sender would push it forever.
      if (message.type === 'push' && (!isNews || admitted !== update)) outbox.send(from, redundant(update));
    }
    node.deliver(from, { ...message, updates: news });
    for (const update of news) {
      if (update.key === statusKey(node.id) && update.value !== 'alive') transport.tally.counters.suspicionsRefuted++;
      this.#refresh(update.key);
      this.#forward(from, message, update);
    }
    this.#identity.confirm();
  }

  /** Decides how urgently to pass on an update that was news. */
  #forward(from: NodeId, message: RepairMessage, update: Update): void {
    const { node } = this.#context;
    const member = subjectOf(update.key);
    if (member === node.id) {
      // The node has refuted a suspicion.
      this.#eager.add(update.key);
    } else if (message.type === 'delta' && this.#arrival !== undefined) {
      // The cluster already has what a newcomer downloads.
      node.mute(update);
    } else if (message.type === 'push' || isEagerPush(message) || member === from) {
      // Suspicions travel at the normal pace, so that most are refuted before every member pings the suspect.
      const isAccusation = member !== undefined && update.key === statusKey(member) && update.value !== 'alive';
      if (!isAccusation) this.#eager.add(update.key);
    }
  }

  /** Returns the update as the node should see it, or undefined to drop it. */
  #admit(from: NodeId, update: Update): Update | undefined {
    const member = subjectOf(update.key);
    if (member === undefined) {
      this.#store.defendLocalWrite(update);
      return this.#store.accepts(update) ? update : undefined;
    }
    this.#identity.inspect(from, update);
    return this.#reaper.accepts(member, update) ? doubtDeath(this.#context, update, from) : undefined;
  }

  #refresh(key: string): void {
    const member = subjectOf(key);
    if (member === undefined) {
      if (this.#store.refresh(key)) this.#notifier.valueChanged(key);
    } else if (member !== this.#context.node.id) {
      this.#context.membership.refresh(member);
      this.#memberChanged(member);
    }
  }

  #memberChanged(member: NodeId): void {
    this.#sync.memberChanged(member);
    this.#notifier.memberChanged(member);
  }

  #spread(update: Update): void {
    this.#sync.valueChanged(update.key);
    if (!this.#budget.admit(update) && this.#arrival === undefined) this.#sync.catchUp();
  }
}

function createContext(config: Config, socket: UdpSocket, host: StepHost): Context {
  // The steps identify members by number.
  const id = createHash('sha256').update(config.name).digest().readUIntBE(0, 6);
  const node = new StepRunner(nodeSetup(id, config), host);
  const transport = new Transport(socket, id, config.secret, Math.max(1, Date.now()));
  const membership = new Membership(node, transport);
  const outbox = new Outbox(transport, (to) => membership.formatFor(to));
  const parts = { config, node, transport, membership, outbox };
  return { ...parts, clock: new Clock(parts) };
}

/** Step 08 sends a digest to a seed in every round until one replies. This keeps it small, however full the store. */
function withoutValueVersions(message: RepairMessage): RepairMessage {
  if (message.type !== 'digest') return message;
  return { ...message, versions: message.versions.filter(({ key }) => subjectOf(key) !== undefined) };
}
