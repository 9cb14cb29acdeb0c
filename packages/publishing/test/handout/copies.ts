import { join } from 'node:path';
import type { Limits } from '../../handout/limits.ts';
import { releasedUpTo } from '../../../../src/course/content/released-steps.ts';
import { replaceFile } from '../../../../src/platform/fs/replace-file.ts';
import { writeReleaseList } from '../../../../test/unit/support/release-list.ts';
import { temporaryFolder } from '../../../../test/unit/support/code-folder.ts';

export const COURSE: Limits = { isCourse: true, released: releasedUpTo(0), hints: 'all', exclude: [], include: [] };

export function write(root: string, files: Record<string, string>) {
  for (const [name, text] of Object.entries(files)) replaceFile(join(root, name), text);
  return root;
}

/** A download of a release with the first files, in which the instructor has then written the second. */
export function copyOf(release: Record<string, string>, written: Record<string, string> = {}) {
  const root = write(temporaryFolder(), release);
  writeReleaseList(root, Object.keys(release));
  return write(root, written);
}
