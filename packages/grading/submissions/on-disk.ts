/** Opens a submission, or a class of them, that lies on disk. */
import { lstatSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { ALL_STEPS } from '../../../src/course/content/course-steps.ts';
import { fileOf, type Step } from '../../../src/course/content/step.ts';
import type { Entry } from '../../../src/platform/archives/entry.ts';
import { folderEntries, readPlain } from '../archives/folder.ts';
import { MOST_ARCHIVE } from '../archives/limits.ts';
import { IntakeError, megabytes } from '../../../src/platform/archives/limits.ts';
import { looksLikeArchive } from './detect-archive.ts';
import type { Handed } from './find-submissions.ts';
import { IS_LINK, IS_SPECIAL, NO_SUBMISSION } from './part.ts';
import { IS_WEB_PAGE, itemOf, WEB_PAGE } from '../../../src/course/source/archived-steps.ts';
import { archiveEntries, type Source } from './people.ts';
import { findPeople, type Submission } from './take-in.ts';
import { otherFilesIn } from './ungraded-files.ts';

export function onDisk({ path, only, isOneLearner }: Handed): Source {
  return {
    name: only === undefined ? basename(path) : undefined,
    isOneLearner,
    pathOf: (inside) => join(path, ...inside),
    open() {
      const item = lstatSync(path);
      if (item.isSymbolicLink()) throw new IntakeError(`${IS_LINK}; pass its target instead`);
      if (!item.isDirectory() && !item.isFile()) throw new IntakeError(IS_SPECIAL);
      const isFolder = item.isDirectory();
      return { isFolder, entries: isFolder ? folderEntries(path, only) : fileEntries(path, item.size) };
    },
  };
}

/** Reads every submission at a path. */
export function* takeIn(path: string): Generator<Submission> {
  for (const { read } of findPeople(onDisk({ path }))) yield read();
}

/** The step of a single source file, by its header comment or else its name. */
export function stepOfFile(path: string): Step | undefined {
  const [found, another] = otherFilesIn(folderEntries(dirname(path), [basename(path)]).map(itemOf));
  const isMessage = found?.isAmbiguous === true || /\.md$/i.test(path);
  const isCode = found?.code !== undefined || (isMessage && another === undefined);
  return isCode ? ALL_STEPS.find((step) => fileOf(step) === found?.file) : undefined;
}

function fileEntries(path: string, size: number): Entry[] {
  if (!looksLikeArchive({ name: path, kind: 'file', bytes: (most) => readPlain(path, path, most) })) {
    const step = stepOfFile(path);
    if (step === undefined) throw new IntakeError(WEB_PAGE.test(path) ? IS_WEB_PAGE : NO_SUBMISSION);
    return folderEntries(dirname(path), [basename(path)]).map((entry) => ({ ...entry, name: `steps/${fileOf(step)}` }));
  }
  if (size > MOST_ARCHIVE) {
    throw new IntakeError(`it is ${megabytes(size)}; the limit is ${megabytes(MOST_ARCHIVE)}. Submit only \`steps/\``);
  }
  return archiveEntries(path, readPlain(path, basename(path), MOST_ARCHIVE));
}
