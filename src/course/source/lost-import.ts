import type { MissingName } from '../../host/failure/failure.ts';
import { withoutComments } from '../content/without-comments.ts';
import { ALL_STEPS } from '../content/course-steps.ts';
import { fileOf, labelOf } from '../content/step.ts';
import { findImports } from './imports.ts';
import type { WorkshopFiles } from './workshop-files.ts';

/** Says how to restore a name that a starter provided. `file` is where the code used it. */
export function adviceOnMissing(files: WorkshopFiles, missing: MissingName | undefined, file?: string): string[] {
  if (missing === undefined) return [];
  return missing.kind === 'method' ? lostMethod(missing.name, files) : lostImport(missing.name, file, files);
}

/** On save, "Organize Imports" removes the imports that a starter does not use yet. */
function lostImport(name: string, file: string | undefined, files: WorkshopFiles): string[] {
  const step = ALL_STEPS.find((each) => file?.endsWith(fileOf(each)));
  if (step === undefined) return [];
  const solution = files.solution(step) ?? '';
  const lost = findImports(solution).find(({ bindings }) => bindings.some(({ local }) => local === name));
  return lost === undefined ? [] : [`Your editor may have removed this import on save. Add it back: ${solution.slice(lost.start, lost.end)};`];
}

const INTERFACE = /^(?:export )?interface .*\{\s*$[^]*?^\}/gm;

/** A step that was rewritten from an empty file passes its own tests without the methods that only later steps call. */
function lostMethod(name: string, files: WorkshopFiles): string[] {
  const provided = new RegExp(`^(?:  |export function )${name}\\(.*\\{$`, 'm');
  // A call of the earlier step's method with the same name does not define it.
  const defined = new RegExp(`(?<![\\w.])${name}\\b`);
  const step = ALL_STEPS.find((each) => {
    const source = files.read(`steps/${fileOf(each)}`);
    const isMissing = source !== undefined && !defined.test(withoutComments(source).replaceAll(INTERFACE, ''));
    return isMissing && provided.test(files.starters(each)[0] ?? '');
  });
  if (step === undefined) return [];
  const advice = "Add it there, or restore that step's backup with Undo (node rumor undo --list).";
  return [`Your step ${labelOf(step.number)} has no \`${name}\`. ${advice}`];
}
