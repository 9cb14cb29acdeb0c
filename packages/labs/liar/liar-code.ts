import { join } from 'node:path';
import { diffPatch } from 'node-diff3';
import { withoutMarks } from '../../../src/course/content/gaps.ts';
import { solutionOf } from '../../../src/course/content/material.ts';
import { describeMisnamed } from '../../../src/platform/fs/missing-file.js';
import { EVERY_STEP, isReleased } from '../../../src/course/content/released-steps.ts';
import type { Step } from '../../../src/course/content/step.ts';
import { mistakesFile, mistakesOf, describeStaleMistakes, type Mistake } from '../../../src/course/content/variants.ts';
import { join as joined, line, type Line } from '../../../src/platform/text/line.ts';
import { UsageError } from '../../../src/platform/refusal.ts';
import type { Liar } from './liars.ts';
import { writeSteps } from '../../../src/course/source/workspace.ts';
import { readManifest } from '../../../src/course/source/edition.ts';
import { notReleased } from '../../../src/course/source/workshop-files.ts';
import { LIAR_FOLDER } from '../../../src/course/scenario/wanted-run.ts';

/** Looks up a liar's known mistake, including the full source of the buggy step. */
export function mistakeOf(root: string, step: Step, liar: Liar): Mistake & { readonly source: string } {
  const found = mistakesOf(root, step).filter(({ title }) => title.startsWith(liar.mistake));
  const [mistake] = found;
  if (mistake === undefined) {
    if (!isReleased(readManifest(root)?.solutions ?? EVERY_STEP, step)) {
      throw new UsageError(`${notReleased(step)}, in which liar hides its bugs`);
    }
    const misnamed = describeMisnamed(root, join(root, mistakesFile(step)));
    throw new UsageError(misnamed ?? `the hidden bugs for step ${step.number} are missing from test/mistakes`);
  }
  if (found.length > 1) {
    throw new UsageError(`${found.length} headings in ${mistakesFile(step)} begin with "${liar.mistake}": reword one`);
  }
  if (mistake.source === undefined) throw new UsageError(describeStaleMistakes(step));
  return { ...mistake, source: mistake.source };
}

/** Writes the liar's code to a folder that `--code` accepts, and returns that folder. */
export function writeLiar(root: string, step: Step, source: string): string {
  const folder = join(root, LIAR_FOLDER);
  writeSteps(root, folder, step, source);
  return folder;
}

/** The lines in which the liar's file differs from the solution. */
export function differingLines(root: string, step: Step, source: string): Line[] {
  const [reference, buggy] = [withoutMarks(solutionOf(root, step)), source].map((code) => code.split('\n'));
  return diffPatch(reference!, buggy!).flatMap(({ buffer1, buffer2 }, i) => [
    ...(i === 0 ? [] : [line('  …', 'dim')]),
    ...buffer1.chunk.map((text) => joined(line('- ', 'good'), line(text))),
    ...buffer2.chunk.map((text) => joined(line('+ ', 'bad'), line(text))),
  ]);
}
