import { concatBytes } from '@noble/hashes/utils.js';
import { Inflate, Z_SYNC_FLUSH } from 'pako';

const TOO_LARGE = new RangeError('too large');

/** `gzip` has a header and a checksum, and a zip entry is `raw`. It stops as soon as the result exceeds `limit`. */
export function decompress(
  format: 'gzip' | 'raw',
  data: Uint8Array,
  limit: number,
): Uint8Array | 'too large' | 'corrupted' {
  const stream = new Inflate({ raw: format === 'raw' });
  const chunks: Uint8Array[] = [];
  let size = 0;
  stream.onData = (chunk) => {
    size += chunk.length;
    if (size > limit) throw TOO_LARGE;
    chunks.push(chunk);
  };
  try {
    stream.push(data, true);
  } catch (error) {
    if (error === TOO_LARGE) return 'too large';
    throw error;
  }
  return stream.err === 0 ? concatBytes(...chunks) : 'corrupted';
}

/** The first bytes of a zip entry, from the start of its compressed data. */
export function decompressStart(data: Uint8Array): Uint8Array {
  const stream = new Inflate({ raw: true });
  let first: Uint8Array | undefined;
  stream.onData = (chunk) => void (first ??= chunk);
  stream.push(data, Z_SYNC_FLUSH);
  return first ?? new Uint8Array();
}
