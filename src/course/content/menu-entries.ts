/** The fixed entries of watch mode's menu. Messages and `verify` take their names from here. */
export const ENTRIES = {
  bypass: 'Skip this decision',
  takeaway: 'Show the takeaway',
  byHand: 'Try it by hand',
  cluster: 'Run your cluster',
  paper: 'Compare with the paper',
  scorecard: 'Show your scorecard',
  walkthrough: 'How it works',
  guess: 'Guess first',
  answer: 'Check your guess',
  review: 'From last time',
  tests: 'List the tests',
  ownTests: 'List my tests',
  counterexample: 'Find a counterexample',
  compare: 'Compare with the solution',
  timeline: 'Show the timeline',
  network: 'Show the network',
  faster: 'Play faster',
  slower: 'Play slower',
  rerun: 'Rerun the tests',
  catchUp: 'Catch up',
  reset: 'Reset this step',
  join: 'Join a class',
  leave: 'Leave the class',
  variant: 'Try another variant',
  startOver: 'Start over',
  keys: 'Show the keys',
} as const;

/** Directions to an entry, for the middle of a sentence. */
export function inMenu(entry: string): string {
  return `press ? and choose "${entry}"`;
}
