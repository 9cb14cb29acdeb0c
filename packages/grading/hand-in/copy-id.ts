import { randomUUID } from 'node:crypto';
import { join } from 'node:path';
import { FileTrouble } from '../../../src/platform/fs/file-errors.ts';
import { readIfThere } from '../../../src/platform/fs/files.ts';
import { replaceFile } from '../../../src/platform/fs/replace-file.ts';

const COPY_ID_FILE = '.workshop/copy-id';

/** A random ID, by which the grader tells a resubmission from a namesake's work. The first submission creates it. */
export function copyId(root: string): string {
  const stored = readIfThere(join(root, COPY_ID_FILE))?.trim() ?? '';
  if (/^[\w-]{16,64}$/.test(stored)) return stored;
  const id = randomUUID();
  try {
    replaceFile(join(root, COPY_ID_FILE), `${id}\n`);
  } catch (error) {
    // A read-only folder can still be handed in. Each of its zips then gets its own row.
    if (!(error instanceof FileTrouble)) throw error;
  }
  return id;
}
