/** Works out which solutions `publish` releases, and names the difference. */
import { COURSE_STEPS, isBefore } from '../../../src/course/content/course-steps.ts';
import type { Released } from '../../../src/course/content/released-steps.ts';
import { pickStep } from '../../../src/course/content/pick-step.ts';

/** `last` is the value of `--solutions`. Only 0 changes anything about a step that is left out. */
export function chooseRelease(before: Released, last: string | undefined): Released {
  if (last === undefined) return before;
  if (/^0+$/.test(last)) return [];
  const { number } = pickStep(last, COURSE_STEPS);
  const taught = COURSE_STEPS.filter((step) => !isBefore(number, step.number)).map(({ folder }) => folder);
  const leftOut = before.filter((folder) => !COURSE_STEPS.some((step) => step.folder === folder));
  return [...taught, ...leftOut].sort();
}

export function describeReleaseChange(before: Released, after: Released): string[] {
  const added = after.filter((folder) => !before.includes(folder));
  const withdrawn = before.filter((folder) => !after.includes(folder));
  return [
    ...(added.length > 0 ? [`Released now: ${added.join(', ')}.`] : []),
    ...(withdrawn.length > 0 ? [`Withdrawn now: ${withdrawn.join(', ')}.`] : []),
    ...(withdrawn.length > 0 ? ['Warning: withdrawn solutions remain in any git history.'] : []),
  ];
}
