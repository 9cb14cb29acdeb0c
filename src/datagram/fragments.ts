/** Splits a message that exceeds one datagram into fragments, and reassembles it. */
import { MAX_PAYLOAD_BYTES, type Datagram } from './codec.ts';

export const MAX_FRAGMENTS = 48;
export const MAX_MESSAGE_BYTES = MAX_FRAGMENTS * MAX_PAYLOAD_BYTES;
/** Lost fragments are never resent, so the oldest incomplete message is eventually evicted. */
const MAX_INCOMPLETE = 256;

/** An empty message is one empty fragment. Returns undefined if the message needs too many. */
export function fragment(message: Uint8Array, size = MAX_PAYLOAD_BYTES): Uint8Array[] | undefined {
  const length = Math.max(1, Math.ceil(message.length / size));
  if (length > MAX_FRAGMENTS) return undefined;
  return Array.from({ length }, (_, index) => message.subarray(index * size, (index + 1) * size));
}

export class Reassembler {
  readonly #incomplete = new Map<string, Map<number, Uint8Array>>();

  /** Returns the whole message once its last fragment has arrived. */
  add({ from, life, number, part, parts, bytes }: Datagram): Uint8Array | undefined {
    if (part >= parts || parts > MAX_FRAGMENTS) return undefined;
    if (parts === 1) return new Uint8Array(bytes);
    const id = `${from} ${life} ${number} ${parts}`;
    const fragments = this.#incomplete.get(id) ?? new Map<number, Uint8Array>();
    fragments.set(part, bytes);
    if (fragments.size === parts) {
      this.#incomplete.delete(id);
      return new Uint8Array(Buffer.concat(Array.from({ length: parts }, (_, index) => fragments.get(index)!)));
    }
    this.#incomplete.set(id, fragments);
    if (this.#incomplete.size > MAX_INCOMPLETE) this.#incomplete.delete(this.#incomplete.keys().next().value!);
    return undefined;
  }
}
