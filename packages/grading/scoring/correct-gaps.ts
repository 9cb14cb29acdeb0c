/**
 * Finds the gaps that pass the rubric's tests with the reference solution in the others. Only that verdict leaves this
 * module, because anything that such a run prints or throws could reveal the solution.
 */
import { mentions } from '../../../src/course/content/code-outline.ts';
import { readGaps, replaceGaps, type GapState } from '../../../src/course/content/gap-state.ts';
import { blankText } from '../../../src/course/content/without-comments.ts';
import { withFallbacks } from '../../../src/course/source/fallbacks.ts';
import type { RunResult } from './result-format.ts';
import type { RunTests } from './rubric-score.ts';

/** Every subset of five gaps, which is the most that a step should have. */
const MAX_SUBSETS = 32;

export interface GapTrial {
  readonly source: string;
  readonly asWritten: RunResult;
  readonly gaps: readonly GapState[];
  readonly solution: string;
  readonly starter: string;
  /** The tests that the rubric covers. */
  readonly titles: readonly string[];
}

/** Undefined if even the reference solution fails, because of an earlier step or an edit outside the gaps. */
export async function findCorrectGaps(
  { source, asWritten, gaps, solution, starter, titles }: GapTrial,
  candidates: readonly GapState[],
  run: RunTests,
): Promise<readonly GapState[] | undefined> {
  // A whole run is slow, so each version first gets the few tests that have failed for another.
  const probes = new Set<string>();
  const failed = new Map<string, RunResult>();

  function keeping(kept: readonly GapState[]): string {
    const others = gaps.filter((gap) => !kept.includes(gap));
    return withFallbacks(source, others, solution);
  }
  async function passes(version: string, only: readonly string[]): Promise<boolean> {
    if (failed.has(version)) return false;
    if (only.length === 0) return true;
    const result = version === source ? asWritten : await run(version, only);
    const hasPassed = (title: string): boolean => result.tests.some((test) => test.title === title && test.passed);
    const failure = titles.find((title) => only.includes(title) && !hasPassed(title));
    if (failure === undefined) return true;
    probes.add(failure);
    failed.set(version, result);
    return false;
  }
  async function areCorrect(kept: readonly GapState[]): Promise<boolean> {
    const version = keeping(kept);
    return (await passes(version, [...probes])) && passes(version, titles);
  }
  /** A gap that the learner's other gaps never call passes with them whatever it contains, so it must pass alone. */
  function withoutBypassed(passing: readonly GapState[]): Promise<GapState[]> {
    const version = keeping(passing);
    return filterInTurn(passing, async (gap) => {
      const keepsAllCalls = mentions(blankText(version), gap.name) >= mentions(blankText(solution), gap.name);
      if (keepsAllCalls || (await areCorrect([gap]))) return true;
      // The solution has further calls for its bonus tasks. If a TODO in the gap fails a test, the gap is in use.
      const own = readGaps(version, starter).filter(({ task }) => task === gap.task);
      return !(await passes(replaceGaps(version, own, starter), titles));
    });
  }

  let correct = candidates;
  while (correct.length > 0 && !(await areCorrect(correct))) {
    if (!(await passes(solution, [...probes]))) return undefined;
    const cleared = await filterInTurn(correct, (gap) => passes(keeping([gap]), [...probes]));
    // These gaps fail only in combination.
    if (cleared.length === correct.length) {
      const alone = await filterInTurn(correct, (gap) => areCorrect([gap]));
      return alone.length > 0 || (await areCorrect([])) ? alone : undefined;
    }
    correct = cleared;
  }
  // Gaps may rely on each other, as with a timer ID of the learner's own. One that had to be stopped is not retried.
  const suspects = candidates.filter((gap) => !correct.includes(gap) && !failed.get(keeping([gap]))?.trouble);
  for (const others of subsetsOf(suspects).slice(1).reverse()) {
    if (await areCorrect([...correct, ...others])) return withoutBypassed([...correct, ...others]);
  }
  return correct.length > 0 || (await passes(keeping([]), [...probes])) ? withoutBypassed(correct) : undefined;
}

/** Each subset comes after its own subsets, so the empty one is first. */
export function subsetsOf<T>(items: readonly T[]): T[][] {
  const subsets: T[][] = [[]];
  for (const item of items) subsets.push(...subsets.slice(-MAX_SUBSETS / 2).map((subset) => [...subset, item]));
  return subsets;
}

/** A sandbox runs one version at a time. */
export async function filterInTurn<T>(items: readonly T[], keeps: (item: T) => Promise<boolean>): Promise<T[]> {
  const kept: T[] = [];
  for (const item of items) if (await keeps(item)) kept.push(item);
  return kept;
}
