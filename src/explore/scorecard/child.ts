/** Measures the scorecard in a child process, where an infinite loop can be stopped. */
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
import type { RoundProgress, RunFault } from '../../runner/jobs/job.ts';
import { reportProgress, serveJob } from '../../runner/jobs/serve-job.ts';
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

export interface ScorecardJob {
  readonly request: { readonly code: string; readonly seed: number };
  readonly progress: RoundProgress;
  readonly result: Scorecard;
}

serveJob<ScorecardJob>(async ({ code, seed }) => {
  const baselines = new Map<string, CreateReplica>([['flooding', createFloodingNode]]);
  for (const [name, step] of Object.entries({ 'step 07': STEPS[6]!, reference: CHALLENGE })) {
    if (hasSolutions(ROOT, step.number)) baselines.set(name, loadIsolated(join(ROOT, 'solutions', fileOf(step))));
  }
  const designs = [...baselines].map(([name, createReplica]) => ({ name, levels: measure(createReplica, seed) }));
  try {
    // The ordinary loader explains files that do not load.
    await loadGuarded(code, CHALLENGE, 1);
    const levels = measure(loadIsolated(join(code, fileOf(CHALLENGE))), seed);
    return { designs: [{ name: 'yours', levels }, ...designs] };
  } catch (error) {
    return { designs, fault: error instanceof NodeFault ? faultOf(error, undefined, code) : faultOutside(error, code) };
  }
});

function measure(createReplica: CreateReplica, seed: number): Score[] {
  return Array.from({ length: LEVEL_COUNT }, (_, index) => {
    const level = createLevel(index + 1, seed);
    let round = 0;
    const { violations, ...figures } = runLevel(level, createReplica, {
      guard(work) {
        reportProgress<ScorecardJob>({ type: 'playing', round: round++ });
        return guarded({ nodes: level.scenario.nodes }, work);
      },
    });
    return { passed: violations.length === 0, ...figures };
  });
}
