import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ACTIVITY_IN_ZIP, RECORD_FILE, serializeRecord } from '../../course/content/submission-record.ts';
import { IntakeError, MOST_FILE } from '../../grade/archives/limits.ts';
import { zipEntries } from '../../grade/archives/zip.ts';
import { takeIn } from '../../grade/submissions/on-disk.ts';
import { itemOf, rootOf } from '../../grade/submissions/part.ts';
import { activityInArchive } from '../../learner/model/record/activity-file.ts';
import { replaceFile } from '../../platform/fs/replace-file.ts';
import { UsageError } from '../../platform/refusal.ts';

/** What a zip of a whole workshop folder also carries. */
const BESIDE_STEPS = /^(course\.json$|\.workshop\/(backups\/|(record|state|incidents)\.json$))/;

/** Unpacks one learner's work, and any course settings, from a zip that the grader reads. It rejects unsafe paths. */
export function unpackSteps(zip: string, folder: string): void {
  try {
    const entries = zipEntries(readFileSync(zip));
    const items = entries.filter(({ kind }) => kind === 'file').map(itemOf);
    const roots = new Set(items.map(({ parts }) => rootOf(parts)?.join('/') ?? ''));
    const [steps, another] = [...roots].filter((root) => /(^|\/)steps$/.test(root) && !root.startsWith('__MACOSX'));
    if (steps === undefined || another !== undefined) unpackSubmission(zip, folder);
    else {
      const top = steps.slice(0, -'steps'.length);
      for (const { parts, entry } of items) {
        const name = parts.join('/');
        const isWanted =
          name.startsWith(`${steps}/`) || (name.startsWith(top) && BESIDE_STEPS.test(name.slice(top.length)));
        if (isWanted) replaceFile(join(folder, name.slice(top.length)), entry.bytes(MOST_FILE));
      }
    }
    const activity = activityInArchive(entries);
    if (activity !== undefined) replaceFile(join(folder, ACTIVITY_IN_ZIP), activity);
  } catch (error) {
    throw error instanceof IntakeError ? new UsageError(`--from ${zip}: ${error.message}`) : error;
  }
}

/** Without exactly one `steps/`, only the grader can tell which files are the work. */
function unpackSubmission(zip: string, folder: string): void {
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
