/** What every learner is told on joining, in the terminal and in the browser. */
export const SHARING_NOTICE = [
  'Only the instructor sees your step, gap, number of passing tests, first failing test, finished decisions, ' +
    'and time since you last edited or made progress. After class, they keep only totals, without names.',
  'The class gets your name, votes, help requests, solved steps, and what your node does in a demonstration. ' +
    'Your code is never shared.',
];
