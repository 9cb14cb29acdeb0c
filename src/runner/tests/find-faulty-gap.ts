import { fileOf, type Step } from '../../course/content/step.ts';
import { readPartialStep } from '../../course/source/partial-step.ts';
import { gapToHint, locateFault, type TryCode } from './hint-choice.ts';
import type { StepOutcome } from './outcome.ts';
import type { WorkshopFiles } from '../../course/source/workshop-files.ts';

/** The gap to give hints for, in the step's file in the folder `code`. It experiments if the solution is there. */
export async function findFaultyGap(
  files: WorkshopFiles,
  code: string,
  step: Step,
  outcome: StepOutcome,
  tryCode: TryCode,
): Promise<string | undefined> {
  const source = files.read(`${code}/${fileOf(step)}`) ?? '';
  const solution = files.solution(step);
  if (solution === undefined) return gapToHint(outcome, source);
  return locateFault(outcome, readPartialStep(files, code, step)?.completed ?? source, solution, tryCode);
}
