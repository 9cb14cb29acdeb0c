/** What a page needs to offer the labs, and to show their results. It runs in a browser too. */
export { isHuntable } from './hunt/scenarios.ts';
export { tableOf } from './lab/comparison.ts';
export type { Estimate } from './lab/estimate.ts';
export { demersExperiment } from './lab/experiments/demers.ts';
export { stepsOf } from './lab/experiments/experiment.ts';
export { EXPERIMENTS } from './lab/experiments/experiments.ts';
export { whyNot, withError } from './lab/experiments/render.ts';
export { short } from './lab/render.ts';
export { experimentOf, LAB_FLAGS, readLabRequest, type LabRequest } from './lab/request.ts';
export { sheetsOf, type Column, type Sheet } from './lab/result-sheets.ts';
export { FIGURES, figuresOf, TABLES } from './lab/tables.ts';
export { SCORECARD_KEY, scorecardRows } from './scorecard/rows.ts';
