import type { ViewName } from '../../recording/recording.ts';
import type { Inspection } from '../../recording/session.ts';
import type { Scenario } from '../../sim/scenario.ts';
import type { Arguments, Flags } from '../../platform/arguments.ts';
import { UsageError } from '../../platform/refusal.ts';
import { onlyStep } from '../content/pick-step.ts';
import type { Spot } from './replay.ts';
import { SCENARIO_FLAGS, scenarioFromFlags } from './scenario-flags.ts';
import { createLevel, LEVEL_COUNT } from '../challenge/levels.ts';
import { ALL_STEPS, CHALLENGE } from '../content/course-steps.ts';
import { kindOf, type Step } from '../content/step.ts';
import { isApplication, type ApplicationName } from '../../sim/clients/workloads.ts';
import { checkMinRounds } from './size-limits.ts';

/** A run of somebody's code that is to be recorded. */
export interface RunRequest {
  readonly step: number;
  /** The absolute path of the folder the code is loaded from. */
  readonly code: string;
  readonly scenario: Scenario;
  /** One of the run's views, in place of the first. */
  readonly view?: ViewName | undefined;
  /** Step 09: the key to visualize, instead of the first one written. */
  readonly key?: string;
  /** Play all rounds of the scenario, also those in which there is nothing new to see. */
  readonly whole?: boolean;
  /** Step 10: the application to run, and whether to run its obvious design instead of the one in `code`. */
  readonly app?: ApplicationName;
  readonly isObvious?: boolean;
  readonly minRounds?: number;
  /** The run is an incident or the liar's, which the learner is to diagnose. */
  readonly hidesCauses?: boolean;
  /** The step's tests do not pass yet, so the run is not compared with the previous step's. */
  readonly isUnfinished?: boolean;
  /** A test fails. If the code harms one of the step's stress runs but not this run, record that one instead. */
  readonly seeksHarm?: boolean;
  /** The condition of the chosen stress run. */
  readonly condition?: string;
  /** The reference solution runs because the learner has not begun the step. Every frame says so. */
  readonly isPreview?: boolean;
  /** Also record the events of one node. */
  readonly inspect?: Inspection | undefined;
  /** Print the trace as JSON Lines on standard output, instead of making a film. */
  readonly trace: boolean;
}

export const LIAR_FOLDER = '.workshop/liar';

/** The flags that say which run to play, and where to open it. */
export const RUN_FLAGS: Flags = {
  ...SCENARIO_FLAGS,
  round: { type: 'string', value: 'N', help: 'start paused at this round; keeps simulating even when nothing changes' },
  'min-rounds': { type: 'string', value: 'N', help: 'simulate at least this many rounds, even if the cluster converges or goes idle' },
  node: { type: 'string', value: 'N', help: 'select this node; with --round and --plain, also print its events' },
  app: { type: 'string', value: 'NAME', help: 'step 10: run the counter (the default), cart or profile' },
  design: { type: 'string', value: 'NAME', help: 'step 10: run your own design (own, the default) or the obvious one (obvious)' },
};

export const LEVEL_FLAGS: Flags = {
  level: { type: 'string', value: 'N', help: `step 09: run this level, from 1 to ${LEVEL_COUNT}` },
  key: { type: 'string', value: 'KEY', help: 'step 09: visualize this key instead of the first one written' },
  'key-index': { type: 'string', value: 'N', help: 'step 09: the same, with keys numbered from 0 as they are written' },
};

/** The step with the scenario that `--level` selects, which other flags can then override. */
function withLevel(step: Step, args: Arguments): Step {
  const flag = Object.keys(LEVEL_FLAGS).find((name) => args.text(name) !== undefined);
  if (flag !== undefined && !kindOf(step).hasLevels) throw new UsageError(`--${flag} applies only to step ${CHALLENGE.number}`);
  const level = args.wholeNumber('level', 1, LEVEL_COUNT);
  if (level === undefined) return step;
  const seed = args.wholeNumber('seed', 0, Number.MAX_SAFE_INTEGER) ?? 1;
  return { ...step, run: createLevel(level, seed).scenario };
}

function applicationIn(step: Step, args: Arguments): Pick<RunRequest, 'app' | 'isObvious'> {
  const flag = ['app', 'design'].find((name) => args.text(name) !== undefined);
  if (flag === undefined) return {};
  if (!kindOf(step).hasApplications) throw new UsageError(`--${flag} applies only to step 10`);
  const app = args.text('app') ?? step.view;
  const design = args.text('design') ?? 'own';
  if (!isApplication(app)) throw new UsageError(`--app ${app}: expected counter, cart or profile`);
  if (design !== 'own' && design !== 'obvious') throw new UsageError(`--design ${design}: expected own or obvious`);
  return { app, isObvious: design === 'obvious' };
}

export interface WantedRun {
  readonly request: RunRequest;
  readonly spot: Spot;
}

/** Where an edition finds what a command line names. */
interface RunSources {
  /** The absolute path of the code to run. */
  folderOf(step: Step): string;
  /** The JSON in a scenario file. */
  readScenario(file: string): unknown;
  /** Whether the run is an incident's, or the liar's. */
  isPuzzle(folder: string, scenarioFile: string): boolean;
}

/** Reads the step, the scenario and the spot off a command line. */
export function readRun(args: Arguments, { folderOf, readScenario, isPuzzle }: RunSources): WantedRun {
  const step = onlyStep(args.positionals, ALL_STEPS);
  const folder = folderOf(step);
  const scenario = scenarioFromFlags(withLevel(step, args), args, readScenario);
  const keys = [...new Set(scenario.writes.map((write) => write.key))];
  const index = args.wholeNumber('key-index', 0, Math.max(0, keys.length - 1));
  const key = index === undefined ? args.text('key') : keys[index];
  if (key !== undefined && !keys.includes(key)) {
    throw new UsageError(`--key ${key}: this run never writes that key`);
  }
  const round = args.wholeNumber('round', 0, scenario.rounds);
  const node = args.wholeNumber('node', 0, scenario.nodes - 1);
  const minRounds = args.wholeNumber('min-rounds', 0, Number.MAX_SAFE_INTEGER);
  checkMinRounds(scenario, minRounds ?? 0);
  return {
    // Who asks for a round wants to see that round, and what a test saw after it.
    request: { step: step.number, code: folder, scenario, key, minRounds, ...applicationIn(step, args), ...(isPuzzle(folder, args.text('scenario') ?? '') && { hidesCauses: true }), whole: round !== undefined || args.text('level') !== undefined, trace: false },
    spot: { round, node },
  };
}
