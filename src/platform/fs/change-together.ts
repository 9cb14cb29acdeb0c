/**
 * Changes several files as one. The change is first written to a journal, so if the process is killed, either no file
 * has changed, or the next command finishes the change.
 */
import { createHash } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { join, relative, resolve } from 'node:path';
import * as v from 'valibot';
import { Refusal } from '../refusal.ts';
import { fileTrouble, FileTrouble } from './file-errors.ts';
import { deferWrites, deleteFile, draftOf, isDeferring, replaceFile } from './replace-file.ts';
import { slashed } from './slashed.ts';
import { readJson, type Shape } from '../schema.ts';
import { readIfThere } from './files.ts';

export const JOURNAL = '.workshop/unfinished-change.json';
const VERSION = 1;

const Journal = v.object({
  version: v.literal(VERSION),
  pid: v.number(),
  /** `file` is relative to the root, `before` is a checksum, and `after` is Base64. A missing file has neither. */
  writes: v.array(v.object({ file: v.string(), before: v.optional(v.string()), after: v.optional(v.string()) })),
});
type Journal = Shape<typeof Journal>;

interface Write {
  readonly file: string;
  readonly before: Buffer | undefined;
  readonly after: Buffer | undefined;
}

export class FileChanged extends Refusal {}

export function describeChanged(root: string, file: string): string {
  return `nothing was replaced, because ${slashed(relative(root, file))} has just changed; try again`;
}

/**
 * Runs `action`, and then makes all of its calls to `replaceFile` and `deleteFile` take effect in order, or none. Until
 * then, `action` reads the old files. A nested call joins the outer one. Writing one of `optional` may fail.
 */
export function changeTogether<T>(root: string, action: () => T, optional: readonly string[] = []): T {
  if (isDeferring()) return action();
  finishInterruptedChange(root);
  const writes: Write[] = [];
  const contents = new Map<string, Buffer | undefined>();
  function plan(file: string, after: Buffer | undefined): void {
    const before = contents.has(file) ? contents.get(file) : bytesOf(file);
    contents.set(file, after);
    if (checksumOf(before) !== checksumOf(after)) writes.push({ file, before, after });
  }
  let result: T;
  try {
    result = deferWrites(action, plan);
  } catch (error) {
    throw withNothingChanged(error);
  }
  if (writes.length > 0) commit(root, writes, optional);
  return result;
}

function withNothingChanged(error: unknown): unknown {
  return error instanceof FileTrouble ? new FileTrouble(`nothing was changed: ${error.message}`) : error;
}

function commit(root: string, writes: readonly Write[], optional: readonly string[]): void {
  const entries = writes.map(({ file, before, after }) => ({
    file: slashed(relative(root, file)),
    before: checksumOf(before),
    after: after?.toString('base64'),
  }));
  const done: Write[] = [];
  try {
    replaceFile(join(root, JOURNAL), JSON.stringify({ version: VERSION, pid: process.pid, writes: entries }));
    for (const write of writes) {
      try {
        // An editor may have saved the file since it was backed up.
        const now = checksumOf(bytesOf(write.file));
        if (now !== checksumOf(write.before) && now !== checksumOf(write.after))
          throw new FileChanged(describeChanged(root, write.file));
        put(write.file, write.after);
        done.push(write);
      } catch (error) {
        if (!optional.includes(write.file)) throw error;
      }
    }
  } catch (error) {
    rollBack(root, done, error as Error);
    throw withNothingChanged(error);
  }
  deleteFile(join(root, JOURNAL));
}

/** The last write is taken back first, so that a backup stays for as long as it is needed. */
function rollBack(root: string, done: readonly Write[], cause: Error): void {
  try {
    for (const { file, before } of done.toReversed()) put(file, before);
  } catch {
    throw new FileTrouble(`${cause.message}; once that is fixed, the next command finishes this change`);
  }
  if (existsSync(join(root, JOURNAL))) deleteFile(join(root, JOURNAL));
}

/** Finishes the change of a killed command, and returns whether there was one. A file that was edited since is kept. */
export function finishInterruptedChange(root: string): boolean {
  const journal = readJournal(join(root, JOURNAL));
  if (journal === undefined) return false;
  for (const { file, before, after } of journal.writes) {
    const path = resolve(root, file);
    const draft = draftOf(path, journal.pid);
    if (!isRunning(journal.pid) && existsSync(draft)) deleteFile(draft);
    if (checksumOf(bytesOf(path)) === before) put(path, after === undefined ? undefined : Buffer.from(after, 'base64'));
  }
  deleteFile(join(root, JOURNAL));
  return true;
}

function readJournal(file: string): Journal | undefined {
  return readJson(Journal, readIfThere(file));
}

/** A command in another terminal may be in the middle of this change. Repeating its writes does no harm. */
function isRunning(pid: number): boolean {
  try {
    return process.kill(pid, 0);
  } catch {
    return false;
  }
}

function put(file: string, content: Buffer | undefined): void {
  if (content === undefined) deleteFile(file);
  else replaceFile(file, content);
}

function bytesOf(file: string): Buffer | undefined {
  try {
    return readFileSync(file);
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code === 'ENOENT' || code === 'ENOTDIR' || code === 'EISDIR') return undefined;
    throw fileTrouble(error, file) ?? error;
  }
}

function checksumOf(bytes: Buffer | undefined): string | undefined {
  return bytes && createHash('sha256').update(bytes).digest('hex');
}
