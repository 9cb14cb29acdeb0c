/** The two lists that say which files a copy came with: its release's, and a student edition's. */
import { join } from 'node:path';
import * as v from 'valibot';
import { readIfThere } from '../../platform/fs/files.ts';
import { readJson, validEntries } from '../../platform/schema.ts';
import { EDITION_FOLDER } from './workshop-files.ts';

/** A JSON object with the checksum of each file as it was last published. */
export const CHECKSUMS_FILE = `${EDITION_FOLDER}/checksums.json`;
/** Each line has a checksum and a file name. */
export const RELEASE_LIST = 'generated/release-files.txt';
/** Where that list is, and where it used to be. */
export const RELEASE_LISTS = [
  RELEASE_LIST,
  'src/distribution/release-files.txt',
  'src/classroom/publish/release-files.txt',
];
/** A release with this script had instructors add their own files to the list, so its list identifies nothing. */
const REWRITING_SCRIPT = 'test/release/record-files.ts';

/** The checksums of the release that `root` began as, by file name. Empty if that is unknown. */
export function releaseFiles(root: string): Map<string, string> {
  const [list = ''] = RELEASE_LISTS.flatMap((name) => readIfThere(join(root, name)) ?? []);
  const files = new Map([...list.matchAll(/^(\w+) (.+)$/gm)].map(([, sum, name]) => [name!, sum!]));
  return files.has(REWRITING_SCRIPT) ? new Map() : files;
}

/** The checksums that `publish` recorded, by file name. Empty unless `root` is a student edition. */
export function editionChecksums(root: string): Map<string, string> {
  return new Map(Object.entries(readJson(validEntries(v.string()), readIfThere(join(root, CHECKSUMS_FILE))) ?? {}));
}
