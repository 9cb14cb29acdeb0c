import { COURSE_STEPS, findStep, isInCourse } from '../../../src/course/content/course-steps.ts';
import { describeNumbers } from '../../../src/course/content/pick-step.ts';
import type { Step } from '../../../src/course/content/step.ts';
import { UsageError } from '../../../src/platform/refusal.ts';

/** Parses the value of `--steps`, such as `1-5` or `1,3-5`. A range skips the numbers that the course does not have. */
export function parseStepRanges(text: string): readonly Step[] {
  const ranges = text.split(',').map((part) => {
    const [, first, last = first] = /^\s*0?(\d+)(?:\s*-\s*0?(\d+))?\s*$/.exec(part) ?? [];
    const [from, to] = [Number(first), Number(last)];
    if (from <= to && isInCourse(from) && isInCourse(to)) return { from, to };
    const leftOut = [from, to].find((number) => findStep(number)?.isLeftOut === true);
    const reason = leftOut === undefined ? '' : `: step ${leftOut} is not part of this course`;
    const numbers = describeNumbers(COURSE_STEPS);
    const allowed = numbers.includes(' to ') ? `from ${numbers}, such as 1-5 or 1,3-5` : numbers;
    throw new UsageError(`--steps ${text}${reason}; allowed: steps ${allowed}`);
  });
  return COURSE_STEPS.filter(({ number }) => ranges.some(({ from, to }) => from <= number && number <= to));
}
