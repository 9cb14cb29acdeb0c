import { join, resolve } from 'node:path';
import { announceRenumbering } from '../../../src/update/starters/renumbered-steps.ts';
import { ROOT } from '../../../src/platform/fs/root.ts';
import { archiveFor, type HandIn } from '../hand-in/pack.ts';
import { canPreviewScore, previewScore } from '../hand-in/score-preview.ts';
import { replaceFile } from '../../../src/platform/fs/replace-file.ts';
import type { Submission } from '../submissions/take-in.ts';
import { takeIn } from '../submissions/on-disk.ts';
import { packRecord } from '../hand-in/pack-record.ts';
import { copyId } from '../hand-in/copy-id.ts';
import { writeWithBackup } from '../../../src/platform/fs/write-with-backup.ts';
import { openStore } from '../scoring/result-cache.ts';
import { lookAt } from '../../../src/learner/progress/written-files.ts';
import { lookThrough, rowOf } from '../../../src/learner/progress/test-steps.ts';
import { printableName } from '../../../src/platform/text/printable.ts';
import type { Command } from '../../../src/cli/command.ts';
import { UsageError } from '../../../src/platform/refusal.ts';
import { userName } from '../../../src/cli/arguments/user-name.ts';
import { ACTIVITY_IN_ZIP, RECORD_FILE } from '../../../src/course/content/submission-record.ts';
import { syncHistory } from '../../../src/learner/progress/catch-up-history.ts';
import { parseStepRanges } from './step-ranges.ts';
import type { Step } from '../../../src/course/content/step.ts';
import { duringActivity } from '../../../src/terminal/activity.ts';

export const handIn: Command = {
  name: 'hand-in',
  summary: 'Preview your grade and create a zip file to submit.',
  usage: '[<your name>] [flags]',
  hasNumberedArguments: true,
  flags: {
    steps: { type: 'string', value: 'LIST', help: 'preview only the steps that are due, such as 3-4; the zip still has all your work' },
    tests: { type: 'boolean', help: 'list every test, and whether it counts toward your points' },
  },
  examples: ['node rumor hand-in ann', 'node rumor hand-in "Ann Miller"     quote a name that contains spaces', 'node rumor hand-in                  uses your username'],
  async run(args, { checkRepository }) {
    const [name, ...more] = args.positionals;
    if (more.length > 0) throw new UsageError(`hand-in takes one name; put it in quotes: node rumor hand-in "${args.positionals.join(' ')}"`);
    const file = archiveFor(name ?? userName());
    const ranges = args.text('steps');
    const due = ranges === undefined ? undefined : parseStepRanges(ranges);
    const warning = (await checkRepository?.(ROOT)) ?? '';
    announceRenumbering(ROOT);
    syncHistory(ROOT);
    const learner = { name: file.slice(0, -'.zip'.length), copy: copyId(ROOT), time: new Date().toISOString() };
    const packed = packRecord(ROOT, learner);
    const earlier = saveArchive(resolve(file), packed);
    // The preview reads the zip, as the instructor's grader will.
    const [submission] = takeIn(resolve(file));
    if (submission!.problem !== undefined) throw new UsageError(`do not submit ${file}, because ${submission!.problem}`);
    // The tests are not submitted, so nothing that is wrong with them may keep the learner from handing in.
    await tellHowFar(submission!, args.on('tests'), due).catch((error: Error) => {
      process.stdout.write(`Your points cannot be previewed: ${error.message}\n`);
    });
    const lines = [...told(packed, submission!, packed.hasActivity), '', `Submit this file: ${resolve(file)}`, ...(earlier === undefined ? [] : [`The previous file was renamed to ${earlier}.`]), ...(name === undefined ? ['It is named after your username. To change that, run node rumor hand-in <your name>.'] : [])];
    process.stdout.write(`${lines.join('\n')}\n`);
    process.stderr.write(warning);
    return 0;
  },
};

/** Returns the backup of an earlier zip with other work in it. */
function saveArchive(file: string, { bytes, isRepeatOf }: HandIn): string | undefined {
  if (!isRepeatOf(file)) return writeWithBackup(file, bytes);
  replaceFile(file, bytes);
  return undefined;
}

/** If the solutions were deleted by hand, the tests run as in the loop. */
async function tellHowFar(submission: Submission, showTests: boolean, due?: readonly Step[]): Promise<void> {
  if (canPreviewScore(due?.at(-1))) {
    const store = openStore(join(ROOT, '.workshop', 'grade', 'results.jsonl'), { fresh: false });
    const lines = await duringActivity('Counting your points', () => previewScore(submission, store, showTests, due));
    for (const line of lines) process.stdout.write(`${line}\n`);
    return;
  }
  for await (const { step, far } of lookThrough(ROOT, 'steps', lookAt(ROOT, 'steps'))) {
    if (due === undefined || due.includes(step)) process.stdout.write(`${rowOf(step, far)}\n`);
  }
}

const MOST_NAMES = 8;

function told({ bytes, files, left, missing }: HandIn, submission: Submission, hasActivity: boolean): string[] {
  return [
    '',
    `Archive contents (${Math.ceil(bytes.length / 1024)} kB):`,
    ...files.map((name) => `  steps/${printableName(name)}`),
    `  steps/${RECORD_FILE} (your name, a random ID, the time, and your attempts before any catch-up)`,
    ...(hasActivity ? [`  ${ACTIVITY_IN_ZIP} (your last passing versions, decisions and results, which earn no points)`] : []),
    ...(submission.note === undefined ? [] : [`Warning: ${submission.note}.`]),
    ...[...(submission.unread ?? [])].map(([name, why]) => `Included, but the grader cannot score it: steps/${printableName(name)} ${why}`),
    ...missing.map((name) => `Not included: steps/${name} is missing`),
    ...[...left].slice(0, MOST_NAMES).map(([name, why]) => `Not included: steps/${printableName(name)} (${why})`),
    ...(left.size > MOST_NAMES ? [`Not included: ${left.size - MOST_NAMES} more such files`] : []),
    'Not included: tests, and other files outside steps/. The grader uses its own tests.',
  ];
}
