/** Keeps the progress through each incident. It has its own file, because watch mode may be open beside a viewer. */
import { join } from 'node:path';
import * as v from 'valibot';
import type { IncidentStorage } from '../../course/incidents/progress.ts';
import { FileTrouble } from '../../platform/fs/file-errors.ts';
import { readIfThere } from '../../platform/fs/files.ts';
import { replaceFile } from '../../platform/fs/replace-file.ts';
import { readJson } from '../../platform/schema.ts';

/** Each entry is checked when it is read, so that saving keeps the others as they are. */
const ProgressFile = v.object({ incidents: v.record(v.string(), v.unknown()) });

/** Losing the file loses no work, so an incident also runs where it cannot be read or written. */
export function incidentStoreIn(root: string): IncidentStorage {
  const file = join(root, '.workshop', 'incidents.json');
  function readAll(): Record<string, unknown> {
    return readJson(ProgressFile, readIfThere(file))?.incidents ?? {};
  }
  return {
    load: (key) => readAll()[key],
    save(key, progress) {
      try {
        replaceFile(file, `${JSON.stringify({ version: 1, incidents: { ...readAll(), [key]: progress } }, null, 2)}\n`);
      } catch (error) {
        if (!(error instanceof FileTrouble)) throw error;
      }
    },
  };
}
