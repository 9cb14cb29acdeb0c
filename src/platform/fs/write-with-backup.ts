import { createHash } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { dirname, join, parse } from 'node:path';
import { moveFile, replaceFile } from './replace-file.ts';

/** Writes a file, first renaming an existing one with different contents. Returns the backup's path, if any. */
export function writeWithBackup(file: string, bytes: Buffer): string | undefined {
  const backup = existsSync(file) && !isSame(file, bytes) ? freeName(file) : undefined;
  if (backup !== undefined) moveFile(file, backup);
  replaceFile(file, bytes);
  return backup;
}

/** Names a second version of a test file. The name depends on the contents, so that a repeat adds no further file. */
export function testFileBeside(test: string, label: string, contents: Buffer | string): string {
  const hash = createHash('sha256').update(contents).digest('hex').slice(0, 6);
  return test.replace(/\.\w+\.\w+$/, `-${label}-${hash}$&`);
}

function isSame(file: string, bytes: Buffer): boolean {
  try {
    return readFileSync(file).equals(bytes);
  } catch {
    // Anything unreadable, such as a folder, is backed up too.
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
