/** The process in which the lab plays an experiment through somebody's steps: it reports column after column, and is gone. */
import type { CreateNode, Message } from '../../../gossip/types.ts';
import { STEPS } from '../../../course/content/steps.ts';
import { faultOf, faultOutside, guarded, hasDecay, loadGuarded, type Size } from '../../../runner/jobs/guard.ts';
import type { Simulation } from '../../../sim/simulate.ts';
import { quietConsoleWhenFull, reporting, type LabProgress } from '../reporting.ts';
import { Unfit, type Experiment, type Series } from './experiment.ts';
import { EXPERIMENTS } from './experiments.ts';
import type { RunFault } from '../../../runner/jobs/job.ts';
import { serveJob, reportProgress } from '../../../runner/jobs/serve-job.ts';

/** What the child is asked to do. */
export interface Request {
  /** The absolute path of the folder the code is loaded from. */
  readonly code: string;
  readonly experiment: string;
  /** How many runs each column is the mean of. Run i has the seed `seed` + i, i from 0. */
  readonly trials: number;
  readonly seed: number;
}

/** A column of a block, each counted from 0. */
interface ColumnIndex {
  readonly block: number;
  readonly series: number;
}

export type Report =
  | LabProgress
  /** For each run a value a row. */
  | (ColumnIndex & { readonly type: 'measured'; readonly outcomes: readonly (readonly number[])[] })
  | (ColumnIndex & { readonly type: 'unwritten'; readonly why: string });

export interface ExperimentJob {
  readonly request: Request;
  readonly progress: Report;
  readonly result: RunFault | undefined;
}

const report = reportProgress<ExperimentJob>;
const { reportRound, advance } = reporting();

quietConsoleWhenFull();
serveJob<ExperimentJob>((request) => playAll(request, EXPERIMENTS.find(({ name }) => name === request.experiment)!));

/** Plays column after column. A later step that is not written yet is passed by, once something was measured without it. */
async function playAll(request: Request, experiment: Experiment): Promise<RunFault | undefined> {
  let measured = false;
  const code = new Map<number, CreateNode>();
  for (const [block, { series: all }] of experiment.blocks.entries()) {
    for (const [series, column] of all.entries()) {
      const result = await playColumn(request, experiment, column, code);
      if ('outcomes' in result) {
        measured = true;
        report({ type: 'measured', block, series, ...result });
      } else if ('why' in result) report({ type: 'unwritten', block, series, ...result });
      else if (measured && result.failure?.kind === 'todo') report({ type: 'unwritten', block, series, why: result.sentence });
      else return result;
    }
  }
  return undefined;
}

type Played = { readonly outcomes: readonly (readonly number[])[] } | { readonly why: string } | RunFault;

async function playColumn({ code: folder, trials, seed }: Request, { nodes, keys, blocks }: Experiment, column: Series, code: Map<number, CreateNode>): Promise<Played> {
  const named = (fault: RunFault): RunFault => ({ ...fault, sentence: `step 0${column.step}, ${fault.sentence}` });
  try {
    const createNode = code.get(column.step) ?? (await loadGuarded(folder, STEPS[column.step - 1]!, nodes));
    code.set(column.step, createNode);
    if (column.decay !== undefined && !hasDecay(createNode, column.decay)) return { why: `step 0${column.step} does not implement ${column.decay} decay yet; that is a bonus task of step 04` };
    const outcomes: (readonly number[])[] = [];
    for (let trial = 0; trial < trials; trial++) {
      const result = playTrial(folder, { nodes, keys }, column, createNode, seed + trial);
      if ('sentence' in result) return named(result);
      outcomes.push(result);
      advance(1 / (trials * blocks.flatMap(({ series }) => series).length));
    }
    return { outcomes };
  } catch (error) {
    return named(faultOutside(error, folder));
  }
}

function playTrial(folder: string, size: Size, column: Series, createNode: CreateNode, seed: number): readonly number[] | RunFault {
  const run = column.run(createNode, seed);
  let simulation: Simulation<Message> | undefined;
  try {
    for (;;) {
      const { done, value } = guarded(size, () => run.next());
      if (done === true) return value;
      simulation = value;
      reportRound(simulation.round);
    }
  } catch (error) {
    if (error instanceof Unfit) return { sentence: error.message, round: 0 };
    return faultOf(error, simulation, folder);
  }
}
