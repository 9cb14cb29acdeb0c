/** Adds a course's git updates, and an instructor's own files, to the workshop's `update`. */
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import type { Command } from '../../../src/cli/command.ts';
import { importSource, print, runUpdate, update as updateSteps } from '../../../src/cli/commands/update.ts';
import { ROOT } from '../../../src/platform/fs/root.ts';
import { whyRefused } from '../../../src/platform/process/git.js';
import { UsageError } from '../../../src/platform/refusal.ts';
import { gitFolder } from '../../../src/update/git/course-branch.js';
import { updateRepository, type Pulled } from '../git/pull.ts';
import { redoUndoneUpdates } from '../git/redo-update.ts';
import { courseUpdate } from '../updates/course-update.ts';

/** Tells the new release's `update` that it continues one which has already changed files. */
const CONTINUED_VARIABLE = 'RUMOR_UPDATE_CONTINUED';
/** Its value if it is unclear whether the copy matches the course. */
const UNCLEAR = 'unclear';

export const update: Command = {
  ...updateSteps,
  summary: 'Update the course and the starter code around your gaps, keeping the code you wrote.',
  flags: {
    pull: {
      type: 'boolean',
      help: "first fetch and merge your own commits and the course's; without this, update uses no network",
    },
    ...updateSteps.flags,
  },
  examples: ['node rumor update --pull', ...updateSteps.examples!],
  async run(args, context) {
    const from = importSource(args);
    if (args.on('pull') && from !== undefined) {
      throw new UsageError(`--pull cannot be combined with importing ${from}; run one after the other`);
    }
    const isContinued = process.env[CONTINUED_VARIABLE] !== undefined;
    let hasReported = isContinued;
    function report(sentences: readonly string[]): void {
      hasReported ||= sentences.length > 0;
      print(sentences);
    }
    // This comes before the pull, which would take an old lesson for an edit.
    report(redoUndoneUpdates(ROOT));
    const pulled = updateWithGit(args.on('pull'), report);
    const isUnclear = pulled.isUnclear || process.env[CONTINUED_VARIABLE] === UNCLEAR;
    if (pulled.hasMoved) return continueInNewRelease(from, isUnclear);
    return runUpdate(from, context, courseUpdate(ROOT, { isContinued, hasReported, isUnclear }));
  },
};

/** A download has no repository, and git may refuse to open one. Only --pull needs it. */
function updateWithGit(fetch: boolean, report: typeof print): Pulled {
  if (gitFolder(ROOT) !== undefined) return updateRepository(ROOT, { fetch }, report);
  const refusal = whyRefused(ROOT);
  if (fetch && refusal !== undefined) throw new UsageError(`nothing was changed, because git failed: ${refusal}`);
  if (fetch) {
    throw new UsageError(
      '--pull needs git, and a clone of the course. With a download, unpack the new one into a new folder, ' +
        'and run node rumor update --from ../old-folder there',
    );
  }
  if (refusal !== undefined) print([`Warning: any unfinished pull was left as it is, because git failed: ${refusal}`]);
  return { hasMoved: false, isUnclear: false };
}

/** This process has loaded the previous release's steps and code. A new one also installs any changed packages. */
function continueInNewRelease(from: string | undefined, isUnclear: boolean): number {
  const args = [join(ROOT, 'rumor.js'), 'update', ...(from === undefined ? [] : ['--from', from])];
  return (
    spawnSync(process.execPath, args, {
      stdio: 'inherit',
      env: { ...process.env, [CONTINUED_VARIABLE]: isUnclear ? UNCLEAR : '1' },
    }).status ?? 1
  );
}
