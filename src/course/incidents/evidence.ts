/** What an operator can see of a run: each node's log, metrics and keys, but never which packet was lost. */
import type { GossipNode, Message, NodeId } from '../../gossip/types.ts';
import { ROUND } from '../../host/node/round.ts';
import type { TraceEvent } from '../../host/node/trace.ts';
import { hasSteadyWrites, type Scenario } from '../../sim/scenario.ts';
import { STEADY_KEYS } from '../../sim/steady-writes.ts';
import { bytesOf } from '../../sim/uplinks.ts';
import { WINDOW_SECONDS } from './dashboard.ts';
import { MetricsCollector } from './metrics.ts';
import { describeUpdate, describeValue, type Counters, type Evidence, type Holding, type LogEntry } from './tables.ts';
import { median } from '../../platform/median.ts';

type EventOf<Type extends TraceEvent['type']> = Extract<TraceEvent, { type: Type }>;
type Probe = Message & { readonly seq?: number; readonly origin?: NodeId; readonly target?: NodeId };

/** Recent deaths are those of this many rounds. */
const DEATH_ROUNDS = 10;

class Agent {
  readonly counters = { suspicions: 0, refutations: 0, sent: 0, received: 0, dropped: 0, writes: 0, downtime: 0 };
  readonly ackTimes: number[] = [];
  /** When each direct ping was sent, by target and sequence number. */
  readonly pings = new Map<string, number>();
  readonly deadPeers = new Set<NodeId>();
  /** The last round in which it began to consider each peer dead. */
  readonly deathRounds = new Map<NodeId, number>();
  /** The keys for which it held a tombstone after the last round. */
  readonly tombstones = new Set<string>();
  lastIndirectProbe: number | undefined;
  lastDropRound = 0;
  recentBytes = 0;
  isDown = false;
}

export class EvidenceCollector {
  readonly #agents: readonly Agent[];
  readonly #scenario: Scenario;
  readonly #metrics: MetricsCollector;
  #holdings: Holding[] = [];
  readonly #log: LogEntry[] = [];
  readonly #keys = new Set<string>();
  /** The highest version that a client has written, by key. */
  readonly #written = new Map<string, number>();
  /** Whether the event that a node is handling is a message. Otherwise, a new belief is its own conclusion. */
  #isHearing = false;
  #now = 0;

  constructor(scenario: Scenario) {
    this.#scenario = scenario;
    this.#agents = Array.from({ length: scenario.nodes }, () => new Agent());
    this.#metrics = new MetricsCollector(scenario.nodes, scenario.rounds);
  }

  readonly listen = (event: TraceEvent): void => {
    // A claim may continue the run, but the evidence ends where the remedies are compared.
    if (event.round > this.#scenario.rounds) return;
    this.#now = event.at;
    switch (event.type) {
      case 'round':
        for (const agent of this.#agents) if (agent.isDown) agent.counters.downtime++;
        this.#isHearing = false;
        break;
      case 'timer':
        this.#isHearing = false;
        break;
      case 'sent':
        return this.#onSent(event);
      case 'delivered':
        return this.#onDelivered(event);
      case 'lost':
        // A node sees its own queue overflow, and no other loss.
        if (event.reason === 'queue') this.#onDropped(event);
        break;
      case 'wrote':
        this.#agents[event.node]!.counters.writes++;
        this.#metrics.add(event.node, event.round, 'writes');
        this.#written.set(event.update.key, Math.max(event.update.version, this.#written.get(event.update.key) ?? 0));
        return this.#add(event.node, `writes ${describeUpdate(event.update)}`);
      case 'learned':
        return this.#onLearned(event);
      case 'believes':
        return this.#onBelief(event);
      case 'crashed':
      case 'recovered':
      case 'restarted':
        return this.#onProcess(event);
    }
  };

  /** Reads the nodes' stores, because the trace does not show a discarded tombstone. */
  endRound(round: number, nodes: readonly GossipNode[]): void {
    if (round > this.#scenario.rounds) return;
    const keys = [...new Set(this.#scenario.writes.map(({ key }) => key))];
    const states = this.#agents.map(({ isDown, deathRounds, tombstones }, node) => {
      const recentlyDead = [...deathRounds].flatMap(([peer, at]) => (at > round - DEATH_ROUNDS ? [peer] : []));
      if (isDown) return { isDown, recentlyDead, holds: [] };
      const store = nodes[node]!;
      if (hasSteadyWrites(this.#scenario)) {
        const stale = [...this.#written].filter(([key, version]) => (store.read(key)?.version ?? 0) < version);
        this.#metrics.add(node, round, 'hot', STEADY_KEYS.filter((key) => store.isHot(key)).length);
        this.#metrics.add(node, round, 'stale', stale.length);
      }
      for (const key of tombstones) {
        const text = `discards the tombstone for ${key}`;
        if (store.read(key) === undefined) this.#log.push({ at: round * ROUND, node, text, isDebug: false });
      }
      const updates = keys.flatMap((key) => store.read(key) ?? []);
      tombstones.clear();
      for (const { key, value } of updates) if (value === '') tombstones.add(key);
      const prefix = (key: string): string => (keys.length > 1 ? `${key} = ` : '');
      return { isDown, recentlyDead, holds: updates.map(({ key, value }) => prefix(key) + describeValue(value)) };
    });
    this.#metrics.endSecond(round, states);
    if (round === this.#scenario.rounds) this.#holdings = this.#readHoldings(nodes);
  }

  finish(): Evidence {
    const counters = this.#agents.map((agent): Counters => {
      const kilobytes = agent.recentBytes / Math.min(WINDOW_SECONDS, this.#scenario.rounds) / ROUND;
      return { ...agent.counters, ack: median(agent.ackTimes), traffic: Math.round(kilobytes * 10) / 10 };
    });
    const log = this.#log.toSorted((a, b) => a.at - b.at);
    return { log, counters, holdings: this.#holdings, metrics: this.#metrics.finish(this.#scenario) };
  }

  #readHoldings(stores: readonly GossipNode[]): Holding[] {
    const running = [...this.#agents.keys()].filter((node) => !this.#agents[node]!.isDown);
    return [...this.#keys].flatMap((key): Holding[] => {
      const groups = new Map<string, NodeId[]>();
      for (const node of running) {
        const update = stores[node]!.read(key);
        const text = update === undefined ? `nothing for ${key}` : describeUpdate(update);
        groups.set(text, [...(groups.get(text) ?? []), node]);
      }
      return [...groups].map(([text, nodes]) => ({ key, text, nodes }));
    });
  }

  #add(node: NodeId, text: string, isDebug = false): void {
    this.#log.push({ at: this.#now, node, text, isDebug });
  }

  #onSent({ from, to, message, round, bytes = bytesOf(message) }: EventOf<'sent'>): void {
    const agent = this.#agents[from]!;
    const { type, seq, origin, target } = message as Probe;
    agent.counters.sent++;
    this.#metrics.addMessage(from, round, message, bytes);
    if (round > this.#scenario.rounds - WINDOW_SECONDS) agent.recentBytes += bytes;
    if (type === 'ping' && origin === from) agent.pings.set(`${to} ${seq}`, this.#now);
    if (type === 'digest') this.#add(from, `starts a sync with node ${to}`, true);
    if (type !== 'ping-req' || agent.lastIndirectProbe === seq) return;
    agent.lastIndirectProbe = seq;
    this.#add(from, `ping to node ${target} timed out; asks proxies`, true);
  }

  #onDelivered({ from, to, message, round }: EventOf<'delivered'>): void {
    const agent = this.#agents[to]!;
    const { type, seq, origin } = message as Probe;
    this.#isHearing = true;
    agent.counters.received++;
    this.#metrics.add(to, round, 'received');
    const sentAt = type === 'ack' && origin === to ? agent.pings.get(`${from} ${seq}`) : undefined;
    if (sentAt === undefined) return;
    agent.ackTimes.push(this.#now - sentAt);
    this.#metrics.add(to, round, 'acks');
    this.#metrics.add(to, round, 'ackTime', this.#now - sentAt);
  }

  #onDropped({ from, round }: EventOf<'lost'>): void {
    const agent = this.#agents[from]!;
    agent.counters.dropped++;
    this.#metrics.add(from, round, 'dropped');
    if (agent.lastDropRound !== round) this.#add(from, 'send queue is full; drops messages', true);
    agent.lastDropRound = round;
  }

  #onLearned({ node, from, update }: EventOf<'learned'>): void {
    this.#keys.add(update.key);
    if (from === undefined || STEADY_KEYS.includes(update.key)) return;
    if (!update.key.startsWith('member/')) return this.#add(node, `stores ${describeUpdate(update)} from node ${from}`);
    if (update.key !== `member/${node}` || update.value !== 'alive') return;
    this.#agents[node]!.counters.refutations++;
    this.#add(node, `refutes a suspicion that it heard from node ${from}`);
  }

  #onBelief({ node, peer, belief, round }: EventOf<'believes'>): void {
    const agent = this.#agents[node]!;
    if (belief === 'dead') {
      agent.deadPeers.add(peer);
      agent.deathRounds.set(peer, round);
      if (this.#isHearing) this.#add(node, `hears that node ${peer} is dead`, true);
      else this.#add(node, `declares node ${peer} dead: the suspicion timed out`);
      return;
    }
    if (agent.deadPeers.delete(peer)) this.#add(node, `hears that node ${peer} is back`, true);
    if (belief !== 'suspect' || this.#isHearing) return;
    agent.counters.suspicions++;
    this.#metrics.add(node, round, 'suspicions');
    this.#add(node, `suspects node ${peer}: no ack, direct or indirect`);
  }

  #onProcess({ type, node }: EventOf<'crashed' | 'recovered' | 'restarted'>): void {
    const agent = this.#agents[node]!;
    agent.isDown = type === 'crashed';
    if (type === 'restarted') {
      agent.deadPeers.clear();
      agent.tombstones.clear();
    }
    this.#add(node, { crashed: 'stops', recovered: 'starts with its saved state', restarted: 'starts empty' }[type]);
  }
}
