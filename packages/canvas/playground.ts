/** A cluster that runs without end, and what a visitor can do to it. It needs no DOM. */
export { LiveCluster, PLACES, type Round, type RoundInput } from './playground/cluster.ts';
export { ALL_DARES, CONTROLS, type Control } from './playground/dares.ts';
export { Playground } from './playground/playground.ts';
export { parseScript, perform, type Press } from './playground/script.ts';
export { pushingTo, standInFor } from './playground/stand-in.ts';
export type { Action, Dare, PlaygroundState } from './playground/state.ts';
export { codeOf, describeCode, stepToRun, type CodeAuthor } from './playground/step-code.ts';
