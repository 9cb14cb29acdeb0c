/** Tells a learner's edits to a step's tests from the course's own version, and finds that version again. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { checksum } from '../../platform/fs/checksum.ts';
import { FileTrouble } from '../../platform/fs/file-errors.ts';
import { readIfThere } from '../../platform/fs/files.ts';
import { replaceFile } from '../../platform/fs/replace-file.ts';
import { gitOutput } from '../../platform/process/git-output.ts';
import { ALL_STEPS } from '../content/course-steps.ts';
import { checksFileOf, testFileOf, type Step } from '../content/step.ts';
import { CHECKSUMS_FILE, editionChecksums, releaseFiles } from './file-lists.ts';

/** A download has no history to restore a test from. */
const COPIES = '.workshop/course-tests';
const MAX_REVISIONS = 20;

export interface EditedTest {
  readonly file: string;
  /** The course's version, if git or an earlier run has kept it. */
  readonly original: string | undefined;
}

export function editedTests(root: string, step: Step): EditedTest[] {
  return [...publishedChecksums(root, [step])].flatMap(([file, published]) => {
    const actual = sumOf(readIfThere(join(root, file)));
    if (actual === published) return [];
    const original = findOriginal(root, file, published);
    return original !== undefined && sumOf(original) === actual ? [] : [{ file, original }];
  });
}

export function describeEditedTests(step: Step, edited: readonly EditedTest[]): string | undefined {
  const [first] = edited;
  if (first === undefined) return undefined;
  const advice =
    first.original === undefined
      ? 'To restore it, back it up and copy it from your download.'
      : `To back it up and restore it: node rumor reset ${step.number} --tests`;
  return `${first.file} differs from the course's. ${advice}`;
}

/** Says what unedited tests were compared with. Git cannot tell a learner's pushed edit from an instructor's. */
export function describeTestSource(root: string, steps: readonly Step[]): string {
  const changed = [...publishedChecksums(root, steps)].filter(
    ([file, published]) => sumOf(readIfThere(join(root, file))) !== published,
  );
  if (changed.length === 0) {
    const source = existsSync(join(root, CHECKSUMS_FILE)) ? "your instructor's edition" : "the workshop's release";
    return `The tests match ${source}.`;
  }
  if (!existsSync(join(root, '.git'))) return 'The tests match the ones that came with this copy.';
  const branch = lastPulled(root)?.branch;
  const name = branch && git(root, 'rev-parse', '--abbrev-ref', branch)?.trim();
  const lines = [`The tests match your last commit${name === undefined ? '' : ` in common with ${name}`}.`];
  for (const [file, published] of changed) {
    lines.push(`${file} differs there from the workshop's release.`);
    const revision = revisionWith(root, file, published);
    if (revision === undefined) continue;
    lines.push("If that edit is yours and not your instructor's, run this, then commit and push:");
    lines.push(`  git restore --source=${revision.slice(0, 12)} -- ${file}`);
  }
  return lines.join('\n');
}

/** Keeps a copy of each test file that is still as published. */
export function keepCourseTests(root: string): void {
  for (const [file, published] of publishedChecksums(root, ALL_STEPS)) {
    const copy = join(root, copyOf(published));
    const text = existsSync(copy) ? undefined : readIfThere(join(root, file));
    try {
      if (text !== undefined && sumOf(text) === published) replaceFile(copy, text);
    } catch (error) {
      // Tests must also run in a read-only folder.
      if (!(error instanceof FileTrouble)) throw error;
    }
  }
}

/** Files for the kit of a complete copy, which make the instructor's tests the course's version there. */
export function courseTestCopies(root: string): { readonly name: string; readonly text: string }[] {
  return [...publishedChecksums(root, ALL_STEPS)].flatMap(([file, published]) => {
    const text = readIfThere(join(root, file));
    return text === undefined ? [] : [{ name: copyOf(published), text }];
  });
}

/** A copy is named after the published version that it stands for, so an update leaves it behind. */
function copyOf(published: string): string {
  return `${COPIES}/${published}.txt`;
}

/** From a student edition's list, or else from the release's. */
function publishedChecksums(root: string, steps: readonly Step[]): Map<string, string> {
  const list = existsSync(join(root, CHECKSUMS_FILE)) ? editionChecksums(root) : releaseFiles(root);
  const files = steps.flatMap((step) => [testFileOf(step), checksFileOf(step)]);
  return new Map(files.flatMap((file) => (list.has(file) ? [[file, list.get(file)!]] : [])));
}

function findOriginal(root: string, file: string, published: string): string | undefined {
  const copy = readIfThere(join(root, copyOf(published)));
  const textAt = (revision: string): string | undefined => git(root, 'show', `${revision}:./${file}`);
  if (!existsSync(join(root, CHECKSUMS_FILE))) {
    return textAt(lastPulled(root)?.commit ?? 'HEAD') ?? copy;
  }
  if (copy !== undefined) return copy;
  const revision = revisionWith(root, file, published);
  return revision && textAt(revision);
}

function revisionWith(root: string, file: string, sum: string): string | undefined {
  const revisions = git(root, 'rev-list', `-${MAX_REVISIONS}`, 'HEAD', '--', file)?.match(/\w+/g) ?? [];
  return revisions.find((revision) => sumOf(git(root, 'show', `${revision}:./${file}`)) === sum);
}

/** Without a student edition, an instructor publishes a change by pushing it. */
function lastPulled(root: string): { readonly branch: string; readonly commit: string } | undefined {
  for (const branch of ['@{upstream}', 'origin/HEAD']) {
    const commit = git(root, 'merge-base', 'HEAD', branch)?.trim();
    if (commit !== undefined) return { branch, commit };
  }
  return undefined;
}

function sumOf(text = ''): string {
  return checksum(Buffer.from(text));
}

function git(root: string, ...args: string[]): string | undefined {
  return existsSync(join(root, '.git')) ? gitOutput(root, args) : undefined;
}
