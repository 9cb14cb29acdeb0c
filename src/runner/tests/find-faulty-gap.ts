import { resolve } from 'node:path';
import { solutionIfGiven } from '../../course/content/material.ts';
import { fileOf, type Step } from '../../course/content/steps.ts';
import { readPartialStep } from '../../course/source/partial-step.ts';
import { readIfThere } from '../../platform/fs/files.ts';
import { gapToHint, locateFault, type TryCode } from './hint-choice.ts';
import type { StepOutcome } from './outcome.ts';

/** The gap to give hints for, in the step's file in the folder `code`. It experiments if the solution is there. */
export async function findFaultyGap(
  root: string,
  code: string,
  step: Step,
  outcome: StepOutcome,
  tryCode: TryCode,
): Promise<string | undefined> {
  const source = readIfThere(resolve(root, code, fileOf(step))) ?? '';
  const solution = solutionIfGiven(root, step);
  if (solution === undefined) return gapToHint(outcome, source);
  return locateFault(outcome, readPartialStep(root, code, step)?.completed ?? source, solution, tryCode);
}
