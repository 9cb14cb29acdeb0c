import { gunzipSync } from 'node:zlib';
import { timeOf, type Entry } from './entry.ts';
import { checkName, IntakeError, isTop, megabytes, MOST_ENTRIES } from './limits.ts';
import { nameReader } from './names.ts';

const BLOCK = 512;
/** A long name, and what a pax header tells beside it. */
const LONGEST_NAME = 1 << 16;
const KINDS: Readonly<Record<string, Entry['kind']>> = { 0: 'file', 1: 'link', 2: 'link', 3: 'special', 4: 'special', 5: 'folder', 6: 'special' };

const CUT_SHORT = 'it is not a readable tar file: it is truncated or corrupted';

const GZIP = '\x1f\x8b';

/** Compressed or not, whatever its name is. */
export function isTarFile(bytes: Buffer): boolean {
  return bytes.toString('latin1', 0, 2) === GZIP || isPlainTar(bytes);
}

function isPlainTar(bytes: Buffer): boolean {
  return bytes.toString('latin1', 257, 262) === 'ustar' || hasChecksum(bytes);
}

/** The oldest format, v7, has no `ustar` in its header. Its checksum counts its own field as eight spaces. */
function hasChecksum(bytes: Buffer): boolean {
  const sum = bytes.subarray(0, BLOCK).reduce((total, byte, i) => total + (i >= 148 && i < 156 ? 0x20 : byte), 0);
  return bytes.length >= BLOCK && sum === Number.parseInt(field(bytes, 148, 8), 8);
}

/** The entries of a tar file. If it was compressed, with gzip, it may unpack to `most` bytes at most. */
export function tarEntries(archive: Buffer, most: number): Entry[] {
  return entriesOf(isPlainTar(archive) ? archive : unzipped(archive, most));
}

function unzipped(archive: Buffer, most: number): Buffer {
  try {
    return gunzipSync(archive, { maxOutputLength: most });
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ERR_BUFFER_TOO_LARGE') {
      throw new IntakeError(`it unpacks to more than ${megabytes(most)}; submit only \`steps/\``);
    }
    throw new IntakeError('it is not a readable tar.gz file: it is truncated or corrupted');
  }
}

/** v7 and POSIX ustar, with the long names of pax (`x`) and of GNU tar (`L`). */
function entriesOf(tar: Buffer): Entry[] {
  const entries: Entry[] = [];
  const readName = nameReader();
  let longName: Buffer | undefined;
  for (let at = 0, seen = 0; at < tar.length && tar[at] !== 0; seen++) {
    if (at + BLOCK > tar.length) throw new IntakeError(CUT_SHORT);
    if (seen > MOST_ENTRIES) throw new IntakeError(`it contains more than ${MOST_ENTRIES} files`);
    const header = tar.subarray(at, at + BLOCK);
    const size = Number.parseInt(field(header, 124, 12) || '0', 8);
    if (!Number.isSafeInteger(size) || size < 0 || !isPlainTar(header)) throw new IntakeError('it does not contain a readable tar file');
    const data = tar.subarray(at + BLOCK, at + BLOCK + size);
    const type = field(header, 156, 1) || '0';
    if ('Lx'.includes(type) && size > LONGEST_NAME) throw new IntakeError(`it contains a file name that is too long (${megabytes(size)})`);
    if (data.length < size) throw new IntakeError(CUT_SHORT);
    if (type === 'L') longName = untilZero(data);
    else if (type === 'x') longName = paxPath(data) ?? longName;
    else if (type !== 'g') {
      const prefix = untilZero(header.subarray(345, 500));
      const { name, inCodePage } = readName(longName ?? Buffer.concat([prefix, Buffer.from(prefix.length === 0 ? '' : '/'), untilZero(header.subarray(0, 100))]));
      longName = undefined;
      if (!isTop(name)) checkName(name);
      const [kind, seconds] = [KINDS[type], Number.parseInt(field(header, 136, 12), 8)];
      if (kind !== undefined && !isTop(name)) entries.push({ name, inCodePage, kind, time: () => (seconds > 0 ? timeOf(new Date(1000 * seconds)) : undefined), bytes: () => data });
    }
    at += BLOCK + Math.ceil(size / BLOCK) * BLOCK;
  }
  return entries;
}

/** The path in a pax header: lines such as `29 path=a/long/name`. */
function paxPath(records: Buffer): Buffer | undefined {
  const path = /^\d+ path=(.*)$/m.exec(records.toString('latin1'))?.[1];
  return path === undefined ? undefined : Buffer.from(path, 'latin1');
}

function untilZero(bytes: Buffer): Buffer {
  const end = bytes.indexOf(0);
  return end === -1 ? bytes : bytes.subarray(0, end);
}

function field(header: Buffer, from: number, length: number): string {
  return untilZero(header.subarray(from, from + length)).toString('latin1').trim();
}
