import { lstatSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { encodingOf } from '../../platform/fs/text-encoding.ts';
import { isFile, PROVIDED_FILES } from '../../course/source/imported-files.ts';
import { isOwnTest } from '../../course/source/test-names.ts';
import { JUNK_FILES } from '../../platform/fs/junk.ts';
import { ALL_STEPS, fileOf } from '../../course/content/steps.ts';
import { truePath } from '../../platform/fs/true-path.js';
import { zip } from '../../platform/fs/zip-writer.ts';
import { Refusal } from '../../platform/refusal.ts';
import { folderEntries } from '../archives/folder.ts';
import { takeIn, type Submission } from '../submissions/take-in.ts';
import { RECORD_FILE, serializeRecord, type SubmissionRecord } from '../../course/content/submission-record.ts';
import { knownStarters, releasedSolutions } from '../../course/source/edition.ts';

/** What somebody hands in, and what they might think that they do. */
export interface HandIn {
  /** The archive. The same files make the same bytes. */
  readonly bytes: Buffer;
  /** What is in it, by names such as `02-push/push.ts`. */
  readonly files: readonly string[];
  /** What is not, though it lies in `steps/` and somebody wrote it. */
  readonly left: readonly string[];
  /** A sentence for each step file that is not there, or cannot be read. */
  readonly unread: readonly string[];
  /** What the grader takes in of it. */
  readonly submission: Submission;
  /** The submission's files, and the optional steps that were left out because they are untouched. */
  readonly sources: Submission['files'];
}

class HandInError extends Refusal {
  override readonly name = 'HandInError';
}

/**
 * Packs what the grader reads of the repository in `root`: it comes in by the grader's own door, so what
 * is worth points in the folder is worth them in the archive.
 */
export function packSteps(root: string, record: SubmissionRecord = new Map()): HandIn {
  // The grader follows no links, but a learner may keep their steps elsewhere.
  const isLink = lstatSync(join(root, 'steps'), { throwIfNoEntry: false })?.isSymbolicLink() === true;
  const [submission, ...others] = [...takeIn(isLink ? truePath(join(root, 'steps')) : root)];
  const { files, unread = new Map<string, string>(), problem } = submission!;
  if (problem !== undefined || others.length > 0) throw new HandInError(`nothing was packed: ${problem ?? `${root} contains steps from several people`}`);
  if (files.size === 0) throw new HandInError('nothing was packed: steps/ has no readable step files');
  const packed = withoutUntouchedOptional(root, files);
  const expected = ALL_STEPS.filter((step) => step.optional !== true || unread.has(fileOf(step)));
  const names = [...packed.keys()].sort();
  const bytesOf = (name: string): Buffer => inCodePage(join(root, 'steps', name)) ?? Buffer.from(files.get(name)!);
  const entries = names.map((name) => ({ name: `steps/${name}`, bytes: bytesOf(name) }));
  const solutions = releasedSolutions(root);
  if (record.size > 0 || solutions !== undefined) {
    entries.push({ name: `steps/${RECORD_FILE}`, bytes: Buffer.from(serializeRecord(record, { solutions })) });
  }
  const bytes = Buffer.concat([...zip(entries)]);
  return {
    bytes,
    files: names,
    left: leftIn(join(root, 'steps'), files),
    unread: expected.map(fileOf).flatMap((name) => (files.has(name) ? [] : [`${name} ${unread.get(name) ?? 'is missing'}`])),
    submission: { ...submission!, files: packed, record, solutions },
    sources: files,
  };
}

/** An optional step is submitted only once it differs from the starter. */
function withoutUntouchedOptional(root: string, files: ReadonlyMap<string, string>): ReadonlyMap<string, string> {
  const packed = new Map(files);
  for (const step of ALL_STEPS.filter(({ optional }) => optional === true)) {
    const starter = knownStarters(root, step)[0] ?? '';
    if (files.get(fileOf(step))?.replaceAll('\r\n', '\n') === starter) packed.delete(fileOf(step));
  }
  return packed;
}

/** Nobody can tell one Windows code page from another, so such a file is packed as it is. */
function inCodePage(file: string): Buffer | undefined {
  const bytes = isFile(file) ? readFileSync(file) : undefined;
  return bytes !== undefined && encodingOf(bytes) === 'windows-1252' ? bytes : undefined;
}

function leftIn(steps: string, files: ReadonlyMap<string, string>): string[] {
  const isTheirs = (name: string): boolean => ![PROVIDED_FILES, JUNK_FILES].some((other) => other.test(basename(name)));
  const names = folderEntries(steps).filter(({ kind }) => kind !== 'folder').map(({ name }) => name);
  return names.filter((name) => name !== RECORD_FILE && !files.has(name) && !isOwnTest(name) && isTheirs(name)).sort();
}

const MOST_LETTERS = 60;

/** `ann.zip`, for `ann`. Throws for what cannot be the name of a file on every system. */
export function archiveFor(name: string): string {
  const stem = name.trim().normalize('NFC').replace(/\.zip$/i, '');
  if (stem === '') throw new HandInError('your name is required, for example: node rumor hand-in ann');
  if (/[\\/:*?"<>|\p{C}]/u.test(stem) || /^[.-]|\.$/.test(stem) || /^(con|prn|aux|nul|com\d|lpt\d)(\.|$)/i.test(stem) || stem.length > MOST_LETTERS) {
    throw new HandInError(`${JSON.stringify(name.slice(0, MOST_LETTERS))} is not a portable file name; allowed: up to ${MOST_LETTERS} letters, digits, spaces, dots and dashes, such as ann-miller`);
  }
  return `${stem}.zip`;
}
