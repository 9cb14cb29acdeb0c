import { SEEDS, type Decision } from '../../../../src/course/claims/decision.ts';
import type { Figure } from '../../../../src/course/claims/measures.ts';
import { replayNodes } from '../../../../src/course/source/recorded-nodes.ts';
import type { CreateNode } from '../../../../src/gossip/types.ts';
import { TrialsView } from '../../drawing/trials.ts';
import { Run } from '../../run/run.ts';
import type { Settings } from '../../run/settings.ts';
import { TOUR_NODES, tourDemoFile, trialsFile } from '../tour.ts';
import { measureTrial } from '../trial.ts';

type Solutions = Readonly<Record<number, CreateNode>>;

/** The tour's runs. They use the reference solutions, or the recordings that replace withheld ones. */
export class TourRuns {
  readonly #solutions: Solutions;
  readonly #loadRecording: (file: string) => Promise<unknown>;
  readonly #runs = new Map<string, Promise<Run>>();
  readonly #tables = new Map<Decision, TrialsView>();

  constructor(solutions: Solutions, loadRecording: (file: string) => Promise<unknown>) {
    this.#solutions = solutions;
    this.#loadRecording = loadRecording;
  }

  /** Screens that show the same run share it, so it is simulated once. */
  runFor(settings: Settings, code: string | undefined): Promise<Run> {
    // The reader may change these runs.
    if (code !== undefined) return this.#createRun(settings, TOUR_NODES[code]);
    const key = JSON.stringify(settings);
    if (!this.#runs.has(key)) this.#runs.set(key, this.#createRun(settings));
    return this.#runs.get(key)!;
  }

  /** The values that the reader has tried are kept until the page is closed. */
  trialsOf(decision: Decision): TrialsView {
    const createNode = this.#solutions[Number(decision.run[0])];
    const measure = async (value: string, seed: number, signal: AbortSignal): Promise<Figure[]> => {
      if (createNode !== undefined) return measureTrial(decision, value, seed, createNode, signal);
      const published = (await this.#loadRecording(trialsFile(decision, value))) as Figure[][];
      return published[SEEDS.indexOf(seed)]!;
    };
    if (!this.#tables.has(decision)) this.#tables.set(decision, new TrialsView(decision, measure));
    return this.#tables.get(decision)!;
  }

  async #createRun(settings: Settings, createNode = this.#solutions[settings.step]): Promise<Run> {
    const run = new Run(settings, () => []);
    run.load(createNode ?? replayNodes(await this.#loadRecording(tourDemoFile(settings))));
    return run;
  }
}
