/** What an operator can see of a run: each node's log, counters and keys, but never which packet was lost. */
import type { Message, NodeId, Update } from '../../gossip/types.ts';
import { ROUND } from '../../host/node/round.ts';
import type { TraceEvent } from '../../host/node/trace.ts';
import { STEADY_KEYS } from '../../sim/steady-writes.ts';
import { bytesOf } from '../../sim/uplinks.ts';
import { describeUpdate, median, type Counters, type Evidence, type Holding, type LogEntry } from './tables.ts';

type EventOf<Type extends TraceEvent['type']> = Extract<TraceEvent, { type: Type }>;
type Probe = Message & { readonly seq?: number; readonly origin?: NodeId; readonly target?: NodeId };

/** The traffic is averaged over this many rounds at the end of the run. */
export const TRAFFIC_ROUNDS = 10;

class Agent {
  readonly counters = { suspicions: 0, refutations: 0, sent: 0, received: 0, dropped: 0, writes: 0, downtime: 0 };
  readonly ackTimes: number[] = [];
  /** When each direct ping was sent, by target and sequence number. */
  readonly pings = new Map<string, number>();
  readonly deadPeers = new Set<NodeId>();
  lastIndirectProbe: number | undefined;
  lastDropRound = 0;
  recentBytes = 0;
  isDown = false;
}

export class EvidenceCollector {
  readonly #agents: readonly Agent[];
  readonly #rounds: number;
  readonly #log: LogEntry[] = [];
  readonly #keys = new Set<string>();
  /** Whether the event that a node is handling is a message. Otherwise, a new belief is its own conclusion. */
  #isHearing = false;
  #now = 0;

  constructor(nodes: number, rounds: number) {
    this.#agents = Array.from({ length: nodes }, () => new Agent());
    this.#rounds = rounds;
  }

  readonly listen = (event: TraceEvent): void => {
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

  /** `read` returns what a node holds at the end of the run. */
  finish(read: (node: NodeId, key: string) => Update | undefined): Evidence {
    const counters = this.#agents.map((agent): Counters => {
      const kilobytes = agent.recentBytes / Math.min(TRAFFIC_ROUNDS, this.#rounds) / ROUND;
      return { ...agent.counters, ack: median(agent.ackTimes), traffic: Math.round(kilobytes * 10) / 10 };
    });
    const running = [...this.#agents.keys()].filter((node) => !this.#agents[node]!.isDown);
    const holdings = [...this.#keys].flatMap((key): Holding[] => {
      const groups = new Map<string, NodeId[]>();
      for (const node of running) {
        const update = read(node, key);
        const text = update === undefined ? `nothing for ${key}` : describeUpdate(update);
        groups.set(text, [...(groups.get(text) ?? []), node]);
      }
      return [...groups].map(([text, nodes]) => ({ key, text, nodes }));
    });
    return { log: this.#log, counters, holdings };
  }

  #add(node: NodeId, text: string, isDebug = false): void {
    this.#log.push({ at: this.#now, node, text, isDebug });
  }

  #onSent({ from, to, message, round }: EventOf<'sent'>): void {
    const agent = this.#agents[from]!;
    const { type, seq, origin, target } = message as Probe;
    agent.counters.sent++;
    if (round > this.#rounds - TRAFFIC_ROUNDS) agent.recentBytes += bytesOf(message);
    if (type === 'ping' && origin === from) agent.pings.set(`${to} ${seq}`, this.#now);
    if (type === 'digest') this.#add(from, `starts a sync with node ${to}`, true);
    if (type !== 'ping-req' || agent.lastIndirectProbe === seq) return;
    agent.lastIndirectProbe = seq;
    this.#add(from, `ping to node ${target} timed out; asks proxies`, true);
  }

  #onDelivered({ from, to, message }: EventOf<'delivered'>): void {
    const agent = this.#agents[to]!;
    const { type, seq, origin } = message as Probe;
    this.#isHearing = true;
    agent.counters.received++;
    const sentAt = type === 'ack' && origin === to ? agent.pings.get(`${from} ${seq}`) : undefined;
    if (sentAt !== undefined) agent.ackTimes.push(this.#now - sentAt);
  }

  #onDropped({ from, round }: EventOf<'lost'>): void {
    const agent = this.#agents[from]!;
    agent.counters.dropped++;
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

  #onBelief({ node, peer, belief }: EventOf<'believes'>): void {
    const agent = this.#agents[node]!;
    if (belief === 'dead') {
      agent.deadPeers.add(peer);
      if (this.#isHearing) this.#add(node, `hears that node ${peer} is dead`, true);
      else this.#add(node, `declares node ${peer} dead: the suspicion timed out`);
      return;
    }
    if (agent.deadPeers.delete(peer)) this.#add(node, `hears that node ${peer} is back`, true);
    if (belief !== 'suspect' || this.#isHearing) return;
    agent.counters.suspicions++;
    this.#add(node, `suspects node ${peer}: no ack, direct or indirect`);
  }

  #onProcess({ type, node }: EventOf<'crashed' | 'recovered' | 'restarted'>): void {
    const agent = this.#agents[node]!;
    agent.isDown = type === 'crashed';
    if (type === 'restarted') agent.deadPeers.clear();
    this.#add(node, { crashed: 'stops', recovered: 'starts with its saved state', restarted: 'starts empty' }[type]);
  }
}
