import type { NodeId, Message } from '../gossip/types.ts';

type ProbeFields = Message & { readonly seq?: number; readonly origin?: NodeId; readonly target?: NodeId };

/** The probe that a message belongs to. An ack does not name its target. */
export interface Probe {
  readonly origin: NodeId;
  readonly seq: number;
  readonly target: NodeId | undefined;
}

/** A ping, ping-req or ack. */
export interface ProbeMessage {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly message: ProbeFields;
  /** `leaves` means that it was still in flight at the end of the round. */
  readonly fate: 'arrives' | 'lost' | 'leaves';
}

/** Beyond this many failed probes, only the failure is kept, without its messages. */
const MAX_KEPT = 500;

type Sent = Map<NodeId, { -readonly [K in keyof ProbeMessage]: ProbeMessage[K] }[]>;

/** Tracks the probe messages of the current and previous rounds by prober, so that a suspicion can be explained. */
export class Probes {
  /** The messages of each failed probe, keyed by the index of the resulting entry in `recording.changes`. */
  readonly kept = new Map<number, readonly ProbeMessage[]>();
  #current: Sent = new Map();
  #previous: Sent = new Map();

  open(): void {
    this.#previous = this.#current;
    this.#current = new Map();
  }

  sent(from: NodeId, to: NodeId, message: ProbeFields): void {
    const prober = proberOf(from, message);
    if (prober === undefined) return;
    const sent = this.#current.get(prober);
    if (sent === undefined) this.#current.set(prober, [{ from, to, message, fate: 'leaves' }]);
    else sent.push({ from, to, message, fate: 'leaves' });
  }

  /** Only this round's messages are updated. One that arrives in a later round is too late for its probe. */
  ended(from: NodeId, to: NodeId, message: ProbeFields, fate: 'arrives' | 'lost'): void {
    const prober = proberOf(from, message);
    if (prober === undefined) return;
    // Compare by value, because a real network delivers a copy.
    const isSame = (each: ProbeMessage): boolean =>
      each.from === from && each.to === to && each.message.type === message.type && each.message.seq === message.seq;
    const sent = this.#current.get(prober)?.find(isSame);
    if (sent !== undefined) sent.fate = fate;
  }

  /** Saves the messages of `node`'s failed probe of `peer` as the cause of entry `change`. */
  explain(change: number, node: NodeId, peer: NodeId): void {
    const all = this.#previous.get(node) ?? [];
    const ping = all.find(({ from, to, message }) => from === node && to === peer && message.type === 'ping');
    if (ping === undefined) return;
    const messages = all.filter(({ message }) => message.seq === ping.message.seq);
    this.kept.set(change, this.kept.size < MAX_KEPT ? messages : []);
  }
}

export function probeOf(from: NodeId, to: NodeId, message: ProbeFields): Probe | undefined {
  const origin = proberOf(from, message);
  if (!Number.isInteger(origin) || origin! < 0) return undefined;
  const target = message.type === 'ack' ? undefined : Number.isInteger(message.target) ? message.target : to;
  return { origin: origin!, seq: Number.isInteger(message.seq) ? message.seq! : 0, target };
}

/** The node that started the probe, or undefined for other messages. */
function proberOf(from: NodeId, { type, origin }: ProbeFields): NodeId | undefined {
  if (type === 'ping-req') return from;
  return type === 'ping' || type === 'ack' ? origin : undefined;
}
