import { lstatSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { isFile, PROVIDED_FILES } from '../../course/source/imported-files.ts';
import { isOwnTest } from '../../course/source/test-names.ts';
import { JUNK_FILES } from '../../platform/fs/junk.ts';
import { fileOf, REQUIRED_STEPS } from '../../course/content/steps.ts';
import { truePath } from '../../platform/fs/true-path.js';
import { zip } from '../../platform/fs/zip-writer.ts';
import { Refusal } from '../../platform/refusal.ts';
import { releaseOf } from '../../platform/release.js';
import { folderEntries } from '../archives/folder.ts';
import { takeIn, type Submission } from '../submissions/take-in.ts';
import { RECORD_FILE, serializeRecord, type SubmissionRecord } from '../../course/content/submission-record.ts';
import { releasedSolutions } from '../../course/source/edition.ts';

/** What somebody hands in, and what they might think that they do. */
export interface HandIn {
  /** The archive. The same files make the same bytes. */
  readonly bytes: Buffer;
  /** What is in it, by names such as `02-push/push.ts`. */
  readonly files: readonly string[];
  /** What is not, though it lies in `steps/` and somebody wrote it. */
  readonly left: readonly string[];
  /** The required step files that do not exist. */
  readonly missing: readonly string[];
  /** What the grader takes in of it. */
  readonly submission: Submission;
}

class HandInError extends Refusal {
  override readonly name = 'HandInError';
}

/** Packs the step files and their helpers byte for byte. The grader's intake only finds them, and checks the limits. */
export function packSteps(root: string, record: SubmissionRecord = new Map()): HandIn {
  const steps = join(root, 'steps');
  // The grader follows no links, but a learner may keep their steps elsewhere.
  const isLink = lstatSync(steps, { throwIfNoEntry: false })?.isSymbolicLink() === true;
  const [submission, ...others] = [...takeIn(isLink ? truePath(steps) : root)];
  const { files, unread, originals, problem } = submission!;
  if (problem !== undefined || others.length > 0) throw new HandInError(`nothing was packed: ${problem ?? `${root} contains steps from several people`}`);
  const names = [...files.keys(), ...(unread?.keys() ?? [])].sort();
  if (names.length === 0) throw new HandInError('nothing was packed: steps/ has no step files');
  const entries = names.map((name) => ({ name: `steps/${name}`, bytes: originals!.get(name)! }));
  const solutions = releasedSolutions(root);
  const recordText = serializeRecord(record, { solutions, release: releaseOf(root) });
  return {
    bytes: Buffer.concat([...zip([...entries, { name: `steps/${RECORD_FILE}`, bytes: Buffer.from(recordText) }])]),
    files: names,
    left: leftIn(steps, names),
    missing: REQUIRED_STEPS.map(fileOf).filter((name) => !names.includes(name)),
    submission: { ...submission!, record, solutions },
  };
}

function leftIn(steps: string, packed: readonly string[]): string[] {
  const isTheirs = (name: string): boolean => ![PROVIDED_FILES, JUNK_FILES].some((other) => other.test(basename(name)));
  const names = folderEntries(steps).filter(({ kind }) => kind !== 'folder').map(({ name }) => name);
  return names.filter((name) => name !== RECORD_FILE && !packed.includes(name) && !isOwnTest(name) && isTheirs(name)).sort();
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
