/** An upgrade sets aside the instructor's files that it cannot merge. They keep a course from being published. */
import { UsageError } from '../../../src/platform/refusal.ts';
import { printableName } from '../../../src/platform/text/printable.ts';
import { filesAt } from '../../../src/course/files/repository-files.ts';

export const UNMERGED_FOLDER = '.workshop/unmerged';

export function refuseUnmerged(root: string): void {
  const names = filesAt(root, [UNMERGED_FOLDER]).map((name) => printableName(name.slice(UNMERGED_FOLDER.length + 1)));
  if (names.length === 0) return;
  throw new UsageError(
    `the upgrade could not merge your changes to ${names.join(', ')}. Your versions are in ${UNMERGED_FOLDER}: ` +
      "repeat each change in this copy's file, and then delete your version there",
  );
}
