/** Writes the zip format of `hand-in`. */
import { strToU8, zipSync } from 'fflate';
import { lessons, release } from 'generated:page';
import { RECORD_FILE, serializeRecord, type StepRecord } from '../../src/course/content/submission-record.ts';
import { allWork, lessonAt, load, save } from './store.ts';
import { fileOf } from '../../src/course/content/steps.ts';

/** A random ID of this browser's work, by which the grader tells a resubmission from a namesake's work. */
function copyId(): string {
  // `randomUUID` is missing on a page that a room serves over HTTP.
  const random = [...crypto.getRandomValues(new Uint8Array(16))].map((byte) => byte.toString(16).padStart(2, '0'));
  const id = load('copy-id', random.join(''));
  save('copy-id', id);
  return id;
}

export function exportZip(name: string): Blob {
  const files: Record<string, Uint8Array> = {};
  const record = new Map<string, StepRecord>();
  for (const [path, { source, ...history }] of Object.entries(allWork())) {
    const lesson = lessonAt(path);
    files[path] = strToU8(source);
    if (lesson || history.caughtUp) record.set(path.slice('steps/'.length), history);
  }
  const released = lessons.filter(({ solution }) => solution !== undefined).map(fileOf);
  const solutions = lessons.some(({ isInCourse }) => isInCourse) ? released : undefined;
  const learner = { name, copy: copyId(), time: new Date().toISOString() };
  files[`steps/${RECORD_FILE}`] = strToU8(serializeRecord(record, { solutions, release, learner }));
  return new Blob([new Uint8Array(zipSync(files))], { type: 'application/zip' });
}
