import { join } from 'node:path';
import { readIfThere } from '../../platform/fs/files.ts';
import { withoutComments } from '../content/without-comments.ts';
import { knownStarters } from './edition.ts';
import { solutionIfGiven } from '../content/material.ts';
import { ROOT } from '../../platform/fs/root.ts';
import { ALL_STEPS, fileOf, labelOf } from '../content/steps.ts';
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

const INTERFACE = /^(?:export )?interface .*\{\s*$[^]*?^\}/gm;

/** A step that was rewritten from an empty file passes its own tests without the methods that only later steps call. */
export function lostMethod(message: string, root = ROOT): string[] {
  const name = /\.(\w+)\)? is not a function/.exec(message)?.[1];
  if (name === undefined) return [];
  const provided = new RegExp(`^(?:  |export function )${name}\\(.*\\{$`, 'm');
  // A call of the earlier step's method with the same name does not define it.
  const defined = new RegExp(`(?<![\\w.])${name}\\b`);
  const step = ALL_STEPS.find((each) => {
    const source = readIfThere(join(root, 'steps', fileOf(each)));
    const isMissing = source !== undefined && !defined.test(withoutComments(source).replaceAll(INTERFACE, ''));
    return isMissing && provided.test(knownStarters(root, each)[0] ?? '');
  });
  if (step === undefined) return [];
  const advice = "Add it there, or restore that step's backup with Undo (node rumor undo --list).";
  return [`Your step ${labelOf(step.number)} has no \`${name}\`. ${advice}`];
}
