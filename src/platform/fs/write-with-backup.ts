import { existsSync, readFileSync } from 'node:fs';
import { dirname, join, parse } from 'node:path';
import { moveFile, replaceFile } from './replace-file.ts';

/**
 * Writes a file. What had its name before gets another one, and is the answer; undefined where
 * nothing was there, or the very same.
 */
export function writeKeeping(file: string, bytes: Buffer): string | undefined {
  const earlier = existsSync(file) && !isSame(file, bytes) ? freeName(file) : undefined;
  if (earlier !== undefined) moveFile(file, earlier);
  replaceFile(file, bytes);
  return earlier;
}

function isSame(file: string, bytes: Buffer): boolean {
  try {
    return readFileSync(file).equals(bytes);
  } catch {
    // A folder, say: it is put aside as well.
    return false;
  }
}

function freeName(file: string): string {
  const { name: stem, ext } = parse(file);
  for (let count = 1; ; count++) {
    const name = join(dirname(file), `${stem}-before-${count}${ext}`);
    if (!existsSync(name)) return name;
  }
}
