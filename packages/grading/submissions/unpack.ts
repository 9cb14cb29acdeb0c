import { join } from 'node:path';
import { RECORD_FILE, serializeRecord } from '../../../src/course/content/submission-record.ts';
import { IntakeError } from '../../../src/platform/archives/limits.ts';
import { replaceFile } from '../../../src/platform/fs/replace-file.ts';
import { takeIn } from './on-disk.ts';

/** Writes the one person's work that a zip holds, in any layout, to `steps/` in `folder`. */
export function unpackSubmission(zip: string, folder: string): void {
  const all = [...takeIn(zip)];
  const [submission, another] = all.filter(({ files }) => files.size > 0);
  if (submission === undefined) throw new IntakeError(all[0]?.problem ?? 'it has no step files');
  if (another !== undefined) {
    throw new IntakeError(`it has the work of several people, such as ${submission.name} and ${another.name}`);
  }
  for (const [name, source] of submission.files) replaceFile(join(folder, 'steps', name), source);
  if (submission.record !== undefined)
    replaceFile(join(folder, 'steps', RECORD_FILE), serializeRecord(submission.record));
}
