/** Runs a search, an experiment or the scorecard on any `Runtime`, including a browser's. */
export { findCounterexample, MAX_STATES, type Guard } from './hunt/find-counterexample.ts';
export { coverageLines, violationLines } from './hunt/render.ts';
export { runHunt } from './hunt/run-hunt.ts';
export { runTrials } from './lab/trials.ts';
export { measureDesigns, type Scorecard } from './scorecard/designs.ts';
