import { crc32 } from '@exodus/bytes/crc.js';
import { decompress, decompressStart } from './decompress.ts';
import { checkName, DamagedFile, IntakeError, isTop, megabytes, MOST_ENTRIES } from './limits.ts';
import type { Entry } from './entry.ts';
import { nameReader, type ReadName } from './names.ts';

const END = 0x06054b50;
const CENTRAL = 0x02014b50;
const LOCAL = 0x04034b50;
const END_SIZE = 22;
const LONGEST_COMMENT = 0xffff;

/** The entries of a zip file (PKWARE's APPNOTE, sections 4.3.7, 4.3.12 and 4.3.16). Nothing is unpacked yet. */
export function zipEntries(zip: Uint8Array): Entry[] {
  const end = findEnd(zip);
  const large = largeEnd(zip, end);
  const count = large === undefined ? uint16(zip, end + 10) : long(zip, large + 32);
  const start = large === undefined ? uint32(zip, end + 16) : long(zip, large + 48);
  if (count > MOST_ENTRIES) throw new IntakeError(`it contains ${count} files; the limit is ${MOST_ENTRIES}`);
  const entries: Entry[] = [];
  const readName = nameReader();
  for (let i = 0, at = start; i < count; i++) {
    if (at + 46 > zip.length || uint32(zip, at) !== CENTRAL) throw broken();
    const nameLength = uint16(zip, at + 28);
    const read = readName(nameAt(zip, at));
    if (!isTop(read.name)) {
      checkName(read.name);
      entries.push(entryAt(zip, at, read));
    }
    at += 46 + nameLength + uint16(zip, at + 30) + uint16(zip, at + 32);
  }
  return entries;
}

const UNICODE_PATH = 0x7075;

/** WinRAR writes a name in the local code page, and adds it in UTF-8 with a checksum of the first (APPNOTE 4.6.9). */
function nameAt(zip: Uint8Array, at: number): Uint8Array {
  const name = zip.subarray(at + 46, at + 46 + uint16(zip, at + 28));
  const field = extraField(zip, at, UNICODE_PATH);
  return field !== undefined && field.length > 5 && uint32(field, 1) === crc32(name) ? field.subarray(5) : name;
}

function extraField(zip: Uint8Array, at: number, id: number): Uint8Array | undefined {
  const from = at + 46 + uint16(zip, at + 28);
  const fields = zip.subarray(from, from + uint16(zip, at + 30));
  for (let field = 0; field + 4 <= fields.length; field += 4 + uint16(fields, field + 2)) {
    if (uint16(fields, field) === id) return fields.subarray(field + 4, field + 4 + uint16(fields, field + 2));
  }
  return undefined;
}

function uint16(bytes: Uint8Array, at: number): number {
  if (at + 2 > bytes.length) throw broken();
  return bytes[at]! + 0x100 * bytes[at + 1]!;
}

function uint32(bytes: Uint8Array, at: number): number {
  return uint16(bytes, at) + 0x10000 * uint16(bytes, at + 2);
}

function entryAt(zip: Uint8Array, at: number, { name, inCodePage }: ReadName): Entry {
  const method = uint16(zip, at + 10);
  const encrypted = (uint16(zip, at + 8) & 1) === 1;
  const checksum = uint32(zip, at + 16);
  const [packed, local] = sizesAt(zip, at);
  // The upper half of the external attributes is the Unix mode; 0o120000 marks a symbolic link.
  const link = ((uint32(zip, at + 38) >>> 16) & 0o170000) === 0o120000;
  const kind = /[\\/]$/.test(name) ? 'folder' : link ? 'link' : 'file';
  const where: Packed = { name, method, encrypted, packed, local };
  const [date, time] = [uint16(zip, at + 14), uint16(zip, at + 12)];
  return { name, inCodePage, kind, time: () => dosTime(date, time), head: () => headOf(zip, where), bytes: (most) => checked(name, unpack(zip, where, most), checksum, most) };
}

/** The first kilobyte of what is packed, unpacked as far as it goes. */
function headOf(zip: Uint8Array, where: Packed): Uint8Array {
  const start = unpack(zip, { ...where, method: 0 }, 0).subarray(0, 1024);
  return where.method === 0 ? start : decompressStart(start);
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
function checked(name: string, bytes: Uint8Array, checksum: number, most: number): Uint8Array {
  if (bytes.length <= most && crc32(bytes) !== checksum) throw new DamagedFile(name, 'is corrupted: its checksum does not match. Zip it again');
  return bytes;
}

function unpack(zip: Uint8Array, { name, method, encrypted, packed, local }: Packed, most: number): Uint8Array {
  if (encrypted) throw new IntakeError(`${name} is encrypted`);
  if (local + 30 > zip.length || uint32(zip, local) !== LOCAL) throw broken();
  const from = local + 30 + uint16(zip, local + 26) + uint16(zip, local + 28);
  const data = zip.subarray(from, from + packed);
  if (method === 0) return data;
  if (method !== 8) throw new IntakeError(`${name} uses an unsupported compression method (${method}); zip it again with Deflate`);
  const bytes = decompress('raw', data, most + 1);
  if (bytes === 'corrupted') throw broken();
  if (bytes === 'too large') throw new IntakeError(`${name} unpacks to more than ${megabytes(most)}`);
  return bytes;
}

const LARGE_END = 0x06064b50;
const LARGE_LOCATOR = 0x07064b50;
const LARGE_FIELDS = 0x0001;
/** What stands where a number has moved to a field of eight bytes. */
const MOVED = 0xffffffff;

/** The end of the large kind (zip64), which programs that write to a stream use for small archives too. */
function largeEnd(zip: Uint8Array, end: number): number | undefined {
  const locator = end - 20;
  if (locator < 0 || uint32(zip, locator) !== LARGE_LOCATOR) return undefined;
  const at = long(zip, locator + 8);
  if (at + 56 > zip.length || uint32(zip, at) !== LARGE_END) throw broken();
  return at;
}

function long(zip: Uint8Array, at: number): number {
  return uint32(zip, at) + 2 ** 32 * uint32(zip, at + 4);
}

/** How long an entry is while packed, and where it begins. */
function sizesAt(zip: Uint8Array, at: number): [packed: number, local: number] {
  const found = [uint32(zip, at + 24), uint32(zip, at + 20), uint32(zip, at + 42)];
  const large = extraField(zip, at, LARGE_FIELDS);
  // Only what has moved is there, in this order.
  let next = 0;
  for (const [i, value] of found.entries()) if (value === MOVED && large) [found[i], next] = [long(large, next), next + 8];
  return [found[1]!, found[2]!];
}

function findEnd(zip: Uint8Array): number {
  for (let at = zip.length - END_SIZE; at >= Math.max(0, zip.length - END_SIZE - LONGEST_COMMENT); at--) {
    if (uint32(zip, at) === END) return at;
  }
  throw broken();
}

function broken(): IntakeError {
  return new IntakeError('it is not a readable zip file: it is truncated or corrupted');
}
