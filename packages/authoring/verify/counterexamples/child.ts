/** The child process that searches correct and incorrect implementations of the steps for counterexamples. */
import { join } from 'node:path';
import type { CreateNode } from '../../../../src/gossip/types.ts';
import { solutionOf } from '../../../../src/course/content/material.ts';
import { removeFolder } from '../../../../src/platform/fs/remove.js';
import { replaceFile } from '../../../../src/platform/fs/replace-file.ts';
import { stepAt, STEPS } from '../../../../src/course/content/course-steps.ts';
import { fileOf, type Step } from '../../../../src/course/content/step.ts';
import { findCounterexample, type Guard } from '../../../labs/runs.ts';
import { isHuntable } from '../../../labs/results.ts';
import { guarded, loadGuarded } from '../../../../src/runner/jobs/guard.ts';
import type { StepMessage } from '../../../../src/host/node/notation.ts';
import { writeSteps } from '../../../../src/course/source/workspace.ts';
import { serveJob, reportProgress } from '../../../../src/runner/jobs/serve-job.ts';
import type { RoundProgress } from '../../../../src/runner/jobs/job.ts';
import { NODE } from '../../../../src/runner/jobs/node-runtime.ts';

/** The implementations to search, in order. */
export interface Request {
  readonly root: string;
  readonly sources: readonly { readonly step: number; readonly source: string }[];
}

/** Reports the index of each source as its round. The result lists the violation in each source, if any. */
export interface SearchJob {
  readonly request: Request;
  readonly progress: RoundProgress;
  readonly result: readonly (string | undefined)[];
}

/** Exploring ten times as many states would catch only another tenth of the mistakes. */
const STATES = 1000;
const CLUSTER_SIZE = { nodes: 4 };

serveJob<SearchJob>(searchAll);

async function searchAll({ root, sources }: Request): Promise<SearchJob['result']> {
  // Some correct implementations print debug output.
  process.stdout.write = () => true;
  const folder = join(root, '.workshop', 'small-worlds', String(process.pid));
  const last = STEPS.findLast(isHuntable)!;
  writeSteps(root, folder, last, solutionOf(root, last));
  const violations: (string | undefined)[] = [];
  for (const [i, { step: number, source }] of sources.entries()) {
    reportProgress<SearchJob>({ type: 'playing', round: i });
    // Modules are cached, so each source needs its own file. All sources share the earlier steps.
    violations.push(await findViolation(folder, { ...stepAt(number), file: `${i}.ts` }, source).catch(String));
  }
  removeFolder(folder);
  return violations;
}

async function findViolation(folder: string, step: Step, source: string): Promise<string | undefined> {
  replaceFile(join(folder, fileOf(step)), source);
  const createNode = (await loadGuarded(NODE, folder, step, CLUSTER_SIZE.nodes)) as CreateNode<StepMessage>;
  const guard: Guard = (work) => guarded(NODE, CLUSTER_SIZE, work);
  const { failure } = await findCounterexample(createNode, step.number, { maxStates: STATES, guard });
  return failure?.violation.actual;
}
