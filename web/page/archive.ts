/** Reads and writes the zip format of `hand-in`. */
import { strFromU8, strToU8, unzipSync, zipSync } from 'fflate';
import { lessons } from 'generated:page';
import { fileOf } from '../../src/course/content/steps.ts';
import {
  parseRecord,
  RECORD_FILE,
  serializeRecord,
  type StepRecord,
} from '../../src/course/content/submission-record.ts';
import { workOn, type Snapshot, type Work } from './store.ts';

const RECORD_PATH = `steps/${RECORD_FILE}`;
const MAX_UNPACKED_BYTES = 1_000_000;

export function exportZip(): Blob {
  const files: Record<string, Uint8Array> = {};
  const record = new Map<string, StepRecord>();
  for (const lesson of lessons) {
    const { source, ...history } = workOn(lesson);
    files[lesson.path] = strToU8(source);
    record.set(fileOf(lesson), history);
  }
  files[RECORD_PATH] = strToU8(serializeRecord(record));
  return new Blob([new Uint8Array(zipSync(files))], { type: 'application/zip' });
}

/** Throws an error for the learner if any part of the zip is unusable. */
export function parseZip(bytes: Uint8Array): Snapshot {
  const files = readStepFiles(bytes);
  const record = parseRecord(files.get(RECORD_PATH) ?? serializeRecord(new Map()));
  if (!record) throw new Error(`its ${RECORD_FILE} is damaged or from a newer version`);
  const snapshot: Record<string, Work> = {};
  for (const lesson of lessons) {
    const source = files.get(lesson.path);
    if (source === undefined) continue;
    // Without a record, the grader treats the reference solution as caught up too.
    snapshot[lesson.path] = { caughtUp: source === lesson.solution, ...record.get(fileOf(lesson)), source };
  }
  if (Object.keys(snapshot).length === 0) throw new Error('it has no step files; use a zip from Download or hand-in');
  return snapshot;
}

function readStepFiles(bytes: Uint8Array): Map<string, string> {
  const wanted = [RECORD_PATH, ...lessons.map(({ path }) => path)];
  const pathOf = (name: string): string | undefined =>
    wanted.find((path) => `/${name.replaceAll('\\', '/')}`.endsWith(`/${path}`));
  let size = 0;
  let entries: Record<string, Uint8Array>;
  try {
    entries = unzipSync(bytes, {
      filter({ name, originalSize }) {
        if (pathOf(name) === undefined) return false;
        size += originalSize;
        return size <= MAX_UNPACKED_BYTES;
      },
    });
  } catch {
    throw new Error('it is not a zip file, or it is damaged');
  }
  if (size > MAX_UNPACKED_BYTES) throw new Error('its step files are larger than 1 MB');
  const files = new Map<string, string>();
  for (const [name, content] of Object.entries(entries)) {
    const path = pathOf(name)!;
    if (files.has(path)) throw new Error(`it has more than one ${path}`);
    if (content.includes(0)) throw new Error(`${path} is not UTF-8 text`);
    files.set(path, strFromU8(content).replace(/\r\n?/g, '\n'));
  }
  return files;
}
