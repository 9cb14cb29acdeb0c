import { createHash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { dirname, join, parse } from 'node:path';
import { deleteFile, moveFile, replaceFile } from './replace-file.ts';
import { bytesIfReadable } from './files.ts';

/** Writes a file, first keeping an existing one with different contents. Returns the backup's path, if any. */
export function writeWithBackup(file: string, bytes: Buffer): string | undefined {
  const earlier = bytesIfReadable(file);
  const backup = existsSync(file) && earlier?.equals(bytes) !== true ? freeName(file) : undefined;
  // With a copy, the file exists at every moment. Anything unreadable, such as a folder, can only be moved.
  if (backup !== undefined && earlier !== undefined) replaceFile(backup, earlier);
  else if (backup !== undefined) moveFile(file, backup);
  try {
    replaceFile(file, bytes);
  } catch (error) {
    if (backup !== undefined && earlier !== undefined) deleteFile(backup);
    throw error;
  }
  return backup;
}

/** Names a second version of a test file. The name depends on the contents, so that a repeat adds no further file. */
export function testFileBeside(test: string, label: string, contents: Buffer | string): string {
  const hash = createHash('sha256').update(contents).digest('hex').slice(0, 6);
  return test.replace(/\.\w+\.\w+$/, `-${label}-${hash}$&`);
}

function freeName(file: string): string {
  const { name: stem, ext } = parse(file);
  for (let count = 1; ; count++) {
    const name = join(dirname(file), `${stem}-before-${count}${ext}`);
    if (!existsSync(name)) return name;
  }
}
