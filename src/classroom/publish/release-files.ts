/**
 * Tells an instructor's changes from the workshop's own files. A download has no Git history to compare with, so each
 * release lists its files with their checksums. `test/release/record-release.ts` writes that list.
 */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ALL_STEPS, fileOf } from '../../course/content/steps.ts';
import { RECORD_FILE } from '../../course/content/submission-record.ts';
import { isFile } from '../../course/source/imported-files.ts';
import { readIfThere } from '../../platform/fs/files.ts';
import { ROOT } from '../../platform/fs/root.ts';
import { repositoryFiles } from '../kit/repository-files.ts';
import { COURSE_FILE } from './course.ts';
import { checksum } from '../../platform/fs/checksum.ts';
import { CHECKSUMS_FILE, RELEASE_LIST } from '../../course/source/edition.ts';
import { PACKAGE_RULES } from '../handout/package-rules.ts';
import { parseFields } from '../live/badge.ts';

/** For the one release that could publish a course and had no list of its own. */
const FIRST_LIST = 'src/classroom/publish/release-files-3aec7061.txt';
/** That release told instructors to run its script, which put their own files on the list in their copy. */
const SECOND_LIST = 'src/classroom/publish/release-files-b8013018.txt';
const SECOND_SCRIPT = 'test/release/record-files.ts';
const GENERATED = [COURSE_FILE, PACKAGE_RULES, RELEASE_LIST, `steps/${RECORD_FILE}`];
export const STEP_FILES: ReadonlySet<string> = new Set(ALL_STEPS.map((step) => `steps/${fileOf(step)}`));

export { checksum, RELEASE_LIST };

export function checksumOf(root: string, name: string): string | undefined {
  const file = join(root, name);
  return isFile(file) ? checksum(readFileSync(file)) : undefined;
}

/** The checksums of the release that `root` began as, by file name. */
export function releaseFiles(root: string): Map<string, string> {
  const own = readIfThere(join(root, RELEASE_LIST));
  if (own === undefined) return parseList(readFileSync(join(ROOT, FIRST_LIST), 'utf8'));
  const files = parseList(own);
  return files.has(SECOND_SCRIPT) ? parseList(readFileSync(join(ROOT, SECOND_LIST), 'utf8')) : files;
}

/** The checksums that `publish` recorded, by file name. Empty unless `root` is a student edition. */
export function editionChecksums(root: string): Map<string, string> {
  const entries = Object.entries(parseFields(readIfThere(join(root, CHECKSUMS_FILE)) ?? ''));
  return new Map(entries.map(([name, sum]) => [name, String(sum)]));
}

/** Whether a file is exactly as it came with the workshop. */
export function isShipped(root: string, name: string): boolean {
  const sum = checksumOf(root, name);
  return sum !== undefined && sum === releaseFiles(root).get(name);
}

function parseList(text: string): Map<string, string> {
  return new Map([...text.matchAll(/^(\w+) (.+)$/gm)].map(([, sum, name]) => [name!, sum!]));
}

/** The repository's files that did not come with the workshop. */
export function addedFiles(root: string): string[] {
  const shipped = releaseFiles(root);
  return repositoryFiles(root).files.filter((name) => !shipped.has(name) && !GENERATED.includes(name));
}

/** What was changed in the copy `from` and is different in `root`. Undefined if its release cannot be identified. */
export function changesLeftIn(from: string, root: string): string[] | undefined {
  if (!existsSync(join(from, 'src', 'classroom', 'publish'))) return undefined;
  const shipped = releaseFiles(from);
  const { files, strangers } = repositoryFiles(from);
  const changes: string[] = [];
  for (const name of new Set([...shipped.keys(), ...files, ...strangers])) {
    if (GENERATED.includes(name) || STEP_FILES.has(name) || name === 'node_modules') continue;
    const old = checksumOf(from, name);
    const isFolder = old === undefined && strangers.includes(name);
    if (!isFolder && (old === shipped.get(name) || old === checksumOf(root, name))) continue;
    if (!shipped.has(name)) changes.push(`added    ${name}`);
    else if (old === undefined) changes.push(`deleted  ${name}`);
    else changes.push(`edited   ${name}`);
  }
  return changes.sort();
}
