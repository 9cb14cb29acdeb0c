import type { CreateNode, GossipEvent, GossipNode, Message, NodeId, NodeSetup } from '../../../src/gossip/types.ts';
import type { Random, StoringNode, Update } from '../../../src/gossip/types.ts';
import { NodeCaller } from '../../../src/host/node/validate-effects.ts';
import type { Address } from '../../../src/wire/transport.ts';
import { decodeClocks, decodeLeaveIntents, decodePacket, encodeIntent, encodePackets, ZERO_CLOCKS } from './codec.ts';
import type { Clocks, ClusterState, Identity, MemberRecord, WireMessage } from './codec.ts';
import { addressOf, Directory, SELF, toUpdate } from './directory.ts';
import { memberKey } from '../../../src/host/node/membership.ts';

/** memberlist's LAN defaults, where step 06 has an equivalent. The last three belong to step 07 and are unused. */
const SETTINGS: Omit<NodeSetup, 'id' | 'members' | 'random'> = {
  fanout: 3,
  k: 6,
  decay: 'feedback-counter',
  pingTimeout: 500,
  proxies: 3,
  probeOrder: 'round-robin',
  suspicionTimeout: 4500,
  repairEvery: 30,
  graceRounds: 30,
  budget: Infinity,
};
const MAX_PENDING_PINGS = 1024;
/** A death stays hot while the node has no live peers. By the time it has one, the news may be false. */
const RELAY_DEATH_ROUNDS = 3;
/** memberlist also forgets a departed member after 30 seconds. */
const KEEP_LEFT_ROUNDS = 30;

/** A suspicion or death that came from another member. A push-pull does not name the accuser. */
interface Accusation {
  readonly version: number;
  readonly accuser: string | undefined;
}

/** The messages of steps 05 and 06. Which fields are present depends on `type`. */
interface StepMessage extends Message {
  readonly seq?: number;
  readonly origin?: NodeId;
  readonly target?: NodeId;
}

export interface BridgeOptions {
  readonly createNode: CreateNode;
  readonly self: Identity;
  readonly random: Random;
  send(to: Address, packet: Uint8Array): void;
  after(milliseconds: number, callback: () => void): void;
}

/** Makes an unchanged step 06 node speak memberlist's protocol. It does no I/O, and throws if the node does. */
export class SerfBridge {
  readonly #options: BridgeOptions;
  readonly #directory: Directory;
  readonly #caller: NodeCaller<StepMessage>;
  readonly #node: GossipNode<StepMessage>;
  /** memberlist's acks have no `origin`, so outgoing pings are renumbered and their acks looked up here. */
  readonly #pendingAcks = new Map<number, StepMessage>();
  readonly #accusations = new Map<NodeId, Accusation>();
  /** For how many rounds each member has been dead or left. */
  readonly #departedRounds = new Map<NodeId, number>();
  #sequence = 0;
  #clocks = ZERO_CLOCKS;
  #lastIntent: { readonly intent: 'join' | 'leave'; readonly time: number } | undefined;

  constructor(options: BridgeOptions) {
    this.#options = options;
    this.#directory = new Directory(options.self);
    this.#caller = new NodeCaller<StepMessage>({
      round: undefined,
      isPeer: (_from, to) => typeof to === 'number' && to !== SELF && this.#directory.get(to) !== undefined,
      peersOf: () => 'another member of the cluster',
      haveMembersChanged: () => false,
      send: (_from, to, message) => this.#send(to, message),
      startTimer: (_node, id, after) => options.after(after, () => this.#dispatch({ type: 'timer', id })),
    });
    const setup = { ...SETTINGS, id: SELF, members: [SELF], random: options.random };
    this.#node = this.#caller.create(options.createNode, setup);
    // memberlist ignores a new member in incarnation 0.
    this.#caller.write(SELF, this.#node, toUpdate(SELF, 1, 'alive'));
  }

  /** The node's current view of the cluster, itself first. */
  members(): MemberRecord[] {
    return this.#directory.ids().flatMap((id) => this.#recordOf(id) ?? []);
  }

  /**
   * The members to list in a push-pull. Accusations are left out: the receiver would apply a stale leave to a member
   * that has since rejoined, and would count a suspicion as its own.
   */
  sharedMembers(): MemberRecord[] {
    return this.members()
      .filter(isLive)
      .map((member) => ({ ...member, status: 'alive' }));
  }

  /** An agent that joins through this node starts from these clocks. If they lag, its leave is ignored as stale. */
  sharedState(): ClusterState {
    return { members: this.sharedMembers(), clocks: this.#clocks };
  }

  startRound(): void {
    this.#ageDepartedMembers();
    this.#dispatch({ type: 'round' });
  }

  receive(from: Address, packet: Uint8Array): void {
    for (const clocks of decodeClocks(packet)) this.#witness(clocks);
    for (const { Node, LTime } of decodeLeaveIntents(packet)) this.#refuteLeave(Node, LTime);
    for (const message of decodePacket(packet)) this.#receiveMessage(from, message);
  }

  /** Merges a push-pull. As in memberlist, a reported death counts only as a suspicion, which can be refuted. */
  merge({ members, clocks }: ClusterState): void {
    this.#witness(clocks);
    for (const member of members) this.#learn(member.status === 'dead' ? { ...member, status: 'suspect' } : member);
    for (const member of members.filter(({ status }) => status === 'alive')) this.#promptRefutation(member);
  }

  announceJoin(): void {
    this.announceIntent('join');
    this.#broadcast(this.#aboutSelf('alive'));
  }

  announceIntent(intent: 'join' | 'leave'): void {
    const time = this.#clocks.LTime + 1;
    this.#lastIntent = { intent, time };
    this.#witness({ ...ZERO_CLOCKS, LTime: time + 1 });
    this.#broadcast([encodeIntent(intent, this.#options.self.Node, time)]);
  }

  /** Serf logs this as a failure unless it has already processed the leave intent. */
  announceLeft(): void {
    this.#broadcast(this.#aboutSelf('left'));
  }

  /** Like an agent, a member that is not leaving answers a leave in its name with a later join. */
  #refuteLeave(name: string, time: number): void {
    const last = this.#lastIntent;
    if (name === this.#options.self.Node && last?.intent === 'join' && time > last.time) this.announceIntent('join');
  }

  #witness({ LTime, EventLTime, QueryLTime }: Clocks): void {
    this.#clocks = {
      LTime: Math.max(this.#clocks.LTime, LTime),
      EventLTime: Math.max(this.#clocks.EventLTime, EventLTime),
      QueryLTime: Math.max(this.#clocks.QueryLTime, QueryLTime),
    };
  }

  #aboutSelf(status: 'alive' | 'left'): Uint8Array[] {
    const [self] = this.members();
    return self === undefined ? [] : encodePackets([toMessage({ ...self, status }, self.Node)]);
  }

  #broadcast(packets: readonly Uint8Array[]): void {
    const [, ...peers] = this.members();
    for (const peer of peers.filter(isLive)) this.#transmit(addressOf(peer), packets);
  }

  #recordOf(id: NodeId): MemberRecord | undefined {
    const update = this.#node.read(memberKey(id));
    return update && this.#directory.toRecord(update);
  }

  #ageDepartedMembers(): void {
    for (const id of this.#directory.ids()) {
      const record = this.#recordOf(id);
      if (record === undefined || isLive(record)) continue;
      const rounds = (this.#departedRounds.get(id) ?? 0) + 1;
      this.#departedRounds.set(id, rounds);
      if (record.status !== 'left' || rounds < KEEP_LEFT_ROUNDS) continue;
      (this.#node as Partial<StoringNode<StepMessage>>).forget?.(memberKey(id));
      this.#directory.retire(id);
    }
  }

  /**
   * A member that rejoins through an agent that never knew it starts its incarnations over, so the node would ignore
   * it. Told of its own death, and only it, the member refutes that with an incarnation that everyone accepts.
   */
  #promptRefutation(claimed: Identity): void {
    const id = this.#directory.idOf(claimed.Node);
    const record = id === undefined ? undefined : this.#recordOf(id);
    if (record === undefined || isLive(record)) return;
    const notice = toMessage(record, this.#options.self.Node);
    this.#transmit(addressOf(claimed), encodePackets([notice]));
  }

  #receiveMessage(address: Address, message: WireMessage): void {
    switch (message.type) {
      case 'alive': {
        const { type, ...record } = message;
        this.#learn({ ...record, status: type });
        return this.#promptRefutation(record);
      }
      case 'suspect':
      case 'dead': {
        const id = this.#directory.idOf(message.Node);
        if (id === undefined) return;
        const status = message.type === 'dead' && message.From === message.Node ? 'left' : message.type;
        return this.#learn({ ...this.#directory.get(id)!, Incarnation: message.Incarnation, status }, message.From);
      }
      default:
        return this.#receiveProbe(address, message);
    }
  }

  #receiveProbe(address: Address, message: Extract<WireMessage, { SeqNo: number }>): void {
    const from = this.#directory.idAt(address);
    const seq = message.SeqNo;
    // A ping for another name was meant for a previous owner of this address.
    if (from === SELF || (message.type === 'ping' && message.Node !== this.#options.self.Node)) return;

    if (from === undefined) {
      // A new member can probe this node before the news of its join arrives.
      if (message.type === 'ping') this.#transmit(address, encodePackets([{ type: 'ack', SeqNo: seq }]));
    } else if (message.type === 'ping') {
      this.#deliver(from, { type: 'ping', seq, origin: from });
    } else if (message.type === 'ping-req') {
      const target = this.#directory.idOf(message.Node);
      if (target !== undefined && target !== SELF) this.#deliver(from, { type: 'ping-req', seq, target });
    } else {
      const ack = this.#pendingAcks.get(seq);
      if (ack !== undefined) this.#deliver(from, { ...ack });
    }
  }

  #learn(record: MemberRecord, accuser?: string): void {
    let id = this.#directory.idOf(record.Node);
    if (record.status === 'alive') id ??= this.#directory.add(record);
    if (id === undefined) return;
    const update = toUpdate(id, record.Incarnation, record.status);
    const known = this.#node.read(update.key);
    if (known === undefined ? record.status !== 'alive' : update.version <= known.version) return;
    if (record.status === 'alive') this.#accusations.delete(id);
    else this.#accusations.set(id, { version: update.version, accuser });
    if (isLive(record)) this.#departedRounds.delete(id);
    this.#directory.replace(id, record);
    this.#caller.write(SELF, this.#node, update);
  }

  #send(to: NodeId, message: StepMessage): void {
    const peer = this.#directory.get(to)!;
    const updates = message.updates ?? [];
    const messages = [...updates.flatMap((update) => this.#toGossip(to, update)), ...this.#toProbe(peer, message)];
    this.#transmit(addressOf(peer), encodePackets(messages));

    if (message.type !== 'push') return;
    // memberlist sends no feedback. Counting every push as redundant turns `k` into its retransmit limit.
    for (const { key, version, writer } of updates) {
      const feedback = { type: 'feedback', key, version, writer, news: false };
      this.#options.after(0, () => this.#deliver(to, feedback));
    }
  }

  #toProbe(peer: Identity, { type, seq = 0, origin = SELF, target }: StepMessage): WireMessage[] {
    if (type === 'ack') return [{ type, SeqNo: seq }];
    if (type === 'ping') return [{ type, SeqNo: this.#expectAck(seq, origin), Node: peer.Node }];
    const probed = target === undefined ? undefined : this.#directory.get(target);
    if (type !== 'ping-req' || probed === undefined) return [];
    return [{ type, SeqNo: this.#expectAck(seq, SELF), Node: probed.Node, Target: probed.Addr, Port: probed.Port }];
  }

  /** memberlist shortens a suspicion's timeout for each new accuser, so a relayed one keeps its original `From`. */
  #toGossip(to: NodeId, update: Update): WireMessage[] {
    const record = this.#directory.toRecord(update);
    const id = update.writer;
    // Agents spread a leave themselves. From this node, it could arrive without Serf's intent and count as a failure.
    if (record === undefined || record.status === 'left') return [];
    if (record.status === 'dead' && (this.#departedRounds.get(id) ?? 0) > RELAY_DEATH_ROUNDS) return [];
    const { Node: self } = this.#options.self;
    const accusation = this.#accusations.get(id);
    if (accusation?.version !== update.version) return [toMessage(record, self)];
    // With no accuser to name, only the suspect is told, so that it can refute.
    if (accusation.accuser === undefined && to !== id) return [];
    return [toMessage(record, accusation.accuser ?? self)];
  }

  #expectAck(seq: number, origin: NodeId): number {
    this.#sequence++;
    this.#pendingAcks.set(this.#sequence, { type: 'ack', seq, origin });
    this.#pendingAcks.delete(this.#sequence - MAX_PENDING_PINGS);
    return this.#sequence;
  }

  #transmit(address: Address | undefined, packets: readonly Uint8Array[]): void {
    if (address === undefined) return;
    for (const packet of packets) this.#options.send(address, packet);
  }

  #deliver(from: NodeId, message: StepMessage): void {
    this.#dispatch({ type: 'message', from, message });
  }

  #dispatch(event: GossipEvent<StepMessage>): void {
    this.#caller.carryOut(SELF, event, this.#caller.handle(SELF, this.#node, event));
  }
}

function isLive({ status }: MemberRecord): boolean {
  return status === 'alive' || status === 'suspect';
}

function toMessage({ status, ...record }: MemberRecord, accuser: string): WireMessage {
  if (status === 'alive') return { type: 'alive', ...record };
  const { Node, Incarnation } = record;
  // A death reported by the member itself is a graceful leave.
  if (status === 'left') return { type: 'dead', Node, Incarnation, From: Node };
  return { type: status, Node, Incarnation, From: accuser };
}
