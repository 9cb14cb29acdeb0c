import { ALL_STEPS, type Step } from '../course/content/steps.ts';
import { UsageError } from '../platform/refusal.ts';

/** Parses the value of `--steps`, such as `1-5` or `1,3-5`. */
export function parseStepRanges(text: string): readonly Step[] {
  const chosen = new Set<number>();
  for (const part of text.split(',')) {
    const [, first, last = first] = /^\s*0?(\d+)(?:\s*-\s*0?(\d+))?\s*$/.exec(part) ?? [];
    const [from, to] = [Number(first), Number(last)];
    if (!(from >= 1 && to >= from && to <= ALL_STEPS.length))
      throw new UsageError(`--steps ${text}; allowed: steps from 1 to ${ALL_STEPS.length}, such as 1-5 or 1,3-5`);
    for (let number = from; number <= to; number++) chosen.add(number);
  }
  return ALL_STEPS.filter(({ number }) => chosen.has(number));
}

/** The inverse of {@link parseStepRanges}. */
export function formatStepRanges(steps: readonly Step[]): string {
  const numbers = steps.map(({ number }) => number);
  const firsts = numbers.filter((number) => !numbers.includes(number - 1));
  const lasts = numbers.filter((number) => !numbers.includes(number + 1));
  return firsts.map((first, index) => (first === lasts[index] ? `${first}` : `${first}-${lasts[index]}`)).join(',');
}
