/** Finds what a learner wrote besides the step files and their helpers. The grader may find their work in it. */
import { lstatSync, readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { isUnwritten } from '../../../src/course/content/gap-state.ts';
import { RECORD_FILE } from '../../../src/course/content/submission-record.ts';
import { PROVIDED_FILES } from '../../../src/course/source/imported-files.ts';
import { isOwnTest } from '../../../src/course/source/test-names.ts';
import { JUNK_FILES } from '../../../src/platform/fs/junk.ts';
import { folderEntries } from '../archives/folder.ts';
import { MOST_FILES, MOST_OF_A_PERSON } from '../archives/limits.ts';
import { MOST_FILE } from '../../../src/course/source/archived-steps.ts';
import { isInSolutions, isWorkshopFile } from '../scoring/misplaced-work.ts';
import type { Submission } from '../submissions/take-in.ts';

export interface OtherWork {
  /** By path, relative to `steps/`. */
  readonly files: ReadonlyMap<string, Buffer>;
  /** The files in `steps/` that are not packed, each with the reason. */
  readonly left: ReadonlyMap<string, string>;
}

/** `submission` is the grader's reading of the workshop folder, whose `originals` are packed already. */
export function findOtherWork(root: string, submission: Submission): OtherWork {
  const packed = [...submission.originals!.values()];
  const files = new Map<string, Buffer>();
  const left = new Map<string, string>();
  let room = MOST_OF_A_PERSON - packed.reduce((sum, { length }) => sum + length, 0);
  for (const [name, path] of candidates(root, submission)) {
    const stats = lstatSync(path);
    if (/(^|\/)\./.test(name)) left.set(name, 'hidden');
    else if (!stats.isFile()) left.set(name, 'not a regular file');
    else if (stats.size > Math.min(MOST_FILE, room)) left.set(name, 'too large');
    else if (packed.length + files.size >= MOST_FILES) left.set(name, 'too many files');
    else {
      const bytes = readFileSync(path);
      // A misnamed file that stands in for a missing step file is packed under the correct name.
      if (packed.some((each) => bytes.equals(each))) continue;
      files.set(name, bytes);
      room -= bytes.length;
    }
  }
  return { files, left };
}

/** Names in the zip, and paths on disk. Versions of a step come first, so that a limit never excludes them. */
function candidates(root: string, { files, originals, others = [] }: Submission): [name: string, path: string][] {
  const versions = others.filter(({ file }) => file !== undefined);
  const outside = versions
    .filter((other) => !other.path.startsWith('steps/') && !isInSolutions(other) && !isWorkshopFile(other))
    .filter(({ file, code }) => code !== undefined && !isWritten(files.get(file!)) && isWritten(code))
    .map(({ path }, i): [string, string] => [`outside-${i + 1}/${posix.basename(path)}`, join(root, path)]);
  const isVersion = (name: string): boolean => versions.some(({ path }) => path === `steps/${name}`);
  const inside = folderEntries(join(root, 'steps'))
    .flatMap(({ name, kind }) => (kind === 'folder' ? [] : [name]))
    .filter((name) => name !== RECORD_FILE && !originals!.has(name) && !isOwnTest(name))
    .filter((name) => ![PROVIDED_FILES, JUNK_FILES].some((pattern) => pattern.test(posix.basename(name))))
    .sort((a, b) => Number(isVersion(b)) - Number(isVersion(a)) || (a < b ? -1 : 1));
  const onDisk = inside.map((name): [string, string] => [withoutNestedSteps(name), join(root, 'steps', name)]);
  return [...outside, ...onDisk].filter(([, path]) => lstatSync(path, { throwIfNoEntry: false }) !== undefined);
}

/** The grader takes several nested copies of the steps for a class, so `monday/02-push/push.ts` loses its folders. */
function withoutNestedSteps(name: string): string {
  const isNested = name.split('/').some((part, depth) => depth > 0 && /^\d\d?[-_ ]/.test(part));
  return isNested && !/(^|\/)\./.test(name) ? `copies/${name.replaceAll('/', '_')}` : name;
}

function isWritten(text: string | undefined): boolean {
  return text !== undefined && !isUnwritten(text, text);
}
