/** Writes the zip format of `hand-in`. */
import { strToU8, zipSync } from 'fflate';
import { RECORD_FILE, serializeRecord, type StepRecord } from '../../src/course/content/submission-record.ts';
import { allWork, isSubmitted, lessonAt } from './store.ts';

export function exportZip(): Blob {
  const files: Record<string, Uint8Array> = {};
  const record = new Map<string, StepRecord>();
  for (const [path, { source, ...history }] of Object.entries(allWork())) {
    const lesson = lessonAt(path);
    if (lesson && !isSubmitted(lesson)) continue;
    files[path] = strToU8(source);
    if (lesson || history.caughtUp) record.set(path.slice('steps/'.length), history);
  }
  files[`steps/${RECORD_FILE}`] = strToU8(serializeRecord(record));
  return new Blob([new Uint8Array(zipSync(files))], { type: 'application/zip' });
}
