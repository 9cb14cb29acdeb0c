/**
 * Tells an instructor's changes from the workshop's own files. A download has no Git history to compare with, so each
 * release lists its files with their checksums. `packages/authoring/test/release/record-release.ts` writes that list.
 */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ALL_STEPS } from '../content/course-steps.ts';
import { fileOf } from '../content/step.ts';
import { RECORD_FILE } from '../content/submission-record.ts';
import { isFile } from '../source/imported-files.ts';
import { repositoryFiles } from './repository-files.ts';
import { COURSE_FILE } from './course-file.ts';
import { checksum } from '../../platform/fs/checksum.ts';
import { RELEASE_LISTS, releaseFiles } from '../source/file-lists.ts';
import { PACKAGE_RULES } from './package-rules.ts';

const GENERATED = [COURSE_FILE, PACKAGE_RULES, ...RELEASE_LISTS, `steps/${RECORD_FILE}`];
export const STEP_FILES: ReadonlySet<string> = new Set(ALL_STEPS.map((step) => `steps/${fileOf(step)}`));

export function checksumOf(root: string, name: string): string | undefined {
  const file = join(root, name);
  return isFile(file) ? checksum(readFileSync(file)) : undefined;
}

/** Whether a file is exactly as it came with the workshop. */
export function isShipped(root: string, name: string): boolean {
  const sum = checksumOf(root, name);
  return sum !== undefined && sum === releaseFiles(root).get(name);
}

/** The repository's files that did not come with the workshop. */
export function addedFiles(root: string): string[] {
  const shipped = releaseFiles(root);
  return repositoryFiles(root).files.filter((name) => !shipped.has(name) && !GENERATED.includes(name));
}

export interface LeftChange {
  readonly kind: 'added' | 'edited' | 'deleted';
  /** An added folder that Git does not track is one change, and so is a deleted package. */
  readonly name: string;
}

/** What was changed in the copy `from` and is different in `root`. Undefined if its release cannot be identified. */
export function changesLeftIn(from: string, root: string): LeftChange[] | undefined {
  const shipped = releaseFiles(from);
  if (shipped.size === 0) return undefined;
  const { files, strangers } = repositoryFiles(from);
  const changes: LeftChange[] = [];
  const deletedPackages = new Set<string>();
  for (const name of new Set([...shipped.keys(), ...files, ...strangers])) {
    const folder = /^packages\/[^/]+\//.exec(name)?.[0];
    if (folder !== undefined && shipped.has(name) && !existsSync(join(from, folder, 'index.ts'))) {
      deletedPackages.add(folder);
      continue;
    }
    if (GENERATED.includes(name) || STEP_FILES.has(name) || name === 'node_modules') continue;
    const old = checksumOf(from, name);
    const isFolder = old === undefined && strangers.includes(name);
    if (!isFolder && (old === shipped.get(name) || old === checksumOf(root, name))) continue;
    changes.push({ kind: !shipped.has(name) ? 'added' : old === undefined ? 'deleted' : 'edited', name });
  }
  for (const name of deletedPackages) changes.push({ kind: 'deleted', name });
  return changes.sort((a, b) => (a.kind + a.name < b.kind + b.name ? -1 : 1));
}
