import { crc32, deflateRawSync } from 'node:zlib';

/** A file to put into an archive. Names have slashes, whatever the system. */
export interface ZipEntry {
  readonly name: string;
  readonly bytes: Uint8Array;
}

/** The date of every entry: archives of the same content are the same, byte for byte. 1 January 1980, the first that zip knows. */
const DATE = 0x0021;
const UTF8_NAMES = 0x0800;
const STORED = 0;
const DEFLATED = 8;
/** What a file begins with that gzip has packed: there is nothing left to gain, and it would take long. */
const GZIP = [0x1f, 0x8b];
const VERSION = 20;
/** Made on Unix, so that the upper half of the attributes is a mode. */
const MADE_ON_UNIX = (3 << 8) | VERSION;
const [FILE, PROGRAM] = [0o100644, 0o100755];
/** What has no need of the large kind of zip. */
const MOST_BYTES = 0xffffffff;
const MOST_ENTRIES = 0xffff;

/** Writes a zip file (PKWARE's APPNOTE): Windows, macOS and Linux all open it without help. Yields it in pieces. */
export function* zip(entries: Iterable<ZipEntry>): Generator<Buffer> {
  const directory: Buffer[] = [];
  let offset = 0;
  for (const { name, bytes } of entries) {
    const isPacked = GZIP.every((byte, i) => bytes[i] === byte);
    const packed = isPacked ? bytes : deflateRawSync(bytes);
    const fields = Buffer.alloc(26);
    fields.writeUInt16LE(VERSION, 0);
    fields.writeUInt16LE(UTF8_NAMES, 2);
    fields.writeUInt16LE(isPacked ? STORED : DEFLATED, 4);
    fields.writeUInt16LE(DATE, 8);
    fields.writeUInt32LE(crc32(bytes), 10);
    fields.writeUInt32LE(packed.length, 14);
    fields.writeUInt32LE(bytes.length, 18);
    fields.writeUInt16LE(Buffer.byteLength(name), 22);
    const local = Buffer.concat([Buffer.from('PK\x03\x04', 'latin1'), fields, Buffer.from(name), packed]);
    directory.push(centralEntry(name, fields, offset, modeOf(bytes)));
    yield local;
    offset += local.length;
  }
  const central = Buffer.concat(directory);
  if (offset + central.length > MOST_BYTES || directory.length >= MOST_ENTRIES) throw new RangeError('too much data for a zip file without ZIP64');
  yield central;
  const end = Buffer.alloc(22);
  end.write('PK\x05\x06', 0, 'latin1');
  end.writeUInt16LE(directory.length, 8);
  end.writeUInt16LE(directory.length, 10);
  end.writeUInt32LE(central.length, 12);
  end.writeUInt32LE(offset, 16);
  yield end;
}

/** We go by the `#!` of a script, because Windows keeps no modes. */
function modeOf(bytes: Uint8Array): number {
  return String.fromCharCode(...bytes.subarray(0, 2)) === '#!' ? PROGRAM : FILE;
}

function centralEntry(name: string, fields: Buffer, offset: number, mode: number): Buffer {
  const head = Buffer.alloc(6);
  head.write('PK\x01\x02', 0, 'latin1');
  head.writeUInt16LE(MADE_ON_UNIX, 4);
  const tail = Buffer.alloc(14);
  tail.writeUInt32LE((mode << 16) >>> 0, 6);
  tail.writeUInt32LE(offset, 10);
  return Buffer.concat([head, fields, tail, Buffer.from(name)]);
}
