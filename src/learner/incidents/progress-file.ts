/** Keeps the progress through each incident. It has its own file, because watch mode may be open beside a viewer. */
import { join } from 'node:path';
import { parseProgress, type IncidentProgress } from '../../course/incidents/progress.ts';
import { FileTrouble } from '../../platform/fs/file-errors.ts';
import { readIfThere } from '../../platform/fs/files.ts';
import { replaceFile } from '../../platform/fs/replace-file.ts';

export interface IncidentStore {
  load(number: number): IncidentProgress | undefined;
  save(number: number, progress: IncidentProgress): void;
}

/** Losing the file loses no work, so an incident also runs where it cannot be read or written. */
export function incidentStoreIn(root: string): IncidentStore {
  const file = join(root, '.workshop', 'incidents.json');
  function readAll(): Record<number, unknown> {
    try {
      return { ...JSON.parse(readIfThere(file) ?? '{}').incidents };
    } catch {
      return {};
    }
  }
  return {
    load: (number) => parseProgress(readAll()[number]),
    save(number, progress) {
      try {
        replaceFile(
          file,
          `${JSON.stringify({ version: 1, incidents: { ...readAll(), [number]: progress } }, null, 2)}\n`,
        );
      } catch (error) {
        if (!(error instanceof FileTrouble)) throw error;
      }
    },
  };
}
