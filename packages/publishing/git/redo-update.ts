/** `undo` takes an update's lessons back too. Git then sees the old ones as edits, so only `update` can renew them. */
import { existsSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { ALL_STEPS } from '../../../src/course/content/course-steps.ts';
import { fileOf } from '../../../src/course/content/step.ts';
import { PROVIDED_FILES } from '../../../src/course/source/imported-files.ts';
import { readBlob, readTree } from '../../../src/platform/process/git.js';
import { backupsIn, otherContents, restoredBackup } from '../../../src/learner/progress/backups.ts';
import { replace } from '../../../src/learner/progress/replace-files.ts';
import { fetchedCommits, gitFolder } from '../../../src/update/git/course-branch.js';

/**
 * Brings back the course's files that an `undo` reverted, unless they were edited since. The backup that `undo` made
 * holds them as the update left them. Returns a sentence that names them, if there are any.
 */
export function redoUndoneUpdates(root: string): string[] {
  const backups = backupsIn(root);
  const renewed = new Map<string, Buffer>();
  const contentOf = (file: string): Buffer | undefined =>
    renewed.get(file) ?? (existsSync(join(root, file)) ? readFileSync(join(root, file)) : undefined);
  for (const undo of backups.toReversed()) {
    const update = backups.find(({ name, why }) => name === restoredBackup(undo) && why === 'update');
    if (update === undefined) continue;
    const reverted = otherContents(root, update);
    for (const [file, updated] of otherContents(root, undo)) {
      const current = contentOf(file);
      if (current === undefined || reverted.get(file)?.equals(current) !== true) continue;
      if (isProvided(root, file, updated) && !isInCourse(root, file, current)) renewed.set(file, updated);
    }
  }
  const { others = [] } = replace(root, [], () => '', new Date(), { why: 'update' }, { otherFiles: renewed });
  return others.length === 0 ? [] : [`Updated ${others.join(', ')} again, which undo had reverted.`];
}

/** A learner's own helper stays as `undo` left it. */
function isProvided(root: string, file: string, updated: Buffer): boolean {
  const isStepFile = ALL_STEPS.some((step) => file === `steps/${fileOf(step)}`);
  if (isStepFile || !file.startsWith('steps/')) return false;
  return PROVIDED_FILES.test(basename(file)) || isInCourse(root, file, updated);
}

function isInCourse(root: string, file: string, bytes: Buffer): boolean {
  const [latest] = gitFolder(root) === undefined ? [] : fetchedCommits(root);
  const entry = latest === undefined ? undefined : readTree(root, latest).get(file);
  const textOf = (content: Buffer): string => content.toString().replaceAll('\r\n', '\n');
  return entry !== undefined && textOf(readBlob(root, entry.id)) === textOf(bytes);
}
