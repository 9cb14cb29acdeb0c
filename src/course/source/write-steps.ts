import { join } from 'node:path';
import { solutionOf } from '../content/material.ts';
import { replaceFile } from '../../platform/fs/replace-file.ts';
import { fileOf, STEPS, type Step } from '../content/steps.ts';

/**
 * Writes the steps up to `step` into a folder from which code is loaded: `source` for the last of them, and the
 * solutions of those before it, in files without the settings for TypeScript, which would lead out of there.
 */
export function writeSteps(root: string, folder: string, step: Step, source: string): void {
  for (const each of STEPS.slice(0, step.number)) {
    replaceFile(join(folder, fileOf(each)), each === step ? source : solutionOf(root, each));
  }
}
