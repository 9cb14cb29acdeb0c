import { dirname, join, relative } from 'node:path';
import { helpersOf } from '../../course/source/imported-files.ts';
import { ROOT } from '../../platform/fs/root.ts';
import { howFar, isBegun } from '../../course/source/partial-step.ts';
import { ALL_STEPS, fileOf, type Step } from '../../course/content/steps.ts';
import { firstUnreadable } from '../../course/source/diagnose.ts';
import { buildWorkspace } from '../../course/source/workspace.ts';

/** Code of which a step is written in part. */
export interface StoodIn {
  /** A folder with the same code, and the reference in the gaps that are open. No line is moved. */
  readonly folder: string;
  /** The functions that the reference stands in for. */
  readonly names: readonly string[];
}

/** Lets the reference stand in for the open gaps of `step`, if others are written. */
export function standIn(code: string, step: Step): StoodIn | undefined {
  const far = howFar(ROOT, code, step);
  if (far === undefined || !isBegun(far) || far.open[0]?.isWithheld) return undefined;
  // Only their own folder can show which file has a wrong name.
  if (firstUnreadable(code, step) !== undefined) return undefined;
  // One level down, so that a helper beside their folder has a place too.
  const folder = join(ROOT, '.workshop', 'so-far', 'steps');
  const filesOf = (each: Step): string[] => [join(code, fileOf(each)), ...helpersOf(code, each, dirname(code))];
  const files = ALL_STEPS.slice(0, step.number)
    .flatMap(filesOf)
    .map((file) => relative(code, file));
  buildWorkspace(folder, { copy: { from: code, files }, sources: new Map([[step, far.completed]]) });
  return { folder, names: far.open.map(({ name }) => name) };
}
