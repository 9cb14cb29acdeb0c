import { fileOf, STEPS } from '../../course/content/steps.ts';
import type { Compiled } from '../sandbox/compile.ts';
import { isDoneHere, type StepResult } from '../result.ts';
import { normalised } from './same-files.ts';
import { describeSandboxFailure } from '../../host/failure/describe.ts';
import { classifySandboxErrors } from '../sandbox/classify-errors.ts';

type Modules = ReadonlyMap<string, Compiled>;

/**
 * A note on steps that compile to the solution: the compiler undoes what a formatter did. They keep their points,
 * for a short gap has few good answers.
 */
export function nearlyCaughtUp(steps: readonly StepResult[], own: Modules, reference: Modules): string[] {
  const codeOf = (modules: Modules, step: number): string => normalised(modules.get(fileOf(STEPS[step - 1]!))!.code);
  const same = steps.filter(({ state, step }) => state === 'graded' && codeOf(own, step) === codeOf(reference, step));
  if (same.length === 0) return [];
  const numbers = same.map(({ folder }) => folder.slice(0, 2)).join(', ');
  return [`${numbers}: counted, but matches the reference solution except for comments and formatting`];
}

/** Why the tests that failed say nothing about the work in a step, if that is so. */
export function whyNoVerdict(result: StepResult, files: ReadonlyMap<string, string>): string | undefined {
  const { step, state, folder, own, reference } = result;
  if (state !== 'graded' || isDoneHere(own) || isDoneHere(reference)) return undefined;
  const headed = /\* Step (\d\d): /.exec(files.get(fileOf(STEPS[step - 1]!))!)?.[1] ?? step;
  if (Number(headed) !== step) return `${folder.slice(0, 2)} seems to be the file for step ${headed}`;
  const failures = [reference.trouble, ...reference.tests.filter(({ further }) => !further)];
  const failure = classifySandboxErrors(failures.map((each) => each?.message ?? ''));
  return failure && `${folder.slice(0, 2)} ${describeSandboxFailure(failure)}`;
}
