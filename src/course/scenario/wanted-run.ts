import type { Scenario } from '../../sim/scenario.ts';
import type { Arguments, Flags } from '../../terminal/usage.ts';
import { onlyStep } from '../content/pick-step.ts';
import { codeFolder } from '../source/code-folder.ts';
import type { Spot } from './replay.ts';
import { SCENARIO_FLAGS, scenarioFromFlags } from './scenario-flags.ts';

/** A run of somebody's code that is to be recorded. */
export interface RunRequest {
  readonly step: number;
  /** The absolute path of the folder the code is loaded from. */
  readonly code: string;
  readonly scenario: Scenario;
  /** Play all rounds of the scenario, also those in which there is nothing new to see. */
  readonly whole?: boolean;
  /** Print the trace as JSON Lines on standard output, instead of making a film. */
  readonly trace: boolean;
}

/** The flags that say which run to play, and where to open it. */
export const RUN_FLAGS: Flags = {
  ...SCENARIO_FLAGS,
  round: { type: 'string', value: 'N', help: 'start paused at this round; keeps simulating even when nothing changes' },
  node: { type: 'string', value: 'N', help: 'highlight this node' },
};

/** Reads the step, the scenario and the spot off a command line. */
export function wantedRun(args: Arguments, code: string): { request: RunRequest; spot: Spot } {
  const step = onlyStep(args.positionals);
  const folder = codeFolder(code, step);
  const scenario = scenarioFromFlags(step, args);
  const round = args.wholeNumber('round', 0, scenario.rounds);
  const node = args.wholeNumber('node', 0, scenario.nodes - 1);
  return {
    // Who asks for a round wants to see that round, and what a test saw after it.
    request: { step: step.number, code: folder, scenario, whole: round !== undefined, trace: false },
    spot: { round, node },
  };
}
