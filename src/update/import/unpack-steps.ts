import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ACTIVITY_IN_ZIP } from '../../course/content/submission-record.ts';
import { MOST_FILE, itemOf, rootOf } from '../../course/source/archived-steps.ts';
import { IntakeError } from '../../platform/archives/limits.ts';
import { zipEntries } from '../../platform/archives/zip.ts';
import { activityInArchive } from '../../learner/model/record/activity-file.ts';
import { replaceFile } from '../../platform/fs/replace-file.ts';
import { UsageError } from '../../platform/refusal.ts';

export type UnpackSubmission = (zip: string, folder: string) => Promise<void>;

/** What a zip of a whole workshop folder also carries. */
const BESIDE_STEPS = /^(course\.json$|\.workshop\/(backups\/|(record|state|incidents)\.json$))/;

/**
 * Unpacks one learner's work, and any course settings, from a zip. It rejects unsafe paths.
 * Without exactly one `steps/`, only the grader's `unpackSubmission` can tell which files are the work.
 */
export async function unpackSteps(
  zip: string,
  folder: string,
  unpackSubmission: UnpackSubmission = refuseLayout,
): Promise<void> {
  try {
    const entries = zipEntries(readFileSync(zip));
    const items = entries.filter(({ kind }) => kind === 'file').map(itemOf);
    const roots = new Set(items.map(({ parts }) => rootOf(parts)?.join('/') ?? ''));
    const [steps, another] = [...roots].filter((root) => /(^|\/)steps$/.test(root) && !root.startsWith('__MACOSX'));
    if (steps === undefined || another !== undefined) await unpackSubmission(zip, folder);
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

function refuseLayout(): never {
  throw new IntakeError(
    'expected a zip with one steps folder; unpack it, and pass the folder that contains your steps/',
  );
}
