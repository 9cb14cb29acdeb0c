import { lstatSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { REQUIRED_STEPS } from '../../../src/course/content/course-steps.ts';
import { fileOf } from '../../../src/course/content/step.ts';
import { truePath } from '../../../src/platform/fs/true-path.js';
import { zip } from '../../../src/platform/fs/zip-writer.ts';
import { Refusal } from '../../../src/platform/refusal.ts';
import { releaseOf } from '../../../src/platform/release.js';
import { findOtherWork, type OtherWork } from './other-work.ts';
import { learnerOf } from '../submissions/identify.ts';
import { takeIn } from '../submissions/on-disk.ts';
import { RECORD_FILE, serializeRecord, type Learner, type SubmissionRecord } from '../../../src/course/content/submission-record.ts';
import { releasedSolutions } from '../../../src/course/source/edition.ts';

/** What somebody hands in, and what they might think that they do. */
export interface HandIn {
  /** The archive. The same files and `learner` make the same bytes. */
  readonly bytes: Buffer;
  /** Whether this file is the same archive, packed at another time. */
  readonly isRepeatOf: (file: string) => boolean;
  /** What is in it, by names such as `02-push/push.ts`. */
  readonly files: readonly string[];
  /** What is not, though it lies in `steps/` and somebody wrote it. */
  readonly left: OtherWork['left'];
  /** The required step files that do not exist. */
  readonly missing: readonly string[];
}

class HandInError extends Refusal {
  override readonly name = 'HandInError';
}

/** Packs the learner's files byte for byte. The grader's intake only finds them, and checks the limits. `beside` has files for the top of the zip. */
export function packSteps(root: string, record: SubmissionRecord = new Map(), learner?: Learner, beside: Readonly<Record<string, string>> = {}): HandIn {
  const steps = join(root, 'steps');
  // The grader follows no links, but a learner may keep their steps elsewhere.
  const isLink = lstatSync(steps, { throwIfNoEntry: false })?.isSymbolicLink() === true;
  const [submission, ...others] = [...takeIn(isLink ? truePath(steps) : root)];
  const { files, unread, originals, problem } = submission!;
  if (problem !== undefined || others.length > 0) throw new HandInError(`nothing was packed: ${problem ?? `${root} contains steps from several people`}`);
  const names = [...files.keys(), ...(unread?.keys() ?? [])].sort();
  if (names.length === 0) throw new HandInError('nothing was packed: steps/ has no step files');
  const other = findOtherWork(root, submission!);
  const entries = [...names.map((name) => [name, originals!.get(name)!] as const), ...other.files];
  function archiveAt(time: string | undefined): Buffer {
    const options = { solutions: releasedSolutions(root), release: releaseOf(root), learner: learner && { ...learner, time: time ?? learner.time } };
    const all = [...entries, [RECORD_FILE, Buffer.from(serializeRecord(record, options))] as const];
    const extras = Object.entries(beside).map(([name, text]) => ({ name, bytes: Buffer.from(text) }));
    return Buffer.concat([...zip([...all.map(([name, bytes]) => ({ name: `steps/${name}`, bytes })), ...extras])]);
  }
  return {
    bytes: archiveAt(learner?.time),
    isRepeatOf(file) {
      const bytes = (): Buffer => readFileSync(file);
      const earlier = learnerOf({ archive: { name: file, kind: 'file', inCodePage: false, bytes } });
      return earlier !== undefined && archiveAt(earlier.time).equals(bytes());
    },
    files: entries.map(([name]) => name),
    left: other.left,
    missing: REQUIRED_STEPS.map(fileOf).filter((name) => !names.includes(name)),
  };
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
