/** A running member. It runs step 08, and routes what the node sends and receives through the other modules. */
import { createHash } from 'node:crypto';
import { EventEmitter } from 'node:events';
import type { NodeId, Update } from '../src/gossip/types.ts';
import type { RepairMessage } from '../steps/07-anti-entropy/anti-entropy.ts';
import { createNode, encode, run, type Member } from '../steps/08-cluster/cluster.ts';
import { advertisedHost, formatAddress, type Endpoint } from './address.ts';
import type { Context } from './context.ts';
import { Departure } from './departure.ts';
import { Discovery } from './discovery.ts';
import { Identity } from './identity.ts';
import { Membership, type Peer } from './membership.ts';
import { Notifier, type Events } from './notifier.ts';
import { nodeSetup, random, STEP_ROUND, type Config } from './options.ts';
import { Outbox } from './outbox.ts';
import { senderFormat, unpack } from './packets.ts';
import { Reaper } from './reaper.ts';
import { redundant, subjectOf } from './records.ts';
import { RumorBudget } from './rumor-budget.ts';
import type { UdpSocket } from './socket.ts';
import { Store } from './store.ts';
import { announceSuspicion, doubtDeath, pingSuspects, suspects } from './suspects.ts';
import { Sync } from './sync.ts';
import { Timers, waitUntil } from './timers.ts';
import { Transport, type Destination } from './transport.ts';

export class Agent {
  readonly address: string;
  readonly events = new EventEmitter<Events>();
  readonly #timers = new Timers();
  readonly #socket: UdpSocket;
  readonly #context: Context;
  readonly #identity: Identity;
  readonly #reaper: Reaper;
  readonly #discovery: Discovery;
  readonly #store: Store;
  readonly #budget: RumorBudget;
  readonly #sync: Sync;
  readonly #notifier: Notifier;
  readonly #member: Member;
  #deliverToNode: (from: NodeId, bytes: Uint8Array) => void = () => {};
  #departure: Departure | undefined;

  constructor(config: Config, socket: UdpSocket, seeds: readonly Endpoint[]) {
    const context = createContext(config, socket);
    this.address = formatAddress({ host: advertisedHost(socket.host, seeds), port: socket.port });
    this.#socket = socket;
    this.#context = context;
    this.#identity = new Identity(context, this.address);
    this.#reaper = new Reaper(context);
    this.#discovery = new Discovery(context, socket, this.#reaper, seeds);
    this.#store = new Store(context, (update) => this.#spread(update));
    this.#budget = new RumorBudget(context.node);
    this.#sync = new Sync(context);
    this.#notifier = new Notifier(this.events, context.membership, this.#store);
    this.#member = run(context.node, {
      random,
      send: (to, bytes) => this.#send(to, JSON.parse(Buffer.from(bytes).toString())),
      after: (delay, then) => this.#timers.after((delay * config.round) / STEP_ROUND, () => this.#runTimer(then)),
      listen: (listener) => {
        this.#deliverToNode = listener;
      },
    });
  }

  async join(): Promise<void> {
    const { config, membership, transport } = this.#context;
    const seeds = this.#discovery.seeds();
    transport.onMessage = (from, payload) => this.#receive(from, payload);
    this.#timers.every(config.round, () => this.#tick());
    this.#timers.every(config.round / 2, () => pingSuspects(this.#context));
    this.#member.join(seeds);
    await waitUntil(() => membership.livePeers().length > 0, seeds.length * config.round);
    // The caller can attach listeners only after `join` has resolved.
    setImmediate(() => this.#notifier.start());
  }

  members(): Peer[] {
    const { node, membership } = this.#context;
    return [node.id, ...membership.peers()].flatMap((member) => membership.describe(member) ?? []);
  }

  get(key: string): string | undefined {
    return this.#store.get(key);
  }

  set(key: string, value: string): void {
    if (this.#departure !== undefined) throw new Error(`${key}: cannot write after leave()`);
    this.#store.set(key, value);
    this.#notifier.discard(key);
  }

  async leave(): Promise<void> {
    const fallbacks = [...this.#discovery.seeds(), ...this.#reaper.lostAddresses()];
    this.#departure = new Departure(this.#context, this.#store.atRisk(), fallbacks);
    this.#member.leave();
    this.#timers.stop();
    await this.#departure.run();
    this.#context.outbox.close();
    this.#socket.close();
  }

  #tick(): void {
    for (const key of this.#store.tick()) this.#sync.valueChanged(key);
    for (const member of this.#reaper.tick()) this.#memberChanged(member);
    this.#budget.tick();
    this.#discovery.tick();
    this.#sync.tick();
  }

  /** Runs a timer of the steps, which may suspect a peer or declare a suspect dead. */
  #runTimer(callback: () => void): void {
    const before = suspects(this.#context);
    callback();
    const added = suspects(this.#context).filter((member) => !before.includes(member));
    for (const member of added) announceSuspicion(this.#context, member);
    for (const member of [...before, ...added]) this.#memberChanged(member);
  }

  #send(to: Destination, message: RepairMessage): void {
    // Step 08's farewell would look like a crash if it arrived alone, so `Departure` sends a fuller one.
    if (this.#departure !== undefined) return;
    if (typeof to === 'string') this.#context.outbox.send(to, withoutValueVersions(message));
    else if (message.type === 'digest') this.#sync.startScheduled(to);
    else if (message.type === 'delta') this.#sync.sendDelta(to, message);
    else this.#context.outbox.send(to, message);
  }

  #receive(from: NodeId, payload: Uint8Array): void {
    this.#context.membership.heardFrom(from, senderFormat(payload));
    this.#sync.heardFrom(from);
    for (const packet of unpack(payload)) {
      if (this.#departure !== undefined) this.#departure.receive(from, packet);
      else if (packet.type === 'hashes') this.#sync.onHashes(from, packet);
      else if (packet.type === 'range') this.#sync.onRangeDigest(from, packet);
      else if (packet.type === 'superseded') this.#identity.onSuperseded(from, packet);
      else this.#receiveMessage(from, packet);
    }
  }

  #receiveMessage(from: NodeId, message: RepairMessage): void {
    if (message.type === 'digest' || message.updates === undefined) {
      this.#deliverToNode(from, encode(message));
      return;
    }
    this.#reaper.noticeReturns(from, message.updates);
    const updates: Update[] = [];
    for (const update of message.updates) {
      const admitted = this.#admit(from, update);
      if (admitted !== undefined) updates.push(admitted);
      // Without feedback on the original update, the sender would push it forever.
      if (admitted !== update && message.type === 'push') this.#context.outbox.send(from, redundant(update));
    }
    this.#deliverToNode(from, encode({ ...message, updates }));
    for (const { key } of updates) this.#refresh(key);
    this.#identity.confirm();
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
    if (!this.#budget.admit(update)) this.#sync.catchUp();
  }
}

function createContext(config: Config, socket: UdpSocket): Context {
  // The steps identify members by number.
  const id = createHash('sha256').update(config.name).digest().readUIntBE(0, 6);
  const node = createNode(nodeSetup(id));
  const transport = new Transport(socket, id, config.secret, Math.max(1, Date.now()));
  const membership = new Membership(node, transport);
  const outbox = new Outbox(transport, (to) => membership.formatFor(to));
  return { config, node, transport, membership, outbox };
}

/** Step 08 sends a digest to a seed in every round until one replies. This keeps it small, however full the store. */
function withoutValueVersions(message: RepairMessage): RepairMessage {
  if (message.type !== 'digest') return message;
  return { ...message, versions: message.versions.filter(({ key }) => subjectOf(key) !== undefined) };
}
