/** Measures the scorecard. The terminal calls this in a child process, and the browser edition in a worker. */
import type { CreateReplica } from '../../../src/course/challenge/json-node.ts';
import { createLevel, LEVEL_COUNT } from '../../../src/course/challenge/levels.ts';
import { runLevel } from '../../../src/course/challenge/run-level.ts';
import { CHALLENGE, STORE_STEP } from '../../../src/course/content/course-steps.ts';
import type { Step } from '../../../src/course/content/step.ts';
import { NodeFault } from '../../../src/host/node/node-fault.ts';
import { faultOf, faultOutside, guarded, loadGuarded } from '../../../src/runner/jobs/guard.ts';
import type { RunFault } from '../../../src/runner/jobs/job.ts';
import { createFloodingNode } from './flooding.ts';
import type { Runtime } from '../../../src/runner/jobs/runtime.ts';
import { hasSolutionsUpTo } from '../../../src/course/source/workshop-files.ts';

export interface Score {
  readonly passed: boolean;
  readonly rounds: number | undefined;
  readonly busiestBytes: number;
  readonly idleBytes: number;
}

export interface Scorecard {
  readonly designs: readonly { readonly name: string; readonly levels: readonly Score[] }[];
  /** Why the learner's design is not among them. */
  readonly fault?: RunFault;
}

/** `share` is the fraction of all levels that are done. */
type ProgressListener = (share: number, round: number) => void;

export interface ScorecardOptions {
  readonly seed: number;
}

export async function measureDesigns(
  runtime: Runtime,
  code: string,
  { seed }: ScorecardOptions,
  onProgress: ProgressListener,
): Promise<Scorecard> {
  const solutions = runtime.files.resolve('solutions');
  const baselines = new Map<string, CreateReplica>([['flooding', createFloodingNode]]);
  if (hasSolutionsUpTo(runtime.files, STORE_STEP)) baselines.set('step 07', loadDesign(runtime, solutions, STORE_STEP));
  if (hasSolutionsUpTo(runtime.files, CHALLENGE)) baselines.set('reference', loadDesign(runtime, solutions, CHALLENGE));
  let measured = 0;
  const measureNext = (createReplica: CreateReplica): Score[] => {
    const done = measured++;
    return measure(runtime, createReplica, seed, (share, round) =>
      onProgress((done + share) / (baselines.size + 1), round),
    );
  };
  const designs = [...baselines].map(([name, createReplica]) => ({ name, levels: measureNext(createReplica) }));
  try {
    // The ordinary loader explains files that do not load.
    await loadGuarded(runtime, code, CHALLENGE, 1);
    return { designs: [{ name: 'yours', levels: measureNext(loadDesign(runtime, code, CHALLENGE)) }, ...designs] };
  } catch (error) {
    const isNodeFault = error instanceof NodeFault;
    return {
      designs,
      fault: isNodeFault ? faultOf(runtime, error, undefined, code) : faultOutside(runtime, error, code),
    };
  }
}

function loadDesign(runtime: Runtime, code: string, step: Step): CreateReplica {
  const createReplica = runtime.loadIsolated(code, step);
  // The levels have no deletes. Step 07 takes an empty value for a tombstone, so it must never expire one.
  return step === STORE_STEP ? (setup) => createReplica({ ...setup, graceRounds: Infinity }) : createReplica;
}

function measure(runtime: Runtime, createReplica: CreateReplica, seed: number, onProgress: ProgressListener): Score[] {
  return Array.from({ length: LEVEL_COUNT }, (_, index) => {
    const level = createLevel(index + 1, seed);
    let round = 0;
    const { violations, ...figures } = runLevel(level, createReplica, {
      guard(work) {
        onProgress(index / LEVEL_COUNT, round++);
        return guarded(runtime, { nodes: level.scenario.nodes }, work);
      },
    });
    return { passed: violations.length === 0, ...figures };
  });
}
