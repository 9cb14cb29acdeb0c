/**
 * A repository made from a template may be updated with `git checkout`, which deletes nothing and must skip the code
 * in step folders. Each edition therefore carries what `update` needs to finish the job.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import * as v from 'valibot';
import { EDITION_FOLDER } from '../../../src/course/source/workshop-files.ts';
import { isFile } from '../../../src/course/source/imported-files.ts';
import { readIfThere } from '../../../src/platform/fs/files.ts';
import { replaceFile } from '../../../src/platform/fs/replace-file.ts';
import { STEP_FILES } from '../../../src/course/files/release-files.ts';
import { checksum } from '../../../src/platform/fs/checksum.ts';
import { listOf, readJson, validEntries, validItems, type Shape } from '../../../src/platform/schema.ts';

const HISTORY_FILE = `${EDITION_FOLDER}/file-history.json`;
const VERSION = 1;
/** What the `git checkout` in earlier editions' instructions skips. */
const SKIPPED_BY_CHECKOUT = /^steps\/.+\/.+\.ts$/;

const FileHistory = v.object({
  version: v.literal(VERSION),
  /** The checksums of each file's earlier versions. A file that has one of them holds no work of the student's. */
  earlier: validEntries(listOf(v.string())),
  /** Files that the edition no longer has. */
  withdrawn: validItems(v.string()),
  /** The text of the code that is provided in step folders, other than the step files. */
  helpers: validEntries(v.string()),
});

/** A missing or unreadable history is empty, so that `update` then touches nothing. */
export function readHistory(root: string): Shape<typeof FileHistory> {
  return readJson(FileHistory, readIfThere(join(root, HISTORY_FILE))) ?? v.parse(FileHistory, { version: VERSION });
}

/**
 * Call this after writing an edition.
 *
 * @param before the checksum of each file in the previous edition
 */
export function recordHistory(
  folder: string,
  files: ReadonlyMap<string, Buffer>,
  before: Readonly<Record<string, string>>,
  changed: readonly string[],
): void {
  // The changed files may not be on disk yet.
  const contentOf = (name: string): Buffer | undefined =>
    changed.includes(name)
      ? files.get(name)
      : isFile(join(folder, name))
        ? readFileSync(join(folder, name))
        : undefined;
  const earlier = { ...readHistory(folder).earlier };
  for (const [name, sum] of Object.entries(before)) {
    const content = contentOf(name);
    if (sum === (content && checksum(content))) continue;
    earlier[name] = [...new Set([...(earlier[name] ?? []), sum])];
  }
  const withdrawn = Object.keys(earlier).filter((name) => contentOf(name) === undefined);
  const helpers = Object.fromEntries(
    [...files.keys()]
      .filter((name) => SKIPPED_BY_CHECKOUT.test(name) && !STEP_FILES.has(name))
      .map((name) => [name, contentOf(name)?.toString()]),
  );
  const history = { version: VERSION, earlier, withdrawn, helpers };
  replaceFile(join(folder, HISTORY_FILE), `${JSON.stringify(history, null, 2)}\n`);
}
