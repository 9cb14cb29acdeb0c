/** The part of node:zlib that the grader's archive readers call. */
import { Gunzip, Inflate } from 'fflate';

interface Options {
  readonly maxOutputLength: number;
  /** If set, the input may end early. */
  readonly finishFlush?: number;
}

/** Deflate expands data about 1,000 times at most, so the limit is never exceeded by much more than 1 MB. */
const CHUNK_BYTES = 1024;

export const constants = { Z_SYNC_FLUSH: 2 };

export function inflateRawSync(data: Uint8Array, options: Options): Buffer {
  return decompress(new Inflate(), data, options);
}

export function gunzipSync(data: Uint8Array, options: Options): Buffer {
  return decompress(new Gunzip(), data, options);
}

function decompress(stream: Inflate | Gunzip, data: Uint8Array, { maxOutputLength, finishFlush }: Options): Buffer {
  const chunks: Buffer[] = [];
  let size = 0;
  stream.ondata = (chunk) => {
    size += chunk.length;
    if (size > maxOutputLength) throw Object.assign(new RangeError('too large'), { code: 'ERR_BUFFER_TOO_LARGE' });
    chunks.push(Buffer.from(chunk));
  };
  for (let start = 0; start < data.length; start += CHUNK_BYTES) {
    const end = start + CHUNK_BYTES;
    stream.push(new Uint8Array(data.subarray(start, end)), end >= data.length && finishFlush === undefined);
  }
  return Buffer.concat(chunks);
}

export function crc32(data: Uint8Array): number {
  let crc = ~0;
  for (const byte of data) {
    crc ^= byte;
    for (let bit = 0; bit < 8; bit++) crc = (crc >>> 1) ^ (crc & 1 ? 0xedb88320 : 0);
  }
  return ~crc >>> 0;
}
