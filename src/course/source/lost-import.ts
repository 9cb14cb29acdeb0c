import { solutionIfGiven } from '../content/material.ts';
import { ROOT } from '../../platform/fs/root.ts';
import { ALL_STEPS, fileOf } from '../content/steps.ts';
import { findImports } from './imports.ts';

/**
 * "Organise imports" on save takes away the imports that a starter does not use yet. Then right code
 * meets a name that is not there any more, and this says where it was.
 */
export function lostImport(message: string, file: string | undefined): string[] {
  const name = /ReferenceError: (\w+) is not defined/.exec(message)?.[1];
  const step = ALL_STEPS.find((each) => file?.endsWith(fileOf(each)));
  if (name === undefined || step === undefined) return [];
  const solution = solutionIfGiven(ROOT, step) ?? '';
  const lost = findImports(solution).find(({ bindings }) => bindings.some(({ local }) => local === name));
  return lost === undefined ? [] : [`Your editor may have removed this import on save. Add it back: ${solution.slice(lost.start, lost.end)};`];
}
