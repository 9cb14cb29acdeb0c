import { solutionIfGiven } from '../content/material.ts';
import { ROOT } from '../../platform/fs/root.ts';
import { ALL_STEPS, fileOf } from '../content/steps.ts';

/**
 * "Organise imports" on save takes away the imports that a starter does not use yet. Then right code
 * meets a name that is not there any more, and this says where it was.
 */
export function lostImport(message: string, file: string | undefined): string[] {
  const name = /ReferenceError: (\w+) is not defined/.exec(message)?.[1];
  const step = ALL_STEPS.find((each) => file?.endsWith(fileOf(each)));
  if (name === undefined || step === undefined) return [];
  const line = solutionIfGiven(ROOT, step)?.split('\n').find((each) => each.startsWith('import ') && new RegExp(`\\b${name}\\b`).test(each));
  return line === undefined ? [] : [`Your editor may have removed this import on save. Add it back: ${line}`];
}
