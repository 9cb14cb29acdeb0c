import { ALL_STEPS, fileOf } from '../../course/content/steps.ts';
import { isDoneHere, type StepResult } from '../result.ts';
import { describeSandboxFailure } from '../../host/failure/describe.ts';
import { classifySandboxErrors } from '../sandbox/classify-errors.ts';

/** Explains why a step's failures say nothing about the learner's work. Returns undefined for genuine failures. */
export function whyInconclusive(result: StepResult, files: ReadonlyMap<string, string>): string | undefined {
  const { step, state, folder, own, reference } = result;
  if (state !== 'graded' || isDoneHere(own) || isDoneHere(reference)) return undefined;
  const stepInHeader = /\* Step (\d\d): /.exec(files.get(fileOf(ALL_STEPS[step - 1]!))!)?.[1] ?? step;
  if (Number(stepInHeader) !== step) return `${folder.slice(0, 2)} seems to be the file for step ${stepInHeader}`;
  const failures = [reference.trouble, ...reference.tests.filter(({ further }) => !further)];
  const failure = classifySandboxErrors(failures.map((each) => each?.message ?? ''));
  return failure && `${folder.slice(0, 2)} ${describeSandboxFailure(failure)}`;
}
