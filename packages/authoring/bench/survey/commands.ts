/** Times each command on a terminal. Where a command has a size, it also runs on an input ten times as large. */
import { appendFileSync } from 'node:fs';
import { join } from 'node:path';
import { ALL_STEPS } from '../../../../src/course/content/course-steps.ts';
import { fileOf } from '../../../../src/course/content/step.ts';
import { copyFolder } from '../../../../src/platform/fs/copy-folder.ts';
import { peakMegabytes } from '../memory.ts';
import { openCommand } from '../watchers.ts';
import { timingOf, type Report, type Timing } from './timing.ts';

/** A command that stays open is timed until its output matches. */
type Case = string | readonly [command: string, isShown: RegExp];

const VIEWER = /round +\d+\//;
const CLASSES = { 'class-3': 3, 'class-30': 30 };

/** Servers that others connect to are left out, and so are `kit` and the checks that only authors run. */
const CASES: readonly Case[] = [
  'help',
  'doctor',
  'list',
  'hint 8',
  'step 3 --plain',
  'step 7 --plain',
  'check 4 --plain',
  'typecheck',
  ['play 4', VIEWER],
  'play 4 --nodes 1000 --plain',
  'play 4 --nodes 10000 --plain',
  'play 5 --nodes 400 --plain',
  'play 5 --nodes 4000 --plain',
  ['play 5 --nodes 4000', VIEWER],
  'play 5 --nodes 400 --probe-order random --plain',
  'play 5 --nodes 4000 --probe-order random --plain',
  'play 7 --plain',
  'play 7 --nodes 400 --plain',
  'play 8 --plain',
  'play 8 --nodes 120 --plain',
  'play 10 --plain',
  'play 4 --svg run.svg --animate',
  'hunt 5',
  'hunt 5 --states 100000',
  'liar 4 --plain',
  'liar 5 --tests',
  'incident 1 --plain',
  ['incident 6', /q back/],
  'incident 6 --remedy a',
  'incident 6 --remedy a --plain',
  'incident 6 --question 1 --answer 5',
  'lab --trials 20',
  'lab',
  'scorecard',
  ['cluster --nodes 4', /round +\d/],
  ['cluster --nodes 40', /round +\d/],
  'hand-in ann',
  'take-home ../library',
  ...Object.keys(CLASSES).map((folder) => `grade ${folder} --steps 1-5`),
  'update',
  'catch-up 4 --all',
  'reset 2',
  'undo',
];

export async function timeCommands(root: string, isWanted: (name: string) => boolean, report: Report): Promise<void> {
  for (const [folder, size] of Object.entries(CLASSES)) {
    for (let id = 0; id < size; id++) {
      const steps = join(root, folder, `learner-${id}`, 'steps');
      copyFolder(join(root, 'steps'), steps);
      // The grader would test equal files only once.
      for (const step of ALL_STEPS)
        appendFileSync(join(steps, fileOf(step)), `export const author = '${folder} ${id}';\n`);
    }
  }
  for (const each of CASES) {
    const [command, isShown] = typeof each === 'string' ? [each] : each;
    if (!isWanted(command)) continue;
    // A learner has run the command before, so its code has been compiled.
    await openCommand(root, [command.split(' ')[0]!, '--help']).exit;
    report(await timeCommand(root, command, isShown));
  }
}

export async function timeCommand(root: string, command: string, isShown: RegExp | undefined): Promise<Timing> {
  const start = performance.now();
  const program = openCommand(root, command.split(' '));
  const done = isShown === undefined ? program.exit : program.shows(isShown);
  try {
    const megabytes = await peakMegabytes(program.pid, done);
    return { ...timingOf(`node rumor ${command}`, start, program.outputTimes, await done), megabytes };
  } finally {
    await program.close();
  }
}
