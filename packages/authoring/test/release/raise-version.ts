import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { replaceFile } from '../../../../src/platform/fs/replace-file.ts';
import { releaseOf } from '../../../../src/platform/release.js';
import { UsageError } from '../../../../src/platform/refusal.ts';

const VERSION = /^(0|[1-9]\d*)\.(0|[1-9]\d*)\.(0|[1-9]\d*)$/;
/** The lock file has the workshop's name and version twice. */
const OWN_VERSION = /("name": "rumor-has-it",\s*"version": ")[^"]+/g;

/** The next minor version, unless one is `wanted`. The current one records an unpublished release again. */
export function nextVersion(root: string, wanted?: string): string {
  const current = releaseOf(root);
  const [major, minor] = current.split('.').map(Number);
  const next = wanted ?? `${major}.${minor! + 1}.0`;
  if (!VERSION.test(next) || next.localeCompare(current, 'en', { numeric: true }) < 0) {
    throw new UsageError(`${next} is not allowed; expected a version such as 1.2.3, from ${current} up`);
  }
  return next;
}

export function writeVersion(root: string, version: string): void {
  for (const file of ['package.json', 'package-lock.json'].map((name) => join(root, name))) {
    replaceFile(
      file,
      readFileSync(file, 'utf8').replace(OWN_VERSION, (_, start: string) => start + version),
    );
  }
}
