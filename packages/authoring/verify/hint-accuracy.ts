import { withoutMarks } from '../../../src/course/content/gaps.ts';
import { findFunction, gapNames } from '../../../src/course/content/gap-functions.ts';
import { locateFault, type TryCode } from '../../../src/runner/tests/hint-choice.ts';
import type { StepOutcome } from '../../../src/runner/tests/outcome.ts';
import type { Finding } from './finding.ts';

const REQUIRED_PERCENT = 90;

type Results = readonly { readonly hinted?: boolean | undefined }[];

/** Is the hint for a gap that this mistake changes? Undefined if it changes none, or the step has only one. */
export async function isHintRight(
  outcome: StepOutcome,
  mistake: string,
  solution: string,
  tryCode: TryCode,
): Promise<boolean | undefined> {
  const gaps = gapNames(solution);
  const reference = withoutMarks(solution);
  const faulty = gaps.filter((gap) => findFunction(mistake, gap)?.text !== findFunction(reference, gap)?.text);
  if (gaps.length < 2 || faulty.length === 0) return undefined;
  return faulty.includes((await locateFault(outcome, mistake, solution, tryCode)) ?? '');
}

export function describeHintShare(results: Results): string[] {
  const { right, total } = count(results);
  return total === 0 ? [] : [`${right} of ${total} hints for the faulty gap (${Math.floor((100 * right) / total)}%)`];
}

export function checkHintShare(results: Results): Finding[] {
  const { right, total } = count(results);
  if (100 * right >= REQUIRED_PERCENT * total) return [];
  const problem = `picks the faulty gap for ${right} of ${total} known mistakes; ${REQUIRED_PERCENT}% are required`;
  return [{ where: 'test/mistakes', problem }];
}

function count(results: Results): { right: number; total: number } {
  return {
    right: results.filter(({ hinted }) => hinted === true).length,
    total: results.filter(({ hinted }) => hinted !== undefined).length,
  };
}
