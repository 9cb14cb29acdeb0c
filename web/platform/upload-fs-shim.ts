/** Presents uploaded files to the grader's intake as if they were on disk. */
import type { Entry } from '../../src/grade/archives/entry.ts';
import { looksLikeArchive } from '../../src/grade/submissions/detect-archive.ts';
import type { Upload } from '../protocol.ts';

const FOLDER = 'upload';
let entries: Entry[] = [];

/** Returns the archive's name if the upload is one archive, or else the path of a virtual folder with the files. */
export function mountUploads(uploads: readonly Upload[]): string {
  entries = uploads.map(({ name, bytes }) => ({
    name,
    kind: 'file',
    inCodePage: false,
    bytes: () => Buffer.from(bytes),
  }));
  return entries.length === 1 && looksLikeArchive(entries[0]!) ? entries[0]!.name : FOLDER;
}

export function lstatSync(path: string): object {
  const isFolder = path === FOLDER;
  const size = isFolder ? 0 : readPlain().length;
  return { size, isSymbolicLink: () => false, isDirectory: () => isFolder, isFile: () => !isFolder };
}

export function folderEntries(): Entry[] {
  return entries;
}

export function readPlain(): Buffer {
  return entries[0]!.bytes(Infinity);
}
