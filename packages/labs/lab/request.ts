/** The command line of `lab`, which the terminal and the browser edition both accept. */
import type { Decay } from '../../../src/gossip/types.ts';
import type { Arguments, Flags } from '../../../src/platform/arguments.ts';
import { UsageError } from '../../../src/platform/refusal.ts';
import { demersExperiment } from './experiments/demers.ts';
import type { Experiment } from './experiments/experiment.ts';
import { EXPERIMENTS } from './experiments/experiments.ts';

export interface LabRequest {
  /** The absolute path of the folder that the code is loaded from. */
  readonly code: string;
  /** The experiment's name. Without one, step 04 is compared with the paper. */
  readonly experiment?: string;
  /** The variants to compare with the paper. */
  readonly decays?: readonly Decay[];
  /** The number of runs to average. Run i, counted from 0, uses the seed `seed` + i. */
  readonly trials: number;
  readonly seed: number;
}

const MAX_TRIALS = 100_000;
const DECAYS: readonly Decay[] = ['feedback-counter', 'feedback-coin', 'blind-counter', 'blind-coin'];
const DEFAULT_TRIALS = EXPERIMENTS.map(({ name, trials }) => `${name} ${trials}`).join(', ');

export const LAB_FLAGS: Flags = {
  trials: {
    type: 'string',
    value: 'N',
    help: `runs to average per row (default ${demersExperiment().trials}; ${DEFAULT_TRIALS})`,
  },
  seed: { type: 'string', value: 'N', help: 'seed of the first run; each later run adds 1 (default 1)' },
  decay: { type: 'string', value: 'KIND', help: `measure only this decay variant: ${DECAYS.join(', ')}` },
};

export function experimentOf({ experiment, decays }: Pick<LabRequest, 'experiment' | 'decays'>): Experiment {
  return EXPERIMENTS.find(({ name }) => name === experiment) ?? demersExperiment(decays);
}

export function readLabRequest(args: Arguments): Omit<LabRequest, 'code'> {
  const [experiment, extra] = args.positionals;
  const names = EXPERIMENTS.map(({ name }) => name);
  const unexpected = experiment === undefined || names.includes(experiment) ? extra : experiment;
  if (unexpected !== undefined) {
    const advice = `choose one of ${names.join(', ')}, or omit it to compare with the 1987 paper`;
    throw new UsageError(`unexpected argument ${JSON.stringify(unexpected)}; ${advice}`);
  }
  const decay = args.text('decay');
  if (decay !== undefined && experiment !== undefined) {
    throw new UsageError(`--decay applies only to the default experiment, not to ${experiment}`);
  }
  const decays = decay === undefined ? undefined : DECAYS.filter((each) => each === decay);
  if (decays?.length === 0) throw new UsageError(`--decay ${decay}; expected one of ${DECAYS.join(', ')}`);
  return {
    experiment,
    decays,
    trials: args.wholeNumber('trials', 1, MAX_TRIALS) ?? experimentOf({ experiment }).trials,
    seed: args.wholeNumber('seed', 0, Number.MAX_SAFE_INTEGER - MAX_TRIALS) ?? 1,
  };
}
