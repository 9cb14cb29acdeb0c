/** Runs an experiment's trials. The terminal calls this in a child process, and the browser edition in a worker. */
import { stepAt } from '../../../src/course/content/course-steps.ts';
import type { CreateNode, Message } from '../../../src/gossip/types.ts';
import { faultOf, faultOutside, guarded, hasDecay, loadGuarded } from '../../../src/runner/jobs/guard.ts';
import type { RoundProgress, RunFault } from '../../../src/runner/jobs/job.ts';
import type { Simulation } from '../../../src/sim/simulate.ts';
import { meanOf } from './estimate.ts';
import { Unfit, type Experiment, type Series } from './experiments/experiment.ts';
import { experimentOf, type LabRequest } from './request.ts';
import type { Column } from './result-sheets.ts';
import type { Runtime } from '../../../src/runner/jobs/runtime.ts';

/** `share` is the fraction of the work that is done. Columns arrive in the order of the experiment's series. */
export type LabProgress =
  | (RoundProgress & { readonly share: number })
  | { readonly type: 'column'; readonly column: Column; readonly outcomes?: Outcomes };

/** For each trial, a value for each row. */
export type Outcomes = readonly (readonly number[])[];

export function columnOf(label: string, outcomes: Outcomes): Column {
  return { label, estimates: outcomes[0]!.map((_, row) => meanOf(outcomes.map((outcome) => outcome[row]!))) };
}

const REPORT_INTERVAL_MS = 200;

/** Returns the fault that ended the experiment early, if there was one. */
export function runTrials(
  runtime: Runtime,
  request: LabRequest,
  report: (progress: LabProgress) => void,
): Promise<RunFault | undefined> {
  return new Trials(runtime, request, report).run();
}

class Trials {
  readonly #runtime: Runtime;
  readonly #request: LabRequest;
  readonly #experiment: Experiment;
  readonly #report: (progress: LabProgress) => void;
  readonly #code = new Map<number, CreateNode>();
  #totalCost = 0;
  #spentCost = 0;
  #lastReport = -Infinity;

  constructor(runtime: Runtime, request: LabRequest, report: (progress: LabProgress) => void) {
    this.#runtime = runtime;
    this.#request = request;
    this.#experiment = experimentOf(request);
    this.#report = report;
  }

  async run(): Promise<RunFault | undefined> {
    const all = this.#experiment.blocks.flatMap(({ series }) => series);
    const skipped = new Map<Series, string>();
    // Unwritten variants are found first, so that the reported share counts only work that will be done.
    for (const series of all) {
      if (await this.#lacksDecay(series)) {
        const why = `${nameOf(series)} does not implement ${series.decay} decay yet; that is a bonus task of step 04`;
        skipped.set(series, why);
      } else {
        this.#totalCost += (series.cost ?? 1) * this.#request.trials;
      }
    }
    for (const series of all) {
      const { label } = series;
      const why = skipped.get(series);
      const hasResults = this.#spentCost > 0;
      if (why !== undefined) {
        this.#report({ type: 'column', column: { label, why } });
        continue;
      }
      const result = await this.#measure(series);
      if (!('sentence' in result)) {
        this.#report({ type: 'column', column: columnOf(label, result), outcomes: result });
        continue;
      }
      const sentence = `${nameOf(series)}, ${result.sentence}`;
      // An unwritten later step does not invalidate what was measured without it.
      if (!hasResults || result.failure?.kind !== 'todo') return { ...result, sentence };
      this.#report({ type: 'column', column: { label, why: sentence } });
    }
    return undefined;
  }

  async #load({ step }: Series): Promise<CreateNode> {
    let createNode = this.#code.get(step);
    if (createNode === undefined) {
      createNode = await loadGuarded(this.#runtime, this.#request.code, stepAt(step), this.#experiment.nodes);
      this.#code.set(step, createNode);
    }
    return createNode;
  }

  async #lacksDecay(series: Series): Promise<boolean> {
    if (series.decay === undefined) return false;
    // Measuring the series reports code that does not load.
    const createNode = await this.#load(series).catch(() => undefined);
    if (createNode === undefined) return false;
    this.#reportRound(1);
    return !hasDecay(this.#runtime, createNode, series.decay);
  }

  async #measure(series: Series): Promise<Outcomes | RunFault> {
    const { code, trials, seed } = this.#request;
    const outcomes: (readonly number[])[] = [];
    try {
      const createNode = await this.#load(series);
      for (let trial = 0; trial < trials; trial++) {
        const result = this.#runTrial(series, createNode, seed + trial);
        if ('sentence' in result) return result;
        outcomes.push(result);
        this.#spentCost += series.cost ?? 1;
      }
    } catch (error) {
      return faultOutside(this.#runtime, error, code);
    }
    return outcomes;
  }

  #runTrial(series: Series, createNode: CreateNode, seed: number): readonly number[] | RunFault {
    const { nodes, keys } = this.#experiment;
    const run = series.run(createNode, seed);
    let simulation: Simulation<Message> | undefined;
    try {
      for (;;) {
        const { done, value } = guarded(this.#runtime, { nodes, keys }, () => run.next());
        if (done === true) return value;
        simulation = value;
        this.#reportRound(simulation.round + 1);
      }
    } catch (error) {
      if (error instanceof Unfit) return { sentence: error.message, round: simulation?.round ?? 0 };
      return faultOf(this.#runtime, error, simulation, this.#request.code);
    }
  }

  #reportRound(round: number): void {
    const now = performance.now();
    if (now - this.#lastReport < REPORT_INTERVAL_MS) return;
    this.#lastReport = now;
    this.#report({ type: 'playing', round, share: this.#spentCost / Math.max(1, this.#totalCost) });
  }
}

function nameOf({ step }: Series): string {
  return `step ${String(step).padStart(2, '0')}`;
}
