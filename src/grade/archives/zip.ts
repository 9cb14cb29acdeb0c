import { constants, crc32, inflateRawSync } from 'node:zlib';
import { checkName, DamagedFile, IntakeError, isTop, megabytes, MOST_ENTRIES } from './limits.ts';
import type { Entry } from './entry.ts';
import { nameReader, type ReadName } from './names.ts';

const END = 0x06054b50;
const CENTRAL = 0x02014b50;
const LOCAL = 0x04034b50;
const END_SIZE = 22;
const LONGEST_COMMENT = 0xffff;

/** The entries of a zip file (PKWARE's APPNOTE, sections 4.3.7, 4.3.12 and 4.3.16). Nothing is unpacked yet. */
export function zipEntries(zip: Buffer): Entry[] {
  const end = findEnd(zip);
  const large = largeEnd(zip, end);
  const count = large === undefined ? zip.readUInt16LE(end + 10) : long(zip, large + 32);
  const start = large === undefined ? zip.readUInt32LE(end + 16) : long(zip, large + 48);
  if (count > MOST_ENTRIES) throw new IntakeError(`it contains ${count} files; the limit is ${MOST_ENTRIES}`);
  const entries: Entry[] = [];
  const readName = nameReader();
  for (let i = 0, at = start; i < count; i++) {
    if (at + 46 > zip.length || zip.readUInt32LE(at) !== CENTRAL) throw broken();
    const nameLength = zip.readUInt16LE(at + 28);
    const read = readName(zip.subarray(at + 46, at + 46 + nameLength));
    if (!isTop(read.name)) {
      checkName(read.name);
      entries.push(entryAt(zip, at, read));
    }
    at += 46 + nameLength + zip.readUInt16LE(at + 30) + zip.readUInt16LE(at + 32);
  }
  return entries;
}

function entryAt(zip: Buffer, at: number, { name, inCodePage }: ReadName): Entry {
  const method = zip.readUInt16LE(at + 10);
  const encrypted = (zip.readUInt16LE(at + 8) & 1) === 1;
  const checksum = zip.readUInt32LE(at + 16);
  const [packed, local] = sizesAt(zip, at);
  // The upper half of the external attributes is the Unix mode; 0o120000 marks a symbolic link.
  const link = ((zip.readUInt32LE(at + 38) >>> 16) & 0o170000) === 0o120000;
  const kind = /[\\/]$/.test(name) ? 'folder' : link ? 'link' : 'file';
  const where: Packed = { name, method, encrypted, packed, local };
  const [date, time] = [zip.readUInt16LE(at + 14), zip.readUInt16LE(at + 12)];
  return { name, inCodePage, kind, time: () => dosTime(date, time), head: () => headOf(zip, where), bytes: (most) => checked(name, unpack(zip, where, most), checksum, most) };
}

/** The first kilobyte of what is packed, unpacked as far as it goes. */
function headOf(zip: Buffer, where: Packed): Buffer {
  const start = unpack(zip, { ...where, method: 0 }, 0).subarray(0, 1024);
  return where.method === 0 ? start : inflateRawSync(start, { finishFlush: constants.Z_SYNC_FLUSH, maxOutputLength: 1 << 16 });
}

/** The first day that zip knows is what is written where nobody knows it. */
const NO_DATE = 0x0021;

function dosTime(date: number, time: number): string | undefined {
  const two = (part: number): string => String(part).padStart(2, '0');
  return date <= NO_DATE ? undefined : `${1980 + (date >> 9)}-${two((date >> 5) & 15)}-${two(date & 31)} ${two(time >> 11)}:${two((time >> 5) & 63)}`;
}

/** What is said of an entry in the directory at the end of the file. */
interface Packed {
  readonly name: string;
  readonly method: number;
  readonly encrypted: boolean;
  readonly packed: number;
  readonly local: number;
}

/** What is too large may not be there whole: that is told by whoever asked for it. */
function checked(name: string, bytes: Buffer, checksum: number, most: number): Buffer {
  if (bytes.length <= most && crc32(bytes) !== checksum) throw new DamagedFile(name, 'is corrupted: its checksum does not match. Zip it again');
  return bytes;
}

function unpack(zip: Buffer, { name, method, encrypted, packed, local }: Packed, most: number): Buffer {
  if (encrypted) throw new IntakeError(`${name} is encrypted`);
  if (local + 30 > zip.length || zip.readUInt32LE(local) !== LOCAL) throw broken();
  const from = local + 30 + zip.readUInt16LE(local + 26) + zip.readUInt16LE(local + 28);
  const data = zip.subarray(from, from + packed);
  if (method === 0) return data;
  if (method !== 8) throw new IntakeError(`${name} uses an unsupported compression method (${method}); zip it again with Deflate`);
  try {
    return inflateRawSync(data, { maxOutputLength: most + 1 });
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ERR_BUFFER_TOO_LARGE') throw new IntakeError(`${name} unpacks to more than ${megabytes(most)}`);
    throw broken();
  }
}

const LARGE_END = 0x06064b50;
const LARGE_LOCATOR = 0x07064b50;
const LARGE_FIELDS = 0x0001;
/** What stands where a number has moved to a field of eight bytes. */
const MOVED = 0xffffffff;

/** The end of the large kind (zip64), which programs that write to a stream use for small archives too. */
function largeEnd(zip: Buffer, end: number): number | undefined {
  const locator = end - 20;
  if (locator < 0 || zip.readUInt32LE(locator) !== LARGE_LOCATOR) return undefined;
  const at = long(zip, locator + 8);
  if (at + 56 > zip.length || zip.readUInt32LE(at) !== LARGE_END) throw broken();
  return at;
}

function long(zip: Buffer, at: number): number {
  if (at + 8 > zip.length) throw broken();
  return Number(zip.readBigUInt64LE(at));
}

/** How long an entry is while packed, and where it begins. */
function sizesAt(zip: Buffer, at: number): [packed: number, local: number] {
  const found = [zip.readUInt32LE(at + 24), zip.readUInt32LE(at + 20), zip.readUInt32LE(at + 42)];
  if (!found.includes(MOVED)) return [found[1]!, found[2]!];
  const from = at + 46 + zip.readUInt16LE(at + 28);
  const until = Math.min(zip.length, from + zip.readUInt16LE(at + 30));
  for (let field = from; field + 4 <= until; field += 4 + zip.readUInt16LE(field + 2)) {
    if (zip.readUInt16LE(field) !== LARGE_FIELDS) continue;
    // Only what has moved is there, in this order.
    let next = field + 4;
    for (const [i, value] of found.entries()) if (value === MOVED) [found[i], next] = [long(zip, next), next + 8];
  }
  return [found[1]!, found[2]!];
}

function findEnd(zip: Buffer): number {
  for (let at = zip.length - END_SIZE; at >= Math.max(0, zip.length - END_SIZE - LONGEST_COMMENT); at--) {
    if (zip.readUInt32LE(at) === END) return at;
  }
  throw broken();
}

function broken(): IntakeError {
  return new IntakeError('it is not a readable zip file: it is truncated or corrupted');
}
