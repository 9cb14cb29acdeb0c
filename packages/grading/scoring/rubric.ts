import type { Rubric } from '../../../src/course/content/step.ts';

export function covers(criterion: string, title: string): boolean {
  return title === criterion || title.startsWith(`${criterion}: `);
}

/** The criteria that no submission could meet, because their tests were renamed or removed. */
export function untestedCriteria({ scored, baseline = [] }: Rubric, titles: readonly string[]): string[] {
  return [...scored, ...baseline].filter((criterion) => !titles.some((title) => covers(criterion, title)));
}
