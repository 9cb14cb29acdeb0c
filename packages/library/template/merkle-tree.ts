/**
 * A hash tree over all keys. A range is a prefix of a key's hexadecimal hash: '' holds every key, 'a' a sixteenth of
 * them, and so on. A range's hash is the sum of its updates' fingerprints, so a write adjusts it in constant time.
 */
import { createHash } from 'node:crypto';
import type { Update } from '../../../src/gossip/types.ts';

export const ROOT = '';
const DEPTH = 3;
const FINGERPRINT_BYTES = 6;
const MODULUS = 2 ** (8 * FINGERPRINT_BYTES);

interface Range {
  hash: number;
  readonly keys: Set<string>;
}

export function subranges(range: string): string[] {
  return range.length < DEPTH ? Array.from({ length: 16 }, (_, digit) => range + digit.toString(16)) : [];
}

export class MerkleTree {
  readonly #ranges = new Map<string, Range>();
  readonly #fingerprints = new Map<string, number>();

  hashOf(range: string): number {
    return this.#ranges.get(range)?.hash ?? 0;
  }

  keysIn(range: string): string[] {
    return [...(this.#ranges.get(range)?.keys ?? [])];
  }

  /** Unless `isHashed` is true, the key is listed in its ranges but does not affect their hashes. */
  set({ key, version, writer }: Update, isHashed: boolean): void {
    const fingerprint = isHashed ? sha256(`${version} ${writer} ${key}`).readUIntBE(0, FINGERPRINT_BYTES) : 0;
    if (fingerprint === this.#fingerprints.get(key)) return;
    this.delete(key);
    this.#fingerprints.set(key, fingerprint);
    for (const name of rangesContaining(key)) {
      const range = this.#ranges.get(name) ?? { hash: 0, keys: new Set<string>() };
      range.hash = (range.hash + fingerprint) % MODULUS;
      range.keys.add(key);
      this.#ranges.set(name, range);
    }
  }

  delete(key: string): void {
    const fingerprint = this.#fingerprints.get(key);
    if (fingerprint === undefined) return;
    this.#fingerprints.delete(key);
    for (const name of rangesContaining(key)) {
      const range = this.#ranges.get(name)!;
      range.hash = (range.hash - fingerprint + MODULUS) % MODULUS;
      range.keys.delete(key);
      if (range.keys.size === 0) this.#ranges.delete(name);
    }
  }
}

function rangesContaining(key: string): string[] {
  const path = sha256(key).toString('hex');
  return Array.from({ length: DEPTH + 1 }, (_, length) => path.slice(0, length));
}

function sha256(text: string): Buffer {
  return createHash('sha256').update(text).digest();
}
