/** Measures the scorecard. The terminal calls this in a child process, and the browser edition in a worker. */
import { join } from 'node:path';
import type { CreateReplica } from '../../course/challenge/json-node.ts';
import { createLevel, LEVEL_COUNT } from '../../course/challenge/levels.ts';
import { loadIsolated } from '../../course/challenge/load-isolated.ts';
import { runLevel } from '../../course/challenge/run-level.ts';
import { hasSolutions } from '../../course/content/material.ts';
import { CHALLENGE, fileOf, labelOf, STORE_STEP, type Step } from '../../course/content/steps.ts';
import { NodeFault } from '../../host/node/node-fault.ts';
import { ROOT } from '../../platform/fs/root.ts';
import { faultOf, faultOutside, guarded, loadGuarded } from '../../runner/jobs/guard.ts';
import type { RunFault } from '../../runner/jobs/job.ts';
import { createFloodingNode } from './flooding.ts';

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
  /** Measures the learner's step 07 instead of its solution, and their step 09 only if it is written. */
  readonly hasOwnStore?: boolean;
}

export async function measureDesigns(
  code: string,
  { seed, hasOwnStore = false }: ScorecardOptions,
  onProgress: ProgressListener,
): Promise<Scorecard> {
  const solutions = join(ROOT, 'solutions');
  const baselines = new Map<string, CreateReplica>([['flooding', createFloodingNode]]);
  const own = hasOwnStore ? [CHALLENGE, STORE_STEP] : [CHALLENGE];
  if (!hasOwnStore && hasSolutions(ROOT, STORE_STEP.number))
    baselines.set('step 07', loadDesign(solutions, STORE_STEP));
  if (hasSolutions(ROOT, CHALLENGE.number)) baselines.set('reference', loadDesign(solutions, CHALLENGE));
  let measured = 0;
  const measureNext = (createReplica: CreateReplica): Score[] => {
    const done = measured++;
    return measure(createReplica, seed, (share, round) =>
      onProgress((done + share) / (baselines.size + own.length), round),
    );
  };
  const designs = [...baselines].map(([name, createReplica]) => ({ name, levels: measureNext(createReplica) }));
  let fault: RunFault | undefined;
  for (const step of own) {
    try {
      // The ordinary loader explains files that do not load.
      await loadGuarded(code, step, 1);
      const name = hasOwnStore ? `your ${labelOf(step.number)}` : 'yours';
      designs.unshift({ name, levels: measureNext(loadDesign(code, step)) });
    } catch (error) {
      const found = error instanceof NodeFault ? faultOf(error, undefined, code) : faultOutside(error, code);
      if (!hasOwnStore || step !== CHALLENGE || found.failure?.kind !== 'todo') fault = found;
    }
  }
  return fault === undefined ? { designs } : { designs, fault };
}

function loadDesign(code: string, step: Step): CreateReplica {
  const createReplica = loadIsolated(join(code, fileOf(step)));
  // The levels have no deletes. Step 07 takes an empty value for a tombstone, so it must never expire one.
  return step === STORE_STEP ? (setup) => createReplica({ ...setup, graceRounds: Infinity }) : createReplica;
}

function measure(createReplica: CreateReplica, seed: number, onProgress: ProgressListener): Score[] {
  return Array.from({ length: LEVEL_COUNT }, (_, index) => {
    const level = createLevel(index + 1, seed);
    let round = 0;
    const { violations, ...figures } = runLevel(level, createReplica, {
      guard(work) {
        onProgress(index / LEVEL_COUNT, round++);
        return guarded({ nodes: level.scenario.nodes }, work);
      },
    });
    return { passed: violations.length === 0, ...figures };
  });
}
