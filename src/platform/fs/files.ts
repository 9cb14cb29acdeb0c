import { existsSync, mkdirSync, readFileSync } from 'node:fs';
import { dirname } from 'node:path';

/** The text of a file; undefined where there is none that can be read: it is gone, a folder, or held by a program. */
export function readIfThere(file: string): string | undefined {
  return bytesIfReadable(file)?.toString();
}

export function bytesIfReadable(file: string): Buffer | undefined {
  try {
    return readFileSync(file);
  } catch {
    return undefined;
  }
}

/** Makes a folder, and those that lead there. Node's own way to do so says ENOENT of a disk that can only be read. */
export function makeFolder(folder: string): void {
  if (existsSync(folder)) return;
  if (dirname(folder) !== folder) makeFolder(dirname(folder));
  try {
    mkdirSync(folder);
  } catch (error) {
    // Another process may have been quicker.
    if (!existsSync(folder)) throw error;
  }
}
