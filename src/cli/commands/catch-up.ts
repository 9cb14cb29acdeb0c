import { join } from 'node:path';
import { catchUp as putSolutions } from '../../learner/progress/replace-files.ts';
import { lookAt } from '../../learner/progress/standing.ts';
import { moveTo, STATE_FILE } from '../../learner/progress/store.ts';
import { onlyStep } from '../../course/content/pick-step.ts';
import { ALL_STEPS } from '../../course/content/steps.ts';
import { ROOT } from '../../platform/fs/root.ts';
import { tellChange } from '../../learner/progress/change-summary.ts';
import type { Command } from '../../terminal/usage.ts';

export const catchUp: Command = {
  name: 'catch-up',
  summary: 'Skip ahead to a step by replacing the earlier steps with their solutions.',
  usage: '<step>',
  flags: {},
  examples: ['node rumor catch-up 4     backs up steps 01 to 03 and replaces them with the solutions'],
  async run(args) {
    const step = onlyStep(args.positionals, ALL_STEPS);
    const change = putSolutions(ROOT, step, new Date());
    const start = moveTo(join(ROOT, STATE_FILE), step.number) ? 'npm start' : `npm start (then press l and ${step.number})`;
    tellChange(change, 'now the reference solution', { then: `To continue with step ${step.number}, run ${start} or node rumor step ${step.number}` });
    if (lookAt(ROOT, 'steps')[step.number - 1]!.file === 'reference') {
      process.stdout.write(`That step also contains the solution. Run node rumor reset ${step.number} to restore the starter.\n`);
    }
    return 0;
  },
};
