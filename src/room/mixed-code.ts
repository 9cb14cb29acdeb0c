import { existsSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { copyFolder } from '../course/copy-folder.ts';
import { decode } from '../course/decode.ts';
import { solutionOf } from '../course/material.ts';
import { replaceFile } from '../course/replace-file.ts';
import { ROOT } from '../course/root.ts';
import { howFar, isBegun } from '../course/so-far.ts';
import { fileOf, STEPS, type Step } from '../course/steps.ts';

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
  copyFolder(from, into, (name) => /\.[cm]?[jt]s$/.test(name));
  for (const step of STEPS) {
    const written = without.has(step.number) ? undefined : writtenIn(from, step);
    replaceFile(join(into, fileOf(step)), written?.text ?? solutionOf(ROOT, step));
    if (written === undefined) continue;
    (written.isWhole ? own : begun).push(step.number);
  }
  return { own, begun };
}

/** Is all of a step written? */
export function isWhole(from: string, step: number): boolean {
  return writtenIn(from, STEPS[step - 1]!)?.isWhole === true;
}

/** When each step of theirs was saved last. */
export function savedIn(from: string): readonly number[] {
  return STEPS.map((step) => statSync(join(from, fileOf(step)), { throwIfNoEntry: false })?.mtimeMs ?? 0);
}

/** Undefined where nothing is written yet. */
function writtenIn(from: string, step: Step): { readonly text: string; readonly isWhole: boolean } | undefined {
  const file = join(from, fileOf(step));
  if (!existsSync(file)) return undefined;
  const far = howFar(ROOT, from, step);
  if (far === undefined) return { text: decode(readFileSync(file)), isWhole: true };
  return isBegun(far) ? { text: far.completed, isWhole: false } : undefined;
}
