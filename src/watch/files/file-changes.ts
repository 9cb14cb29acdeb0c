/** Watch mode's reset, catch-up and update, and what it says about them. */
import { ALL_STEPS, prerequisitesOf } from '../../course/content/course-steps.ts';
import type { Step } from '../../course/content/step.ts';
import { fileTrouble } from '../../platform/fs/file-errors.ts';
import { describeKept } from '../../learner/progress/change-summary.ts';
import { passingStepsBefore } from '../../learner/progress/passing-steps.ts';
import { catchUp, readBasis, reset, type Basis, type Change } from '../../learner/progress/replace-files.ts';
import { passingIn } from '../../learner/progress/test-steps.ts';
import { tellLeft, tellSpared, update } from '../../update/starters/update.ts';
import { asSentence } from '../../platform/text/sentence.ts';

export interface FileReport {
  readonly hasSucceeded: boolean;
  readonly notice: string;
}

export function resetStep(root: string, step: Step, basis: Basis): FileReport {
  try {
    return success('Reset to the starter', reset(root, [step], new Date(), basis));
  } catch (error) {
    return failure(error);
  }
}

export async function catchUpTo(root: string, step: Step, signal: AbortSignal): Promise<FileReport> {
  try {
    const basis = readBasis(root, prerequisitesOf(step));
    const kept = await passingStepsBefore(root, step, signal);
    signal.throwIfAborted();
    return success('Caught up', catchUp(root, step, new Date(), kept, basis), describeKept(kept));
  } catch (error) {
    return failure(error);
  }
}

export async function updateSteps(root: string, signal: AbortSignal): Promise<FileReport> {
  try {
    const { spared, left, ...change } = await update(root, ALL_STEPS, new Date(), passingIn, signal);
    return success('Updated the starter code', change, [...spared.map(tellSpared), ...left.map(tellLeft)]);
  } catch (error) {
    return failure(error);
  }
}

function success(done: string, { changed, backup }: Change, details: readonly string[] = []): FileReport {
  const sentences: string[] = [];
  if (changed.length > 0) sentences.push(`${done}: step ${changed.map(({ number }) => number).join(', ')}.`);
  if (backup !== undefined)
    sentences.push(`Your files are backed up in ${backup}; run node rumor undo to restore them.`);
  return { hasSucceeded: true, notice: [...sentences, ...details].join(' ') || 'No changes needed.' };
}

function failure(error: unknown): FileReport {
  const { message } = fileTrouble(error) ?? (error as Error);
  return { hasSucceeded: false, notice: asSentence(message) };
}
