/** Decides what a catch-up replaces. */
import { COURSE_STEPS, dependenciesOf, indexOfStep, prerequisitesOf } from '../../course/content/course-steps.ts';
import type { Step } from '../../course/content/step.ts';
import { isFinished, standingsOf, type Results, type Written } from './standing.ts';

/** A copy of the learner's files, on which to try solutions. */
export interface Trial {
  passes(step: Step): Promise<boolean>;
  useSolutions(steps: readonly Step[]): void;
}

/**
 * The learner's own steps before `target` that pass once the failing ones are replaced with their solutions. A catch-up
 * replaces all the others. If a solution does not pass on top of the learner's steps, those are replaced too, so
 * catching up always unblocks the learner. `withTrial` is called only if tests have to run.
 */
export async function stepsKeptByCatchUp(
  target: Step,
  files: readonly Written[],
  tested: Results,
  withTrial: (use: (trial: Trial) => Promise<Step[]>) => Promise<Step[]>,
): Promise<Step[]> {
  const earlier = prerequisitesOf(target);
  const isOwn = (step: Step): boolean => files[indexOfStep(step.number)]!.file === 'own';
  const firstUnproven = standingsOf(files, tested, earlier).findIndex((standing) => !isFinished(standing));
  if (firstUnproven === -1 || !earlier.some(isOwn)) return earlier.filter(isOwn);

  return withTrial(async (trial) => {
    let kept = earlier.slice(0, firstUnproven).filter(isOwn);
    for (const step of earlier.slice(firstUnproven)) {
      if (isOwn(step) && (await trial.passes(step))) {
        kept.push(step);
        continue;
      }
      trial.useSolutions([step]);
      const beneath = kept.filter((each) => dependenciesOf(step).includes(each));
      if (beneath.length === 0 || (await trial.passes(step))) continue;
      trial.useSolutions(beneath);
      kept = kept.filter((each) => !beneath.includes(each));
    }
    return kept;
  });
}

/** The step to catch up to, for a learner who is stuck on `step`. Undefined if no step builds on it. */
export function stepBeyond(step: Step): Step | undefined {
  return COURSE_STEPS.find((each) => prerequisitesOf(each).some(({ number }) => number === step.number));
}
