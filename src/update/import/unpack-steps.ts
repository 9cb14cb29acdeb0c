import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { IntakeError, MOST_FILE } from '../../grade/archives/limits.ts';
import { zipEntries } from '../../grade/archives/zip.ts';
import { replaceFile } from '../../platform/fs/replace-file.ts';
import { UsageError } from '../../platform/refusal.ts';

/** Unpacks `steps/` and any course settings from a zip. The zip reader rejects unsafe paths. */
export function unpackSteps(zip: string, folder: string): void {
  try {
    const files = zipEntries(readFileSync(zip)).filter(
      ({ kind, name }) => kind === 'file' && (name.startsWith('steps/') || name === 'course.json'),
    );
    if (files.length === 0) throw new IntakeError('no steps/ at the top of this zip; unpack it and pass the folder');
    for (const { name, bytes } of files) replaceFile(join(folder, name), bytes(MOST_FILE));
  } catch (error) {
    throw error instanceof IntakeError ? new UsageError(`--from ${zip}: ${error.message}`) : error;
  }
}
