/** Measures the scorecard. The terminal calls this in a child process, and the browser edition in a worker. */
import { join } from 'node:path';
import type { CreateReplica } from '../../course/challenge/json-node.ts';
import { createLevel, LEVEL_COUNT } from '../../course/challenge/levels.ts';
import { loadIsolated } from '../../course/challenge/load-isolated.ts';
import { runLevel } from '../../course/challenge/run-level.ts';
import { hasSolutions } from '../../course/content/material.ts';
import { CHALLENGE, fileOf, STEPS } from '../../course/content/steps.ts';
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

export async function measureDesigns(code: string, seed: number, onProgress: ProgressListener): Promise<Scorecard> {
  const baselines = new Map<string, CreateReplica>([['flooding', createFloodingNode]]);
  for (const [name, step] of Object.entries({ 'step 07': STEPS[6]!, reference: CHALLENGE })) {
    if (!hasSolutions(ROOT, step.number)) continue;
    const createReplica = loadIsolated(join(ROOT, 'solutions', fileOf(step)));
    // The levels have no deletes. Step 07 takes an empty value for a tombstone, so it must never expire one.
    baselines.set(name, (setup) => createReplica({ ...setup, graceRounds: Infinity }));
  }
  let measured = 0;
  const measureNext = (createReplica: CreateReplica): Score[] => {
    const done = measured++;
    return measure(createReplica, seed, (share, round) => onProgress((done + share) / (baselines.size + 1), round));
  };
  const designs = [...baselines].map(([name, createReplica]) => ({ name, levels: measureNext(createReplica) }));
  try {
    // The ordinary loader explains files that do not load.
    await loadGuarded(code, CHALLENGE, 1);
    const levels = measureNext(loadIsolated(join(code, fileOf(CHALLENGE))));
    return { designs: [{ name: 'yours', levels }, ...designs] };
  } catch (error) {
    return { designs, fault: error instanceof NodeFault ? faultOf(error, undefined, code) : faultOutside(error, code) };
  }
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
