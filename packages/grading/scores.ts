/** Scores a step by the grader's rules, from the results of any runner. It runs in a browser too. */
export { describePoints, explainTests } from './report/explain-score.ts';
export { Printer } from './sandbox/guest/stand-ins.ts';
export { scoreAttempt } from './scoring/gap-credit.ts';
export type { Marked, TestResult } from './scoring/result-format.ts';
export { isDoneHere, mark, POINTS, sum } from './scoring/result.ts';
