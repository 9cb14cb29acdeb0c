import { readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { filesBelow } from '../../platform/fs/copy-folder.ts';
import { decode } from '../../platform/fs/decode.ts';
import { gapsIn, todoIn } from '../../course/content/gaps.ts';
import { helpersOf, isFile } from '../../course/source/imported-files.ts';
import { solutionOf } from '../../course/content/material.ts';
import { ROOT } from '../../platform/fs/root.ts';
import { howFar, isBegun } from '../../course/source/partial-step.ts';
import { fileOf, STEPS, type Step } from '../../course/content/steps.ts';
import { misnamedIn, diagnoseForCopy } from '../../course/source/diagnose.ts';
import { buildWorkspace } from '../../course/source/workspace.ts';
import { describeDiagnosis } from '../../course/source/diagnosis.ts';
import { tellWorkBeside } from '../../course/source/misplaced-files.ts';

/** Code as far as somebody has come. */
export interface MixedCode {
  /** The steps that are all their own, and of which a part is. The reference has the others. */
  readonly own: readonly number[];
  readonly begun: readonly number[];
}

/**
 * Puts all steps into the folder `into`: those of `from` as far as they are written, and the reference for what is
 * not, for an open gap as for a whole step. `without` are steps of theirs that have failed.
 */
export function mixCode(from: string, into: string, without: ReadonlySet<number>): MixedCode {
  const [own, begun]: [number[], number[]] = [[], []];
  // Somebody may have put a part of a step into another file.
  const files = filesBelow(from).filter(
    (name) => /\.([cm]?[jt]sx?|json)$/.test(name) && !name.endsWith('tsconfig.json'),
  );
  const sources = new Map<Step, string>();
  for (const step of STEPS) {
    const written = without.has(step.number) ? undefined : writtenIn(from, step);
    sources.set(step, written?.text ?? solutionOf(ROOT, step));
    if (written === undefined) continue;
    (written.isWhole ? own : begun).push(step.number);
  }
  buildWorkspace(into, { copy: { from, files }, sources });
  return { own, begun };
}

/** Is all of a step written? */
export function isWhole(from: string, step: number): boolean {
  return writtenIn(from, STEPS[step - 1]!)?.isWhole === true;
}

/** When the file of each step and its helpers were saved last. */
export function savedIn(from: string): readonly string[] {
  const savedAt = (file: string): number => statSync(file, { throwIfNoEntry: false })?.mtimeMs ?? 0;
  return STEPS.map((step) => [join(from, fileOf(step)), ...helpersOf(from, step)].map(savedAt).join());
}

/** Why a step is not used although its owner may have written it. */
export function whyOverlooked(from: string, step: Step): string | undefined {
  return tellWorkBeside(from, step) ?? misnamedIn(from, step);
}

/** Why the room cannot load a step. It reads UTF-16, but copies nothing from outside `from`. */
export function whyNotLoaded(from: string, step: Step): string | undefined {
  const diagnosis = diagnoseForCopy(from, step);
  return diagnosis && describeDiagnosis(diagnosis, fileOf(step));
}

/** Undefined where nothing is written yet. */
function writtenIn(from: string, step: Step): { readonly text: string; readonly isWhole: boolean } | undefined {
  const file = join(from, fileOf(step));
  if (!isFile(file)) return undefined;
  const far = howFar(ROOT, from, step);
  const text = decode(readFileSync(file));
  if (far === undefined) return gapsIn(text).some(todoIn) ? undefined : { text, isWhole: true };
  return isBegun(far) && !far.open[0]?.isWithheld ? { text: far.completed, isWhole: false } : undefined;
}
