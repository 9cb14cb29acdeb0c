import { fileOf, STEPS } from '../course/steps.ts';
import type { Compiled } from './compile.ts';
import type { StepResult } from './result.ts';
import { normalised } from './same-files.ts';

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
  return [`${numbers}: counted, though it is the workshop's solution but for comments and layout`];
}
