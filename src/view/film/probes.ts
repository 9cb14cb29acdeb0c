import type { NodeId } from '../../gossip/types.ts';
import type { Talk } from '../sequence/talk.ts';

/** A message that was sent to find out whether somebody lives. */
export interface ProbeMessage {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly message: Talk;
  /** `leaves`: it was still under way when the round was over. */
  readonly fate: 'arrives' | 'lost' | 'leaves';
}

/** More accusations than this are a picture of their own: nobody asks after each. */
const MOST = 500;

type Sent = Map<NodeId, { -readonly [K in keyof ProbeMessage]: ProbeMessage[K] }[]>;

/**
 * Remembers the pings, the requests for help and the acks of this round and the last one, by who wants to know.
 * So whoever accuses somebody can be asked why.
 */
export class Probes {
  /** For some entries in `film.changes`, the messages that led there. */
  readonly kept = new Map<number, readonly ProbeMessage[]>();
  #present: Sent = new Map();
  #last: Sent = new Map();

  open(): void {
    this.#last = this.#present;
    this.#present = new Map();
  }

  sent(from: NodeId, to: NodeId, message: Talk): void {
    const asker = askerOf(from, message);
    if (asker === undefined) return;
    const sent = this.#present.get(asker);
    if (sent === undefined) this.#present.set(asker, [{ from, to, message, fate: 'leaves' }]);
    else sent.push({ from, to, message, fate: 'leaves' });
  }

  /** What arrives in a later round than it was sent in has come too late. */
  ended(from: NodeId, to: NodeId, message: Talk, fate: 'arrives' | 'lost'): void {
    const asker = askerOf(from, message);
    if (asker === undefined) return;
    // On a real network, what arrives is a copy of what was sent.
    const isSame = (each: ProbeMessage): boolean =>
      each.from === from && each.to === to && each.message.type === message.type && each.message.seq === message.seq;
    const sent = this.#present.get(asker)?.find(isSame);
    if (sent !== undefined) sent.fate = fate;
  }

  /** `node` has found out by itself that `peer` does not answer. That is the entry `change`. */
  explain(change: number, node: NodeId, peer: NodeId): void {
    const all = this.#last.get(node) ?? [];
    const ping = all.find(({ from, to, message }) => from === node && to === peer && message.type === 'ping');
    if (ping === undefined || this.kept.size === MOST) return;
    this.kept.set(
      change,
      all.filter(({ message }) => message.seq === ping.message.seq),
    );
  }
}

/** Who wants to know; undefined for messages about something else. */
function askerOf(from: NodeId, { type, origin }: Talk): NodeId | undefined {
  if (type === 'ping-req') return from;
  return type === 'ping' || type === 'ack' ? origin : undefined;
}
