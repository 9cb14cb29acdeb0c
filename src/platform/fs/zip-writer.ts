import { Zip, ZipDeflate } from 'fflate';

/** A file to put into an archive. Names have slashes on every system. */
export interface ZipEntry {
  readonly name: string;
  readonly bytes: Uint8Array;
}

/** Every entry has the earliest date that zip knows, so the same files give the same bytes. */
const DATE = new Date(1980, 0, 1);
const UNIX = 3;
const [FILE, PROGRAM] = [0o100644, 0o100755];
const GZIP = '\x1f\x8b';
/** fflate does not write ZIP64. */
const MAX_BYTES = 0xffffffff;
const MAX_ENTRIES = 0xfffe;

/** Yields a zip file in pieces, reading one entry at a time. */
export function* zip(entries: Iterable<ZipEntry>): Generator<Uint8Array> {
  const pieces: Uint8Array[] = [];
  let [count, size] = [0, 0];
  const archive = new Zip((error, piece) => {
    if (error !== null) throw error;
    pieces.push(piece);
    size += piece.length;
  });
  for (const { name, bytes } of entries) {
    const start = String.fromCharCode(...bytes.subarray(0, 2));
    // Compressing a gzip file again takes long, and gains nothing. Streaming readers reject a stored entry.
    const file = new ZipDeflate(name, start === GZIP ? { level: 0 } : {});
    // Windows keeps no modes, so a script is recognized by its first line.
    archive.add(Object.assign(file, { mtime: DATE, os: UNIX, attrs: (start === '#!' ? PROGRAM : FILE) << 16 }));
    file.push(bytes, true);
    if (++count > MAX_ENTRIES || size > MAX_BYTES) throw new RangeError('too much data for a zip file without ZIP64');
    yield* pieces.splice(0);
  }
  archive.end();
  yield* pieces;
}
