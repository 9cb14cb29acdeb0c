/** Splits a message that exceeds one datagram into fragments, and reassembles it. */
import { MAX_PAYLOAD_BYTES, type Datagram } from './datagram.ts';

export const MAX_FRAGMENTS = 48;
export const MAX_MESSAGE_BYTES = MAX_FRAGMENTS * MAX_PAYLOAD_BYTES;
/** Lost fragments are never resent, so the oldest incomplete message is eventually evicted. */
const MAX_INCOMPLETE = 100;

export function fragment(message: Uint8Array): Buffer[] {
  const fragments: Buffer[] = [];
  for (let start = 0; start < message.length; start += MAX_PAYLOAD_BYTES) {
    fragments.push(Buffer.from(message.subarray(start, start + MAX_PAYLOAD_BYTES)));
  }
  return fragments;
}

export class Reassembler {
  readonly #incomplete = new Map<string, Map<number, Buffer>>();

  /** Returns the whole message once its last fragment has arrived. */
  add({ from, life, number, part, parts, bytes }: Datagram): Buffer | undefined {
    if (part >= parts || parts > MAX_FRAGMENTS) return undefined;
    const id = `${from} ${life} ${number} ${parts}`;
    const fragments = this.#incomplete.get(id) ?? new Map<number, Buffer>();
    fragments.set(part, bytes);
    if (fragments.size === parts) {
      this.#incomplete.delete(id);
      return Buffer.concat(Array.from({ length: parts }, (_, index) => fragments.get(index)!));
    }
    this.#incomplete.set(id, fragments);
    if (this.#incomplete.size > MAX_INCOMPLETE) this.#incomplete.delete(this.#incomplete.keys().next().value!);
    return undefined;
  }
}
