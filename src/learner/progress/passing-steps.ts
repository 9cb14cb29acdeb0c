/** Finds the steps that a catch-up can leave alone. */
import { join } from 'node:path';
import { solutionOf } from '../../course/content/material.ts';
import { dependenciesOf, fileOf, prerequisitesOf, type Step } from '../../course/content/steps.ts';
import { buildWorkspace, inCopyOfSteps } from '../../course/source/workspace.ts';
import { isDone } from '../../runner/tests/outcome.ts';
import { TestRunner } from '../../runner/tests/runner.ts';
import { lookAt, standingsOf } from './standing.ts';
import { loadProgress, STATE_FILE } from './store.ts';

/**
 * The learner's own steps before `target` that pass once the failing ones are replaced with their solutions. If a
 * solution does not pass on top of the learner's steps, those are replaced too, so catching up always unblocks them.
 */
export async function passingStepsBefore(root: string, target: Step): Promise<Step[]> {
  const earlier = prerequisitesOf(target);
  const files = lookAt(root, 'steps');
  const isOwn = (step: Step): boolean => files[step.number - 1]!.file === 'own';
  if (!earlier.some(isOwn)) return [];

  const standings = standingsOf(files, loadProgress(join(root, STATE_FILE)).progress.tested, earlier);
  const firstUnproven = standings.findIndex((standing) => standing !== 'done' && standing !== 'caught up');
  if (firstUnproven === -1) return earlier.filter(isOwn);

  return inCopyOfSteps(root, [], async (folder) => {
    const runner = await TestRunner.open({ root, code: folder });
    const passes = async (step: Step): Promise<boolean> => isDone(await runner.run(step, { untilFailure: true }));
    let kept = earlier.slice(0, firstUnproven).filter(isOwn);

    function useSolutions(steps: readonly Step[]): void {
      buildWorkspace(folder, { sources: new Map(steps.map((step) => [step, solutionOf(root, step)])) });
      for (const step of steps) runner.invalidate(join(folder, fileOf(step)));
      kept = kept.filter((step) => !steps.includes(step));
    }

    try {
      for (const step of earlier.slice(firstUnproven)) {
        if (isOwn(step) && (await passes(step))) {
          kept.push(step);
          continue;
        }
        useSolutions([step]);
        const beneath = dependenciesOf(step).filter((each) => kept.includes(each));
        if (beneath.length > 0 && !(await passes(step))) useSolutions(beneath);
      }
      return kept;
    } finally {
      await runner.close();
    }
  });
}
