/** Finds the steps that a catch-up can leave alone, by testing a copy of the learner's files. */
import { join } from 'node:path';
import { solutionOf } from '../../course/content/material.ts';
import type { Step } from '../../course/content/step.ts';
import { buildWorkspace, inCopyOfSteps } from '../../course/source/workspace.ts';
import { isDone } from '../../runner/tests/outcome.ts';
import { TestRunner } from '../../runner/tests/runner.ts';
import { stepsKeptByCatchUp } from '../model/catch-up.ts';
import { loadProgress, STATE_FILE } from './store.ts';
import { lookAt } from './written-files.ts';

export function passingStepsBefore(root: string, target: Step, signal?: AbortSignal): Promise<Step[]> {
  const { tested } = loadProgress(join(root, STATE_FILE)).progress;
  return stepsKeptByCatchUp(target, lookAt(root, 'steps'), tested, (use) =>
    inCopyOfSteps(root, [], async (folder) => {
      const runner = await TestRunner.open({ root, code: folder });
      try {
        return await use({
          passes: async (step) => isDone(await runner.run(step, { untilFailure: true, signal })),
          useSolutions(steps) {
            buildWorkspace(folder, { sources: new Map(steps.map((step) => [step, solutionOf(root, step)])) });
          },
        });
      } finally {
        await runner.close();
      }
    }),
  );
}
