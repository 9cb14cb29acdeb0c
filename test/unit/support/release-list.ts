import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { RELEASE_LIST } from '../../../src/course/source/file-lists.ts';
import { checksum } from '../../../src/platform/fs/checksum.ts';
import { replaceFile } from '../../../src/platform/fs/replace-file.ts';

/**
 * Records the named files as the workshop's own. Tests also call this on their copies of the repository, so that a copy
 * behaves like a release however old the committed list is.
 */
export function writeReleaseList(root: string, names: readonly string[]): void {
  const lines = names
    .filter((name) => name !== RELEASE_LIST)
    .map((name) => `${checksum(readFileSync(join(root, name)))} ${name}\n`);
  replaceFile(join(root, RELEASE_LIST), lines.join(''));
}
