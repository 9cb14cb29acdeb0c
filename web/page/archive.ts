/** Reads and writes the zip format of `hand-in`. */
import { strToU8, unzipSync, zipSync } from 'fflate';
import { lessons } from 'generated:page';
import {
  parseRecord,
  RECORD_FILE,
  serializeRecord,
  type StepRecord,
} from '../../src/course/content/submission-record.ts';
import { decode } from '../../src/platform/fs/decode.ts';
import type { Lesson } from '../protocol.ts';
import { allWork, type Snapshot, type Work } from './store.ts';

const RECORD_PATH = `steps/${RECORD_FILE}`;
const MAX_UNPACKED_BYTES = 1_000_000;

/** Matches code and data below `steps/`, wherever that folder is in the zip. Hidden files and `..` do not match. */
const IN_STEPS = /^(?:.*\/)?(steps(?:\/[^./][^/]*)+\.(?:[cm]?[jt]s|json))$/;
const NOT_LEARNER_CODE = /(^|\/)(node_modules|\.workshop)\/|\/(tsconfig\.json|console\.d\.ts)$/;

export function exportZip(): Blob {
  const files: Record<string, Uint8Array> = {};
  const record = new Map<string, StepRecord>();
  for (const [path, { source, ...history }] of Object.entries(allWork())) {
    files[path] = strToU8(source);
    if (lessonAt(path) || history.caughtUp) record.set(recordKey(path), history);
  }
  files[RECORD_PATH] = strToU8(serializeRecord(record));
  return new Blob([new Uint8Array(zipSync(files))], { type: 'application/zip' });
}

/** Throws an error for the learner if any part of the zip is unusable. */
export function parseZip(bytes: Uint8Array): { steps: Snapshot; others: Snapshot } {
  const files = readStepFiles(bytes);
  const record = parseRecord(files.get(RECORD_PATH) ?? serializeRecord(new Map()));
  if (!record) throw new Error(`its ${RECORD_FILE} is damaged or from a newer version`);
  files.delete(RECORD_PATH);
  const steps: Record<string, Work> = {};
  const others: Record<string, Work> = {};
  for (const [path, source] of files) {
    const lesson = lessonAt(path);
    const group = lesson ? steps : others;
    // Without a record, the grader treats the reference solution as caught up too.
    group[path] = { caughtUp: source === lesson?.solution, ...record.get(recordKey(path)), source };
  }
  if (Object.keys(steps).length === 0) throw new Error('it has no step files; use a zip from Download or hand-in');
  return { steps, others };
}

function lessonAt(path: string): Lesson | undefined {
  return lessons.find((lesson) => lesson.path === path);
}

function recordKey(path: string): string {
  return path.slice('steps/'.length);
}

function pathOf(entryName: string): string | undefined {
  const name = entryName.replaceAll('\\', '/');
  return NOT_LEARNER_CODE.test(name) ? undefined : IN_STEPS.exec(name)?.[1];
}

function readStepFiles(bytes: Uint8Array): Map<string, string> {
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
    files.set(path, decode(content));
  }
  return files;
}
