/** Which steps' solutions an instructor has released. Neither the course's order nor an edit of it affects this. */
import { ALL_STEPS, stepsRunBy } from './course-steps.ts';
import { listStepNumbers, numberOfFolder, type Step } from './step.ts';

/** Step folders, sorted. It may name a step that the course has since left out. */
export type Released = readonly string[];

export const EVERY_STEP: Released = ALL_STEPS.map(({ folder }) => folder).sort();

export function isReleased(released: Released, { folder }: Pick<Step, 'folder'>): boolean {
  return released.includes(folder);
}

/** Whether the reference solution can be run, which takes those of the steps that it needs too. */
export function isRunnable(released: Released, step: Step): boolean {
  return stepsRunBy(step).every((each) => isReleased(released, each));
}

export function withheldSteps(released: Released): Step[] {
  return ALL_STEPS.filter((step) => !isReleased(released, step));
}

/** What a stored number means: those of `folders` whose number is not higher. */
export function releasedUpTo(last: number, folders: readonly string[] = EVERY_STEP): Released {
  return folders.filter((folder) => numberOfFolder(folder) <= last).sort();
}

/** The highest number up to which every step is released. */
export function lastReleasedNumber(released: Released): number {
  const numbers = released.map(numberOfFolder);
  let last = 0;
  while (numbers.includes(last + 1)) last++;
  return last;
}

export function describeRelease(released: Released): string {
  if (released.length === 0) return 'no solutions';
  const last = lastReleasedNumber(released);
  if (last === released.length) return `the solutions up to ${listStepNumbers([last])}`;
  return `the ${released.length === 1 ? 'solution' : 'solutions'} for ${listStepNumbers(released.map(numberOfFolder))}`;
}
