/** The test results that `list`, `hint` and `take-home` reuse. Losing them only costs time. */
import { join } from 'node:path';
import * as v from 'valibot';
import { hasSolutions } from '../../course/content/material.ts';
import { ALL_STEPS, indexOfStep } from '../../course/content/course-steps.ts';
import { SOLUTION_STYLES } from '../../course/content/variants.ts';
import { FileTrouble } from '../../platform/fs/file-errors.ts';
import { readIfThere } from '../../platform/fs/files.ts';
import { replaceFile } from '../../platform/fs/replace-file.ts';
import { isDone, required, type StepOutcome } from '../../runner/tests/outcome.ts';
import { isFinished, standingOf, Tested, type Written } from '../model/standing.ts';
import { keepPassingVersions } from './folder-activity.ts';
import { loadProgress, STATE_FILE } from './store.ts';
import { lookAt } from './written-files.ts';
import { howFar } from './test-steps.ts';
import { readJson, validEntries, type Shape } from '../../platform/schema.ts';

/** Apart from the saved progress, which `list` must not create: its absence marks a first start. */
const RESULTS_FILE = '.workshop/list.json';

const ListedResult = v.object({
  ...Tested.entries,
  /** Such as `5 of 9 tests pass`. */
  summary: v.string(),
  outcome: v.optional(v.custom<StepOutcome>((outcome) => v.is(v.object({ tests: v.array(v.object({})) }), outcome))),
  hadSolution: v.optional(v.boolean()),
  /** The gap that `hint` chose for this outcome; null if it found none. */
  hintGap: v.nullish(v.string()),
});
export type ListedResult = Shape<typeof ListedResult>;

export interface TestRun extends Pick<ListedResult, 'hintGap'> {
  readonly outcome: StepOutcome;
}

/** If the tests could not run, or ran out of time, the cause may be the machine instead of the files. */
export function isRepeatable(outcome: StepOutcome): boolean {
  const hasTimedOut = required(outcome).some(({ message = '' }) => /\bCPU\s+time\b/.test(message));
  return outcome.trouble === undefined && !hasTimedOut;
}

/** The results that still apply to `files`, by step: the saved ones, and watch mode's passes. */
export function reusableResults(
  root: string,
  files: readonly Written[],
  watched: Readonly<Record<number, Tested>>,
): Map<number, ListedResult> {
  const saved = readResults(root);
  const results = new Map<number, ListedResult>();
  for (const [index, written] of files.entries()) {
    const step = ALL_STEPS[index]!.number;
    const listed = saved[step];
    const passed = watched[step]?.of === written.fingerprint && watched[step].passed ? watched[step] : undefined;
    if (listed?.of === written.fingerprint && appliesNow(root, step, listed))
      results.set(step, { ...passed, ...listed });
    else if (passed !== undefined) results.set(step, { ...passed, summary: standingOf(written, passed) });
  }
  return results;
}

/** Adds the results of `step`, `list` and `hint` to watch mode's own. */
export function withSavedResults(
  root: string,
  files: readonly Written[],
  watched: Readonly<Record<number, Tested>>,
): Record<number, Tested> {
  const all = { ...watched };
  for (const [step, { of, passed }] of reusableResults(root, files, watched)) {
    if (all[step]?.of !== of) all[step] = { of, passed };
  }
  return all;
}

/** Whether the step in the folder `code` is a solution, or has passed its tests on the files as they are now. */
export function isKnownToPass(root: string, code: string, step: number): boolean {
  if (code !== 'steps') return ['solutions', ...SOLUTION_STYLES].includes(code);
  const files = lookAt(root, code);
  const tested = withSavedResults(root, files, loadProgress(join(root, STATE_FILE)).progress.tested);
  const written = files[indexOfStep(step)];
  return written !== undefined && isFinished(standingOf(written, tested[step]));
}

/** Once a solution is released, it stands in for open gaps and helps to choose hints. */
function appliesNow(root: string, step: number, { hadSolution }: ListedResult): boolean {
  return hadSolution === undefined || hadSolution === hasSolutions(root, step);
}

/** Saves the results of runs on `steps/`. `files` is how that folder looked before them. */
export function saveResults(root: string, files: readonly Written[], runs: readonly TestRun[]): void {
  const now = runs.length === 0 ? [] : lookAt(root, 'steps');
  const results = runs.flatMap(({ outcome, hintGap }): [number, ListedResult][] => {
    const index = indexOfStep(outcome.step);
    const written = files[index]!;
    const isStarted = written.file === 'own' || written.file === 'reference';
    // If a file was saved during the tests, the result may belong to either version.
    if (!isStarted || !isRepeatable(outcome) || now[index]!.fingerprint !== written.fingerprint) return [];
    const summary = howFar(ALL_STEPS[index]!, written, outcome).far;
    const tests = outcome.tests.map((test) => ({ ...test, input: undefined }));
    const tested = { of: written.fingerprint, passed: isDone(outcome), hadSolution: hasSolutions(root, outcome.step) };
    return [[outcome.step, { ...tested, summary, outcome: { ...outcome, tests, printed: '' }, hintGap }]];
  });
  if (results.length === 0) return;
  keepPassingVersions(root, files, Object.fromEntries(results));
  try {
    replaceFile(join(root, RESULTS_FILE), JSON.stringify({ ...readResults(root), ...Object.fromEntries(results) }));
  } catch (error) {
    if (!(error instanceof FileTrouble)) throw error;
  }
}

function readResults(root: string): Readonly<Record<number, ListedResult>> {
  return readJson(validEntries(ListedResult), readIfThere(join(root, RESULTS_FILE))) ?? {};
}
