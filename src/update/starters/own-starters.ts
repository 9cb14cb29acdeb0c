import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { COURSE_STEPS } from '../../course/content/course-steps.ts';
import { solutionIfGiven } from '../../course/content/material.ts';
import { solutionProblems } from '../../course/content/step-problems.ts';
import { fileOf } from '../../course/content/step.ts';
import { starterOf } from '../../course/content/gaps.ts';
import { insteadOf } from '../../course/source/misplaced-files.ts';
import { replaceFile } from '../../platform/fs/replace-file.ts';
import { UsageError } from '../../platform/refusal.ts';

/** Gives each of an instructor's own steps that has no file in `steps/` its starter. Returns a sentence for each. */
export function addOwnStarters(root: string): string[] {
  return COURSE_STEPS.filter(({ isOwn }) => isOwn === true).flatMap((step) => {
    const name = `steps/${fileOf(step)}`;
    const solution = existsSync(join(root, name)) ? undefined : solutionIfGiven(root, step);
    // A second file would hide work that was saved under another name.
    if (solution === undefined || insteadOf(join(root, 'steps'), step) !== undefined) return [];
    const [first] = solutionProblems(step, solution);
    if (first !== undefined) throw new UsageError(`${first.where}: ${first.problem}`);
    replaceFile(join(root, name), starterOf(solution, step.number));
    return [`Wrote the starter ${name}.`];
  });
}
