/** Writes a student edition to a folder, and updates it later. Files that were edited there are never replaced. */
import { existsSync, readdirSync, statSync } from 'node:fs';
import { isAbsolute, join, relative } from 'node:path';
import { ALL_STEPS } from '../../../src/course/content/course-steps.ts';
import { MANIFEST_FILE, readManifest, type Manifest } from '../../../src/course/source/edition.ts';
import { EDITION_FOLDER } from '../../../src/course/source/workshop-files.ts';
import { CHECKSUMS_FILE, editionChecksums } from '../../../src/course/source/file-lists.ts';
import { deleteFile, replaceFile } from '../../../src/platform/fs/replace-file.ts';
import { slashed } from '../../../src/platform/fs/slashed.ts';
import { UsageError } from '../../../src/platform/refusal.ts';
import { recordHistory } from './file-history.ts';
import { checksumOf, STEP_FILES } from '../../../src/course/files/release-files.ts';
import { checksum } from '../../../src/platform/fs/checksum.ts';

export interface Written {
  readonly changed: readonly string[];
  /** Files that differ from the new edition, and were kept because they had been edited. */
  readonly kept: readonly string[];
  /** Those of the changed files that were deleted, except the edition's generated data. */
  readonly removed: readonly string[];
}

/** Returns the folder's manifest, or undefined for a new folder or an empty clone. Refuses any other folder. */
export function inspectTarget(root: string, folder: string): Manifest | undefined {
  const path = slashed(relative(root, folder));
  if (!isAbsolute(path) && !/^(\.\.(\/|$)|dist\/)/.test(path)) {
    throw new UsageError(`${folder} is inside this repository; choose a folder beside it, such as ../students`);
  }
  if (!existsSync(folder)) return undefined;
  const manifest = readManifest(folder);
  const isEmpty = statSync(folder).isDirectory() && readdirSync(folder).every((name) => name === '.git');
  if (manifest !== undefined || isEmpty) return manifest;
  throw new UsageError(`${folder} was not created by publish, so it was left alone; choose a new folder`);
}

export function writeEdition(folder: string, files: ReadonlyMap<string, Buffer>): Written {
  const before = Object.fromEntries(editionChecksums(folder));
  const checksums: Record<string, string | undefined> = {};
  const changed: string[] = [];
  const kept: string[] = [];
  const isRepository = existsSync(join(folder, '.git'));
  // The manifest comes first, so that an interrupted run leaves a folder that any copy's next run accepts.
  for (const name of new Set([MANIFEST_FILE, ...files.keys(), ...Object.keys(before)])) {
    if (name.split(/[\\/]/).includes('..')) continue;
    const file = join(folder, name);
    const bytes = files.get(name);
    const wanted = bytes && checksum(bytes);
    const present = checksumOf(folder, name);
    checksums[name] = wanted;
    if (present === wanted) continue;
    // A commit to a file that students edit would conflict when they pull. `update` takes the fix from the manifest.
    const isStepFile = STEP_FILES.has(name) || (bytes === undefined && isCodeOfRemovedStep(name));
    if (isRepository && present !== undefined && isStepFile) {
      checksums[name] = before[name];
      continue;
    }
    if (present !== undefined && present !== before[name] && !name.startsWith(`${EDITION_FOLDER}/`)) {
      checksums[name] = before[name];
      if (wanted !== before[name]) kept.push(name);
      continue;
    }
    if (bytes === undefined) deleteFile(file);
    else replaceFile(file, bytes);
    changed.push(name);
  }
  recordHistory(folder, files, before, changed);
  replaceFile(join(folder, CHECKSUMS_FILE), `${JSON.stringify(checksums, null, 2)}\n`);
  const removed = changed.filter((name) => !files.has(name) && !name.startsWith(`${EDITION_FOLDER}/`));
  return { changed, kept, removed };
}

/** An edition keeps such a file, because students may have worked on it. */
export function isCodeOfRemovedStep(name: string): boolean {
  const folder = /^steps\/(\d\d-[^/]+)\/[^/]+\.ts$/.exec(name)?.[1];
  return folder !== undefined && !ALL_STEPS.some((step) => step.folder === folder);
}
