import { EDITION_FOLDER } from '../../../src/course/source/workshop-files.ts';
import { readJson } from '../../../src/platform/schema.ts';
import { ALL_STEPS } from '../../../src/course/content/course-steps.ts';
import { isReleased } from '../../../src/course/content/released-steps.ts';
import { fileOf } from '../../../src/course/content/step.ts';
import type { Entry } from '../../../src/platform/archives/entry.ts';
import { MOST_FILES, MOST_OF_A_PERSON, ofOneRoot, textOf } from '../archives/limits.ts';
import { MOST_FILE } from '../../../src/course/source/archived-steps.ts';
import { DamagedFile, IntakeError, megabytes } from '../../../src/platform/archives/limits.ts';
import { importCandidates } from '../../../src/course/source/import-candidates.ts';
import { pathOfImport } from '../sandbox/guest/imports.ts';
import { AMBIGUOUS, withoutFence } from './code-fence.ts';
import type { Part, StepFile } from './part.ts';
import { ACTIVITY_IN_ZIP, RECORD_FILE, readRecord, releaseInPackage, type SubmissionRecord } from '../../../src/course/content/submission-record.ts';
import { importedPaths } from '../../../src/course/source/imports.ts';
import { decode } from '../../../src/platform/text/encoding.ts';
import { ReleaseInManifest } from '../../../src/course/source/manifest-release.ts';

/** What one person wrote. */
export interface Steps {
  /** The texts of the step files, by names such as `02-push/push.ts`. */
  readonly files: ReadonlyMap<string, string>;
  /** Step files that are not there: what is there instead, or why it cannot be read. The sentence goes on after the name of the file. */
  readonly unread: ReadonlyMap<string, string>;
  /** What whoever reads the row should know. */
  readonly notes?: readonly string[];
  readonly others?: readonly OtherFile[];
  readonly record?: SubmissionRecord;
  /** The step files whose solutions the learner's student edition contained. */
  readonly solutions?: readonly string[];
  /** The text of the learner's activity, which nothing has checked. */
  readonly activity?: string | undefined;
  /** The version of the workshop that the files came from. */
  readonly release?: string;
  /** The ID of the learner's copy of the workshop. */
  readonly copy?: string | undefined;
  /** Other ways to combine uploads from several computers, where a later one need not be the better one. */
  readonly alternatives?: readonly Steps[];
  /** The bytes of `files`, and of the unread ones, as they were sent. Absent if several uploads were combined. */
  readonly originals?: ReadonlyMap<string, Uint8Array>;
}

/** A file in a hand-in that was not taken for a step, and could be their work. */
export interface OtherFile {
  readonly path: string;
  /** The step file that it seems to be a version of. */
  readonly file?: string;
  /** Its text, if that could be run in place of the step file. */
  readonly code?: string;
  /** Whether it is a message in which the step's code could not be identified. */
  readonly isAmbiguous?: boolean;
  /** Its text, if it is code that a step could import. */
  readonly helper?: string;
}

type Found = Extract<Part['content'], { readonly files: unknown }>;

/** Reads step files that were found, what was found nearly in their place, and what they import from beside them. */
export function readSteps({ files: stepFiles, near, other }: Found): Steps {
  // Emacs makes a link called .#push.ts beside a file with unsaved changes.
  const found = ofOneRoot(stepFiles.filter(({ entry }) => !/(^|[\\/])\.#/.test(entry.name)));
  const link = found.find(({ entry }) => entry.kind === 'link');
  if (link !== undefined) throw new IntakeError(`${link.entry.name} is a link; a step file must be a file`);
  checkCount(found.length);
  const special = found.find(({ entry }) => entry.kind === 'special');
  if (special !== undefined) throw new IntakeError(`${special.entry.name} is a pipe or a device; a step file must be a file`);
  const unread = new Map<string, string>();
  const files = new Map<string, string>();
  const originals = new Map<string, Uint8Array>();
  const named = new Set(found.map(({ name }) => name));
  const instead = [...near].filter(([name]) => !named.has(name));
  const importedBy = besideThem(found[0]?.root ?? '', named, other);
  let left = MOST_OF_A_PERSON;
  const fenced: string[] = [];
  const all: Named[] = [...found, ...instead.map(([name, { entry }]) => ({ name, entry }))];
  for (const { name, entry } of all) {
    const bytes = bytesOf(entry);
    const sent = typeof bytes === 'string' ? '' : textOf(name, bytes);
    const code = withoutFence(sent, name);
    const text = code ?? sent;
    if (text !== sent) fenced.push(name);
    const why = typeof bytes === 'string' ? bytes : whyNoText(name, text);
    if (why !== undefined) unread.set(name, why);
    else if (code === undefined) unread.set(name, AMBIGUOUS);
    else if (isAnother(files.get(name), text)) unread.set(name, TWICE);
    else files.set(name, text);
    if (typeof bytes !== 'string') originals.set(name, bytes);
    all.push(...importedBy(name, text));
    checkCount(all.length);
    left -= bytes.length;
    if (left < 0) throw new IntakeError(`its step files total more than ${megabytes(MOST_OF_A_PERSON)}; submit only the files the steps need`);
  }
  // Of what is there twice, neither counts.
  for (const [name, why] of unread) if (why === TWICE) files.delete(name);
  const notes = instead.flatMap(([name, { path }]) => (files.has(name) ? [`${name} was read from ${path}`] : []));
  notes.push(...fenced.map((name) => `${name} was read from inside its Markdown code fence`));
  const recordEntry = other?.([found[0]?.root, RECORD_FILE].filter(Boolean).join('/'));
  const recordText = (recordEntry && textOfRecord(recordEntry)) ?? '';
  const { steps: record, solutions: recorded, learner, release: packedBy } = readRecord(recordText) ?? {};
  if (recordEntry !== undefined && record === undefined) notes.push(`${RECORD_FILE} is invalid and was ignored`);
  // A Git submission has no packed record, but comes with its package.json and its edition's manifest.
  const manifest = other?.((found[0]?.root ?? '').replace(/(steps)?$/, 'package.json'));
  const release = releaseInPackage(manifest && textOfRecord(manifest)) ?? packedBy;
  const edition = other?.((found[0]?.root ?? '').replace(/(steps)?$/, `${EDITION_FOLDER}/edition.json`));
  const released = readJson(ReleaseInManifest, edition && textOfRecord(edition));
  const solutions = released === undefined ? recorded : ALL_STEPS.filter((step) => isReleased(released, step)).map(fileOf);
  const activityEntry = other?.((found[0]?.root ?? '').replace(/(steps)?$/, ACTIVITY_IN_ZIP));
  const activity = activityEntry && textOfRecord(activityEntry);
  return { files, unread, notes, record, solutions, release, ...(activity && { activity }), originals, copy: learner?.copy };
}

function textOfRecord(entry: Entry): string | undefined {
  try {
    const bytes = entry.bytes(MOST_OF_A_PERSON);
    return bytes.length > MOST_OF_A_PERSON ? undefined : decode(bytes);
  } catch (error) {
    if (error instanceof IntakeError) return undefined;
    throw error;
  }
}

function checkCount(count: number): void {
  if (count > MOST_FILES) throw new IntakeError(`it contains ${count} step files; the limit is ${MOST_FILES}`);
}

type Named = Pick<StepFile, 'name' | 'entry'>;

/** Finds what a file imports from below `root` and is not among the files that are read, each once. */
function besideThem(root: string, known: Set<string>, other: Found['other']): (importer: string, text: string) => Named[] {
  const find = (name: string): Named[] => {
    const entry = known.has(name) ? undefined : other?.(root === '' ? name : `${root}/${name}`);
    return entry === undefined ? [] : [{ name, entry }];
  };
  return (importer, text) =>
    importedPaths(text).flatMap((path) => {
      const meant = importCandidates(pathOfImport(importer, path)).filter((file) => file.startsWith('steps/'));
      const first = meant.flatMap((file) => find(file.slice('steps/'.length))).slice(0, 1);
      for (const { name } of first) known.add(name);
      return first;
    });
}

/** Where the two differ, nobody can tell which one was meant. */
const TWICE = 'appears twice with different contents; submit only one';

function isAnother(before: string | undefined, text: string): boolean {
  return before !== undefined && before !== text;
}

const STEP_FILES = new Set(ALL_STEPS.map(fileOf));

/** Nobody writes such a file: it is what a crash, a cloud folder or a broken upload leaves of one. */
function whyNoText(name: string, text: string): string | undefined {
  if (text.includes('\0')) return 'is not a text file: it may be corrupted or misnamed';
  if (/^\s*(\{\\rtf|%PDF|<!doctype|<html|version https:\/\/git-lfs)/i.test(text)) return 'is not source code: it looks like a document, a web page or a Git LFS pointer';
  if (text.trim() !== '' || !STEP_FILES.has(name)) return undefined;
  return 'is empty: it may not have been saved or fully uploaded';
}

/** The bytes, or why this one file has none. */
function bytesOf(entry: Entry): Uint8Array | string {
  try {
    return entry.bytes(MOST_FILE);
  } catch (error) {
    if (error instanceof DamagedFile) return error.why;
    throw error;
  }
}
