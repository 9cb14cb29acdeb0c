import { latin1fromString, latin1toString } from '@exodus/bytes/single-byte.js';
import { concatBytes } from '@noble/hashes/utils.js';
import { decompress } from '../../../src/platform/archives/decompress.ts';
import { timeOf, type Entry } from '../../../src/platform/archives/entry.ts';
import { checkName, IntakeError, isTop, megabytes, MOST_ENTRIES } from '../../../src/platform/archives/limits.ts';
import { nameReader } from '../../../src/platform/archives/names.ts';

const BLOCK = 512;
/** A long name, and what a pax header tells beside it. */
const LONGEST_NAME = 1 << 16;
const KINDS: Readonly<Record<string, Entry['kind']>> = { 0: 'file', 1: 'link', 2: 'link', 3: 'special', 4: 'special', 5: 'folder', 6: 'special' };

const CUT_SHORT = 'it is not a readable tar file: it is truncated or corrupted';

const GZIP = '\x1f\x8b';

/** Compressed or not, whatever its name is. */
export function isTarFile(bytes: Uint8Array): boolean {
  return field(bytes, 0, 2) === GZIP || isPlainTar(bytes);
}

function isPlainTar(bytes: Uint8Array): boolean {
  return field(bytes, 257, 5) === 'ustar' || hasChecksum(bytes);
}

/** The oldest format, v7, has no `ustar` in its header. Its checksum counts its own field as eight spaces. */
function hasChecksum(bytes: Uint8Array): boolean {
  const sum = bytes.subarray(0, BLOCK).reduce((total, byte, i) => total + (i >= 148 && i < 156 ? 0x20 : byte), 0);
  return bytes.length >= BLOCK && sum === Number.parseInt(field(bytes, 148, 8), 8);
}

/** The entries of a tar file. If it was compressed, with gzip, it may unpack to `most` bytes at most. */
export function tarEntries(archive: Uint8Array, most: number): Entry[] {
  return entriesOf(isPlainTar(archive) ? archive : unzipped(archive, most));
}

function unzipped(archive: Uint8Array, most: number): Uint8Array {
  const tar = decompress('gzip', archive, most);
  if (tar === 'corrupted') throw new IntakeError('it is not a readable tar.gz file: it is truncated or corrupted');
  if (tar === 'too large') throw new IntakeError(`it unpacks to more than ${megabytes(most)}; submit only \`steps/\``);
  return tar;
}

/** v7 and POSIX ustar, with the long names of pax (`x`) and of GNU tar (`L`). */
function entriesOf(tar: Uint8Array): Entry[] {
  const entries: Entry[] = [];
  const readName = nameReader();
  let longName: Uint8Array | undefined;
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
      const { name, inCodePage } = readName(longName ?? concatBytes(prefix, latin1fromString(prefix.length === 0 ? '' : '/'), untilZero(header.subarray(0, 100))));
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
function paxPath(records: Uint8Array): Uint8Array | undefined {
  const path = /^\d+ path=(.*)$/m.exec(latin1toString(records))?.[1];
  return path === undefined ? undefined : latin1fromString(path);
}

function untilZero(bytes: Uint8Array): Uint8Array {
  const end = bytes.indexOf(0);
  return end === -1 ? bytes : bytes.subarray(0, end);
}

function field(header: Uint8Array, from: number, length: number): string {
  return latin1toString(untilZero(header.subarray(from, from + length))).trim();
}
