/** Writes the zip format of `hand-in`. */
import { strToU8, zipSync } from 'fflate';
import { lessons, release } from 'generated:page';
import {
  ACTIVITY_IN_ZIP,
  RECORD_FILE,
  serializeRecord,
  type StepRecord,
} from '../../../src/course/content/submission-record.ts';
import { activityForZip } from '../../../src/learner/model/record/activity-file.ts';
import { activityStore } from '../shared/record-storage.ts';
import { storedId } from './storage.ts';
import { allWork, lessonAt } from './store.ts';
import { fileOf } from '../../../src/course/content/step.ts';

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
  // By this ID, the grader tells a resubmission from a namesake's work.
  const learner = { name, copy: storedId('copy-id'), time: new Date().toISOString() };
  files[`steps/${RECORD_FILE}`] = strToU8(serializeRecord(record, { solutions, release, learner }));
  const activity = activityForZip(activityStore.read());
  if (activity !== undefined) files[ACTIVITY_IN_ZIP] = strToU8(activity);
  return new Blob([new Uint8Array(zipSync(files))], { type: 'application/zip' });
}
