import { closeSync, constants, fstatSync, lstatSync, openSync, readdirSync, readSync, type Dirent } from 'node:fs';
import { sep } from 'node:path';
import { timeOf, type Entry } from '../../../src/platform/archives/entry.ts';
import { MOST_ON_DISK, OF_THE_WORKSHOP } from './limits.ts';
import { NEVER_ENTERED } from '../../../src/course/source/archived-steps.ts';
import { IntakeError } from '../../../src/platform/archives/limits.ts';
import { nameReader } from '../../../src/platform/archives/names.ts';

const DEEPEST = 8;
const LISTED = ['package.json', 'steps'];

/**
 * What lies in a folder on disk. Nothing is read yet, and links are not followed. Names on disk may be no UTF-8,
 * so paths are bytes. Of a repository only its steps are listed: a class of checkouts is a class like any other.
 *
 * @param only the names that are meant, where not all in the folder are
 */
export function folderEntries(folder: string, only?: readonly string[]): Entry[] {
  const readName = nameReader();
  const walk = (entries: Entry[], inside: Buffer, above: Buffer, depth: number, isMeant?: (name: string) => boolean): Entry[] => {
    const all = readdirSync(inside, { withFileTypes: true, encoding: 'buffer' });
    const isRepository = isMeant === undefined && LISTED.every((needed) => all.some(({ name }) => name.toString() === needed));
    const unlisted = (): Entry[] => walk([], inside, above, depth, (name) => !LISTED.includes(name) && !OF_THE_WORKSHOP.test(name));
    for (const item of all) {
      const own = item.name.toString();
      if (isRepository ? !LISTED.includes(own) && !(depth === 0 && own.endsWith('.zip')) : isMeant?.(own) === false) continue;
      const [path, raw] = [Buffer.concat([inside, Buffer.from(sep), item.name]), Buffer.concat([above, item.name])];
      const [kind, { name, inCodePage }] = [kindOf(item, path), readName(raw)];
      const entry: Entry = { name, inCodePage, kind, time: () => timeOf(lstatSync(path).mtime), bytes: (most) => readPlain(path, name, most) };
      entries.push(isRepository && own === 'package.json' ? { ...entry, unlisted: () => unlisted().map((each) => ({ ...each, name: each.name.slice(name.length - own.length) })) } : entry);
      if (entries.length > MOST_ON_DISK) throw new IntakeError(`it contains more than ${MOST_ON_DISK} files`);
      if (kind === 'folder' && depth < DEEPEST && !NEVER_ENTERED.has(own)) walk(entries, path, Buffer.concat([raw, Buffer.from('/')]), depth + 1);
    }
    return entries;
  };
  return walk([], Buffer.from(folder), Buffer.alloc(0), 0, only && ((name) => only.includes(name)));
}

function kindOf(listed: Dirent<Buffer>, path: Buffer): Entry['kind'] {
  // A listing on Windows calls every reparse point a link, and OneDrive's files and folders are such points.
  const item = (listed.isSymbolicLink() ? lstatSync(path, { throwIfNoEntry: false }) : undefined) ?? listed;
  if (item.isDirectory()) return 'folder';
  if (item.isSymbolicLink()) return 'link';
  return item.isFile() ? 'file' : 'special';
}

/** Reads a file that may be changed into a link or a pipe, or grow, while it is being read. Answers with one byte more than `most` where there are more. */
export function readPlain(path: string | Buffer, name: string, most: number): Buffer {
  // Opening a pipe would wait for somebody to write to it.
  const descriptor = openSync(path, constants.O_RDONLY | (constants.O_NOFOLLOW ?? 0) | (constants.O_NONBLOCK ?? 0));
  try {
    const { size } = fstatSync(descriptor);
    if (!fstatSync(descriptor).isFile()) throw new IntakeError(`${name} is not a regular file`);
    const bytes = Buffer.alloc(Math.min(size, most) + 1);
    let length = 0;
    for (let more = 1; more > 0 && length < bytes.length; length += more) more = readSync(descriptor, bytes, length, bytes.length - length, length);
    return bytes.subarray(0, length);
  } finally {
    closeSync(descriptor);
  }
}
