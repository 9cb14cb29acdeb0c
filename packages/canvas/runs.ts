/** Simulates and plays the runs of slides, walkthroughs and the tour. It needs no DOM. */
export { heightsSoFar, linesOf, topOf } from './drawing/curves.ts';
export { lookOf } from './drawing/looks.ts';
export { COLORS } from './drawing/palette.ts';
export { STYLE_SHEETS } from './drawing/style-sheets.ts';
export { Answers, describeFlight, type Answer } from './run/answer.ts';
export { chainTo } from './run/causal-chain.ts';
export { sortedByCoin } from './run/coin-sort.ts';
export { describeConditions } from './run/conditions.ts';
export { sides, type Point } from './run/place.ts';
export { stepFrom, type Playhead } from './run/playhead.ts';
export { arrivalsIn, nextArrival, Replay, type Arrival } from './run/replay.ts';
export type { Across, Click, RunState } from './run/run-state.ts';
export { Run } from './run/run.ts';
export { readSettings, scenarioOf, type Settings, type Stop, type Turnable } from './run/settings.ts';
export { judgeGuess } from './tour/tour-clip.ts';
export {
  findScreen,
  parseTour,
  runsIn,
  settingsOf,
  TOUR_DEMO_SUFFIX,
  TOUR_FILE,
  tourDemoFile,
  trialsFile,
  type Attributes,
  type Screen,
} from './tour/tour.ts';
export { walkthroughProblems } from './walkthrough/checks.ts';
export { pointOn, type Size } from './walkthrough/layout.ts';
export type { Runtime } from './walkthrough/record-members.ts';
export { parseScript, walkthroughsIn } from './walkthrough/script.ts';
export { traceWalkthrough } from './walkthrough/trace.ts';
