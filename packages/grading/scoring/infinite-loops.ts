/** The sandbox is stopped from outside, so it leaves no stack. A control run finds the gap that does not return. */
import { readGaps, replaceGaps } from '../../../src/course/content/gap-state.ts';
import { lineAt, starterOf } from '../../../src/course/content/gaps.ts';
import { fileOf } from '../../../src/course/content/step.ts';
import { matchingVersion } from '../../../src/course/source/starter-origin.ts';
import type { Marked, RunResult, TestResult } from './result-format.ts';
import { INFINITE_LOOP } from '../sandbox/explain.ts';
import type { Attempt } from './gap-credit.ts';
import type { RunTests } from './rubric-score.ts';

/** Gives a run that was stopped a cause, which names the function if it does not return beside correct gaps either. */
export async function withLoopCause(result: Marked, attempt: Attempt, run?: RunTests): Promise<Marked> {
  const test = stoppedTest(result);
  if (test === undefined || result.cause !== undefined) return result;
  const gap = run && (await findLoopingGap(attempt, test.title, run));
  const subject = gap === undefined ? 'Your code' : gap.name;
  const message = `${subject} did not return, and was stopped. Look for an infinite loop.\nThe test: ${test.title}`;
  return { ...result, cause: { message, place: gap && `${fileOf(attempt.step)}:${gap.line}` } };
}

function stoppedTest({ tests }: RunResult): TestResult | undefined {
  return tests.find(({ further, message }) => !further && message === INFINITE_LOOP);
}

async function findLoopingGap(
  { step, source, solutions }: Attempt,
  title: string,
  run: RunTests,
): Promise<{ name: string; line: number } | undefined> {
  if (solutions.length === 0) return undefined;
  const solution = matchingVersion(source, solutions);
  const gaps = readGaps(source, starterOf(solution, step.number));
  const hangs = async (kept: readonly unknown[]): Promise<boolean> => {
    const others = gaps.filter((gap) => !kept.includes(gap));
    return stoppedTest(await run(replaceGaps(source, others, solution), [title])) !== undefined;
  };
  // The loop may be outside the gaps.
  if (await hangs([])) return undefined;
  const written = gaps.filter(({ hasWork }) => hasWork);
  for (const gap of written) {
    if (gaps.length === 1 || (await hangs([gap]))) return { name: gap.name, line: lineAt(source, gap.start) };
  }
  return undefined;
}
