/**
 * Watch mode runs a step in Node, but the grader's sandbox has fewer APIs. To avoid reporting a step as done when it
 * would earn no points, watch mode also runs it in the sandbox. That takes time, so only unusual code is checked.
 */
import { resolve } from 'node:path';
import { hasSolutions, solutionIfGiven } from '../../../src/course/content/material.ts';
import { currentStarter, readManifest } from '../../../src/course/source/edition.ts';
import { readIfThere } from '../../../src/platform/fs/files.ts';
import { ROOT } from '../../../src/platform/fs/root.ts';
import { slashed } from '../../../src/platform/fs/slashed.ts';
import { dependenciesOf } from '../../../src/course/content/course-steps.ts';
import { fileOf, type Step } from '../../../src/course/content/step.ts';
import { required, type Trouble } from '../../../src/runner/tests/outcome.ts';
import type { SecondOpinion } from '../../../src/runner/tests/runner.ts';
import { isDoneHere } from '../scoring/result.ts';
import type { StepResult } from '../scoring/result-format.ts';
import { findRiskyFeatures } from '../sandbox/unsupported-apis.ts';

/** @param code the folder of the learner's steps */
export function createSandboxCheck(code: string): SecondOpinion {
  const sourceOf = (step: Step): string => readIfThere(resolve(ROOT, code, fileOf(step))) ?? '';
  const riskyFeaturesIn = (step: Step): string[] =>
    findRiskyFeatures(
      sourceOf(step),
      solutionIfGiven(ROOT, step) ?? currentStarter(ROOT, step),
      dependenciesOf(step).map(fileOf),
    );
  return {
    isNeeded: (step) =>
      (hasSolutions(ROOT, step.number) || readManifest(ROOT) !== undefined) && riskyFeaturesIn(step).length > 0,
    objection: async (step, signal) => {
      const result = await gradeStep(resolve(ROOT, code), step, signal);
      return result && sandboxProblem(result, code, riskyFeaturesIn(step));
    },
  };
}

/** Returns undefined if no run finished. That may be the machine's fault, and must not block the learner. */
async function gradeStep(folder: string, step: Step, signal?: AbortSignal): Promise<StepResult | undefined> {
  const [{ judge, setUp }, { takeIn }, { UnsupportedTestError }] = await Promise.all([
    import('../scoring/judge.ts'),
    import('../submissions/on-disk.ts'),
    import('../sandbox/unsupported-test.ts'),
  ]);
  let hasFinished = false;
  const bench = await setUp([step], { get: () => undefined, set: () => void (hasFinished = true) });
  const [submission] = takeIn(folder);
  try {
    const { steps } = await judge({ ...bench, signal }, { ...submission!, others: [] });
    return hasFinished ? steps[0] : undefined;
  } catch (error) {
    // That is the instructor's to fix, and says nothing about this code.
    if (error instanceof UnsupportedTestError) return undefined;
    throw error;
  }
}

function sandboxProblem(
  { own, reference }: StepResult,
  code: string,
  features: readonly string[],
): Trouble | undefined {
  if (isDoneHere(own) || isDoneHere(reference)) return undefined;
  const failure = own.trouble ?? required(own).find(({ passed }) => !passed);
  const [, file, line] = /^(.+):(\d+)$/.exec(failure?.place ?? '') ?? [];
  return {
    inGrader: true,
    message: [
      'Your code passes in Node, but not in the sandbox where steps are graded.',
      // Omit the test's own advice, which describes a mistake that the learner has not made.
      own.refusal ?? (file === undefined && own.trouble === undefined ? [] : failure?.message),
      file === undefined ? `Check where you use: ${features.join(', ')}` : [],
    ]
      .flat()
      .join('\n'),
    place: file === undefined ? undefined : { file: `${slashed(code)}/${file}`, line: Number(line) },
  };
}
