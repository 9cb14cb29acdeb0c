/** Batches the packets for each peer, and paces bulk transfers so that they don't overflow its socket buffer. */
import { MAX_PAYLOAD_BYTES } from '../../../src/datagram/codec.ts';
import { pack, split, type Format, type Packet } from './packets.ts';
import { Timers } from './timers.ts';
import type { Destination, Transport } from './transport.ts';

/** Bulk transfers send about 300 datagrams per second to each peer. */
const BURST_DATAGRAMS = 6;
const BURST_INTERVAL = 25;
/** Bulk packets are compressed in chunks of this much JSON, to keep the event loop responsive. */
const CHUNK_LENGTH = 8_000;

export class Outbox {
  readonly formatFor: (to: Destination) => Format;
  readonly #transport: Transport;
  readonly #timers = new Timers();
  readonly #batches = new Map<Destination, Packet[]>();
  readonly #backlogs = new Map<Destination, Packet[]>();

  constructor(transport: Transport, formatFor: (to: Destination) => Format) {
    this.#transport = transport;
    this.formatFor = formatFor;
  }

  /** Sends as soon as the current event has been handled, ahead of any bulk transfer. */
  send(to: Destination, packet: Packet): void {
    if (this.#batches.size === 0) queueMicrotask(() => this.flush());
    const batch = this.#batches.get(to) ?? [];
    batch.push(packet);
    this.#batches.set(to, batch);
  }

  sendPaced(to: Destination, packet: Packet): void {
    if (!this.#backlogs.has(to)) {
      this.#backlogs.set(to, []);
      queueMicrotask(() => this.#sendBurst(to));
    }
    this.#backlogs.get(to)!.push(...splitIntoChunks(packet));
  }

  hasBacklog(to: Destination): boolean {
    return (this.#backlogs.get(to)?.length ?? 0) > 0;
  }

  queuedUpdates(): number {
    const packets = [...this.#backlogs.values()].flat();
    return packets.reduce((sum, packet) => sum + (packet.type === 'delta' ? packet.updates.length : 0), 0);
  }

  /** Sends the batches now. */
  flush(): void {
    for (const [to, batch] of this.#batches) this.#transmit(to, batch);
    this.#batches.clear();
  }

  close(): void {
    this.#timers.stop();
  }

  #sendBurst(to: Destination): void {
    const backlog = this.#backlogs.get(to)!;
    if (backlog.length === 0) {
      this.#backlogs.delete(to);
      return;
    }
    let sent = 0;
    while (sent < BURST_DATAGRAMS && backlog.length > 0) {
      sent += this.#transmit(to, backlog.splice(0, firstChunk(backlog).length));
    }
    this.#timers.after(BURST_INTERVAL, () => this.#sendBurst(to));
  }

  /** Returns the number of datagrams sent. */
  #transmit(to: Destination, packets: readonly Packet[]): number {
    let datagrams = 0;
    for (const payload of pack(packets, this.formatFor(to))) {
      this.#transport.send(to, payload);
      datagrams += Math.ceil(payload.length / MAX_PAYLOAD_BYTES);
    }
    return datagrams;
  }
}

function splitIntoChunks(packet: Packet): Packet[] {
  const pieces = JSON.stringify(packet).length > CHUNK_LENGTH ? split(packet) : [packet];
  return pieces.length > 1 ? pieces.flatMap(splitIntoChunks) : pieces;
}

/** The leading items that fit into one chunk. The first item is always included. */
export function firstChunk<T>(items: Iterable<T>): T[] {
  const chunk: T[] = [];
  let length = 0;
  for (const item of items) {
    length += JSON.stringify(item).length;
    if (length > CHUNK_LENGTH && chunk.length > 0) break;
    chunk.push(item);
  }
  return chunk;
}
