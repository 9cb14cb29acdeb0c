import { dirname, join, relative } from 'node:path';
import { helpersOf } from '../../course/source/imported-files.ts';
import { ROOT } from '../../platform/fs/root.ts';
import { readPartialStep } from '../../course/source/partial-step.ts';
import { filledSource } from '../tests/verdict.ts';
import { stepsBefore } from '../../course/content/course-steps.ts';
import { fileOf, type Step } from '../../course/content/step.ts';
import { firstUnreadable } from '../../course/source/diagnose.ts';
import { buildWorkspace } from '../../course/source/workspace.ts';
import { WORKSHOP } from '../../course/source/files-on-disk.ts';

export interface FilledWorkspace {
  /** A copy of the code with the reference solution in the open gaps. Line numbers are preserved. */
  readonly folder: string;
  /** The functions that use the reference solution. */
  readonly names: readonly string[];
}

/** Fills the open gaps of `step` with the reference solution, if at least one gap is written. */
export function fillOpenGaps(code: string, step: Step): FilledWorkspace | undefined {
  const partial = readPartialStep(WORKSHOP, code, step);
  if (partial === undefined || filledSource(partial) === undefined) return undefined;
  // A misnamed file can only be diagnosed in the learner's own folder.
  if (firstUnreadable(code, step) !== undefined) return undefined;
  // Nested one level, so that helpers next to the learner's folder can be copied too.
  const folder = join(ROOT, '.workshop', 'so-far', 'steps');
  const filesOf = (each: Step): string[] => [join(code, fileOf(each)), ...helpersOf(code, each, dirname(code))];
  const files = [...stepsBefore(step), step].flatMap(filesOf).map((file) => relative(code, file));
  buildWorkspace(folder, { copy: { from: code, files }, sources: new Map([[step, partial.completed]]) });
  return { folder, names: partial.open.map(({ name }) => name) };
}
