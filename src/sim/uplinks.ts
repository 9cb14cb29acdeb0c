import type { Message, NodeId } from '../gossip/types.ts';

/** The IPv4 and UDP headers of a datagram. */
const HEADER_BYTES = 28;
/** A message that would wait longer is dropped. */
const MAX_WAIT_MS = 2000;

/** A message's size on the network: one byte for each character of its JSON, and the headers. */
export function bytesOf(message: Message): number {
  // The nodes of step 09 have already encoded their messages.
  const { json } = message as { json?: unknown };
  return (typeof json === 'string' ? json : JSON.stringify(message)).length + HEADER_BYTES;
}

const PROBE_TYPES = new Set(['ping', 'ping-req', 'ack']);

export function isProbe({ type }: Message): boolean {
  return PROBE_TYPES.has(type);
}

/** Each node's outgoing link: a first-in, first-out queue that drains at a fixed rate. */
export class Uplinks {
  /** In kB per second, which is also bytes per millisecond. */
  readonly #bandwidth: number;
  /** When each node's queue will be empty. */
  readonly #freeAt: Float64Array;

  constructor(nodes: number, bandwidth: number) {
    this.#bandwidth = bandwidth;
    this.#freeAt = new Float64Array(nodes);
  }

  /** Queues a message. Returns the milliseconds until all of it is sent, or undefined if the queue is full. */
  enqueue(from: NodeId, bytes: number, now: number): number | undefined {
    const wait = Math.max(0, this.#freeAt[from]! - now);
    if (wait > MAX_WAIT_MS) return undefined;
    const delay = wait + bytes / this.#bandwidth;
    this.#freeAt[from] = now + delay;
    return Math.round(delay);
  }
}
