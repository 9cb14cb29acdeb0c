import { readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { filesBelow } from '../../../src/platform/fs/copy-folder.ts';
import { decode } from '../../../src/platform/text/encoding.ts';
import { readGaps } from '../../../src/course/content/gap-state.ts';
import { helpersOf, isFile } from '../../../src/course/source/imported-files.ts';
import { solutionOf } from '../../../src/course/content/material.ts';
import { ROOT } from '../../../src/platform/fs/root.ts';
import { readPartialStep, isBegun } from '../../../src/course/source/partial-step.ts';
import { stepAt, STEPS } from '../../../src/course/content/course-steps.ts';
import { fileOf, type Step } from '../../../src/course/content/step.ts';
import { misnamedIn, diagnoseForCopy } from '../../../src/course/source/diagnose.ts';
import { buildWorkspace } from '../../../src/course/source/workspace.ts';
import { describeDiagnosis } from '../../../src/course/source/diagnosis.ts';
import { describeStrayCopy } from '../../../src/course/source/misplaced-files.ts';
import { WORKSHOP } from '../../../src/course/source/files-on-disk.ts';

/** Which steps run the learner's code. All others run the reference solution. */
export interface MixedCode {
  /** `own` lists the fully written steps, and `begun` the partly written ones. */
  readonly own: readonly number[];
  readonly begun: readonly number[];
}

/**
 * Builds a complete set of steps in `into` from the learner's code in `from`. The reference solution fills in open
 * gaps, unwritten steps, and the `excluded` steps, which have failed.
 */
export function mixCode(from: string, into: string, excluded: ReadonlySet<number>): MixedCode {
  const [own, begun]: [number[], number[]] = [[], []];
  // The learner may have moved part of a step into another file.
  const files = filesBelow(from).filter(
    (name) => /\.([cm]?[jt]sx?|json)$/.test(name) && !name.endsWith('tsconfig.json'),
  );
  const sources = new Map<Step, string>();
  for (const step of STEPS) {
    const written = excluded.has(step.number) ? undefined : readLearnerStep(from, step);
    sources.set(step, written?.text ?? solutionOf(ROOT, step));
    if (written === undefined) continue;
    (written.isComplete ? own : begun).push(step.number);
  }
  buildWorkspace(into, { copy: { from, files }, sources });
  return { own, begun };
}

export function isComplete(from: string, step: number): boolean {
  return readLearnerStep(from, stepAt(step))?.isComplete === true;
}

/** For each step, the modification times of its file and its helper files. */
export function modificationTimes(from: string): readonly string[] {
  const savedAt = (file: string): number => statSync(file, { throwIfNoEntry: false })?.mtimeMs ?? 0;
  return STEPS.map((step) => [join(from, fileOf(step)), ...helpersOf(from, step)].map(savedAt).join());
}

/** Explains why a step is not used even though the learner may have written it. */
export function whyIgnored(from: string, step: Step): string | undefined {
  return describeStrayCopy(from, step) ?? misnamedIn(from, step);
}

/** Why the room cannot load a step. It reads UTF-16, but copies nothing from outside `from`. */
export function whyNotLoaded(from: string, step: Step): string | undefined {
  const diagnosis = diagnoseForCopy(from, step);
  return diagnosis && describeDiagnosis(diagnosis, fileOf(step));
}

/** Returns undefined if the learner has not started the step. */
function readLearnerStep(
  from: string,
  step: Step,
): { readonly text: string; readonly isComplete: boolean } | undefined {
  const file = join(from, fileOf(step));
  if (!isFile(file)) return undefined;
  const progress = readPartialStep(WORKSHOP, from, step);
  const text = decode(readFileSync(file));
  if (progress === undefined) {
    const isOpen = readGaps(text, text).some(({ state }) => state === 'unwritten');
    return isOpen ? undefined : { text, isComplete: true };
  }
  return isBegun(progress) && !progress.open[0]?.isWithheld
    ? { text: progress.completed, isComplete: false }
    : undefined;
}
