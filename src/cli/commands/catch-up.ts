import { join } from 'node:path';
import { catchUp as putSolutions, readBasis } from '../../learner/progress/replace-files.ts';
import { lookAt } from '../../learner/progress/written-files.ts';
import { moveTo, STATE_FILE } from '../../learner/progress/store.ts';
import { onlyStep } from '../../course/content/pick-step.ts';
import { COURSE_STEPS, indexOfStep, prerequisitesOf } from '../../course/content/course-steps.ts';
import type { Step } from '../../course/content/step.ts';
import { ROOT } from '../../platform/fs/root.ts';
import { describeKept, tellChange } from '../../learner/progress/change-summary.ts';
import type { Command } from '../command.ts';
import { UsageError } from '../../platform/refusal.ts';

export const catchUp: Command = {
  name: 'catch-up',
  summary: 'Skip ahead to a step, using solutions for the earlier steps you do not keep.',
  usage: '<step> [flags]',
  flags: {
    keep: { type: 'boolean', help: 'keep your steps that pass their tests (the default)' },
    all: { type: 'boolean', help: 'replace every earlier step, even one that passes' },
  },
  examples: [
    'node rumor catch-up 4           replaces those of steps 01 to 03 that fail, after a backup',
    'node rumor catch-up 4 --all     backs up steps 01 to 03 and replaces them with the solutions',
  ],
  async run(args) {
    const step = onlyStep(args.positionals, COURSE_STEPS);
    if (args.on('keep') && args.on('all')) throw new UsageError('--keep and --all cannot be used together');
    const basis = readBasis(ROOT, prerequisitesOf(step));
    const kept = args.on('all') ? [] : await findPassing(step);
    const change = putSolutions(ROOT, step, new Date(), kept, basis);
    for (const sentence of describeKept(kept)) process.stdout.write(`${sentence}\n`);
    const start = moveTo(join(ROOT, STATE_FILE), step.number) ? 'npm start' : `npm start (then press l, and open step ${step.number})`;
    const then = `To continue with step ${step.number}, run ${start} or node rumor step ${step.number}`;
    if (kept.length > 0 && change.changed.length === 0) process.stdout.write(`${then}\n`);
    else tellChange(change, 'now the reference solution', { then });
    if (lookAt(ROOT, 'steps')[indexOfStep(step.number)]!.file === 'reference') {
      process.stdout.write(`That step also contains the solution. Run node rumor reset ${step.number} to restore the starter.\n`);
    }
    return 0;
  },
};

/** The test runner is slow to load, and --all does not need it. */
async function findPassing(step: Step): Promise<Step[]> {
  const { passingStepsBefore } = await import('../../learner/progress/passing-steps.ts');
  return passingStepsBefore(ROOT, step);
}
