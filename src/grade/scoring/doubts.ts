import { ALL_STEPS, fileOf } from '../../course/content/steps.ts';
import { isDoneHere, type StepResult } from '../result.ts';
import { describeSandboxFailure } from '../../host/failure/describe.ts';
import { classifySandboxErrors } from '../sandbox/classify-errors.ts';

/** Why the tests that failed say nothing about the work in a step, if that is so. */
export function whyNoVerdict(result: StepResult, files: ReadonlyMap<string, string>): string | undefined {
  const { step, state, folder, own, reference } = result;
  if (state !== 'graded' || isDoneHere(own) || isDoneHere(reference)) return undefined;
  const headed = /\* Step (\d\d): /.exec(files.get(fileOf(ALL_STEPS[step - 1]!))!)?.[1] ?? step;
  if (Number(headed) !== step) return `${folder.slice(0, 2)} seems to be the file for step ${headed}`;
  const failures = [reference.trouble, ...reference.tests.filter(({ further }) => !further)];
  const failure = classifySandboxErrors(failures.map((each) => each?.message ?? ''));
  return failure && `${folder.slice(0, 2)} ${describeSandboxFailure(failure)}`;
}
