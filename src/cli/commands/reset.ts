import { describeNumbers, pickStep } from '../../course/content/pick-step.ts';
import { reset as putStarters, restoreTests } from '../../learner/progress/replace-files.ts';
import { ROOT } from '../../platform/fs/root.ts';
import { COURSE_STEPS } from '../../course/content/course-steps.ts';
import type { Step } from '../../course/content/step.ts';
import { describeTestSource } from '../../course/source/edited-tests.ts';
import { tellChange } from '../../learner/progress/change-summary.ts';
import type { Command } from '../command.ts';
import { UsageError } from '../../platform/refusal.ts';
import { activeSteps, lookAt } from '../../learner/progress/written-files.ts';

export const reset: Command = {
  name: 'reset',
  summary: 'Reset one step, or all steps, to the starter code.',
  usage: '<step>|all [flags]',
  flags: { tests: { type: 'boolean', help: "restore the course's tests instead, and keep your code" } },
  examples: ['node rumor reset 2', 'node rumor reset all'],
  async run(args) {
    const { positionals } = args;
    if (positionals.length !== 1) throw new UsageError(`expected one step from ${describeNumbers(COURSE_STEPS)}, or all`);
    const steps = positionals[0] === 'all' ? activeSteps(lookAt(ROOT, 'steps')) : [pickStep(positionals[0], COURSE_STEPS)];
    if (args.on('tests')) resetTests(positionals[0] === 'all' ? COURSE_STEPS : steps);
    else tellChange(putStarters(ROOT, steps, new Date()), 'reset to the starter');
    return 0;
  },
};

function resetTests(steps: readonly Step[]): void {
  const change = restoreTests(ROOT, steps, new Date());
  const source = describeTestSource(ROOT, steps);
  if (change.others?.length) tellChange(change, 'restored', { then: source });
  else process.stdout.write(`Nothing was changed. ${source}\n`);
}
