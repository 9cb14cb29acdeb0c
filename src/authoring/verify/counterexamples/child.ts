/** The process in which right and wrong ways to write a step are searched for small worlds in which they fail. */
import { join } from 'node:path';
import type { CreateNode } from '../../../gossip/types.ts';
import { solutionOf } from '../../../course/content/material.ts';
import { removeFolder } from '../../../platform/fs/remove.js';
import { replaceFile } from '../../../platform/fs/replace-file.ts';
import { fileOf, STEPS, type Step } from '../../../course/content/steps.ts';
import { findCounterexample } from '../../../explore/hunt/find-counterexample.ts';
import { isHuntable } from '../../../explore/hunt/scenarios.ts';
import { guarded, loadGuarded } from '../../../runner/jobs/guard.ts';
import type { Talk } from '../../../view/sequence/talk.ts';
import { writeSteps } from '../../../course/source/workspace.ts';
import { serveJob, reportProgress } from '../../../runner/jobs/serve-job.ts';
import type { RoundProgress } from '../../../runner/jobs/job.ts';

/** Ways to write some steps, right and wrong, to be searched one after the other. */
export interface Request {
  readonly root: string;
  readonly sources: readonly { readonly step: number; readonly source: string }[];
}

/** Reports the index of each source as its round. The result says what broke in each, if anything did. */
export interface SearchJob {
  readonly request: Request;
  readonly progress: RoundProgress;
  readonly result: readonly (string | undefined)[];
}

/** Ten times as many would find one mistake in ten more. */
const STATES = 1000;
const FEW = { nodes: 4 };

serveJob<SearchJob>(searchAll);

async function searchAll({ root, sources }: Request): Promise<SearchJob['result']> {
  // Some right code prints what it does.
  process.stdout.write = () => true;
  const folder = join(root, '.workshop', 'small-worlds', String(process.pid));
  const last = STEPS.findLast(isHuntable)!;
  writeSteps(root, folder, last, solutionOf(root, last));
  const broken: (string | undefined)[] = [];
  for (const [i, { step: number, source }] of sources.entries()) {
    reportProgress<SearchJob>({ type: 'playing', round: i });
    // A file of its own, since none is loaded twice. The steps before it are the same for all.
    broken.push(await whatBreaks(folder, { ...STEPS[number - 1]!, file: `${i}.ts` }, source).catch(String));
  }
  removeFolder(folder);
  return broken;
}

async function whatBreaks(folder: string, step: Step, source: string): Promise<string | undefined> {
  replaceFile(join(folder, fileOf(step)), source);
  const createNode = (await loadGuarded(folder, step, FEW.nodes)) as CreateNode<Talk>;
  return findCounterexample(createNode, step.number, STATES, (piece) => guarded(FEW, piece)).failure?.violation.actual;
}
