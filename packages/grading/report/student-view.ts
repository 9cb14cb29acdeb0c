/**
 * What a student may read of a result. A message is composed by Node or by the submission, so one from a run with a
 * withheld solution can quote that solution. It is kept only if the student's own code alone produces it too.
 */
import { INFINITE_LOOP } from '../sandbox/explain.ts';
import { reachedTodo } from '../scoring/rubric-score.ts';
import type { Marked, StepResult, TestResult } from '../scoring/result-format.ts';

const LEFT_OUT = 'The message is left out, because it could quote the solution of an earlier step.';
const REACHED_TODO = 'It reaches a gap that is not written yet.';
const REJECTED = 'it interferes with the tests, or returns values that cannot be judged';

export function studentViewOf(step: StepResult): StepResult {
  const { own, reference, withheldIn = 'reference' } = step;
  if (withheldIn === 'none') return step;
  const allowed = new Set([INFINITE_LOOP, ...(withheldIn === 'both' ? [] : messagesOf(own))]);
  return { ...step, own: keepingOnly(allowed, own), reference: keepingOnly(allowed, reference) };
}

function messagesOf({ tests, trouble, refusal }: Marked): string[] {
  return [...tests.map(({ message }) => message), trouble?.message, refusal].filter((text) => text !== undefined);
}

function keepingOnly(allowed: ReadonlySet<string>, run: Marked): Marked {
  function screened<T extends Pick<TestResult, 'message' | 'failure'>>(part: T): T {
    if (part.message === undefined || allowed.has(part.message)) return part;
    return { ...part, message: reachedTodo(part) ? REACHED_TODO : LEFT_OUT };
  }
  const { tests, trouble, refusal } = run;
  return {
    ...run,
    tests: tests.map(screened),
    trouble: trouble && screened(trouble),
    refusal: refusal === undefined || allowed.has(refusal) ? refusal : REJECTED,
  };
}
