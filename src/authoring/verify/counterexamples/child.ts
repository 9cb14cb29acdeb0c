/** The process in which right and wrong ways to write a step are searched for small worlds in which they fail. */
import { join } from 'node:path';
import type { CreateNode } from '../../../gossip/types.ts';
import { solutionOf } from '../../../course/content/material.ts';
import { removeFolder } from '../../../platform/fs/remove.js';
import { replaceFile } from '../../../platform/fs/replace-file.ts';
import { fileOf, STEPS, type Step } from '../../../course/content/steps.ts';
import { watch } from '../../../host/watchdog/watch.ts';
import { hunt } from '../../../explore/hunt/hunt.ts';
import { isHuntable } from '../../../explore/hunt/worlds.ts';
import { guarded, loadGuarded } from '../../../runner/jobs/guard.ts';
import type { Talk } from '../../../view/sequence/talk.ts';
import type { Report, Request } from './messages.ts';
import { writeSteps } from '../../../course/source/workspace.ts';

watch();
/** Ten times as many would find one mistake in ten more. */
const STATES = 1000;
const FEW = { nodes: 4 };

process.once('message', (request: Request) => void searchAll(request));

async function searchAll({ root, sources }: Request): Promise<void> {
  // Some right code prints what it does.
  process.stdout.write = () => true;
  const folder = join(root, '.workshop', 'small-worlds', String(process.pid));
  const last = STEPS.findLast(isHuntable)!;
  writeSteps(root, folder, last, solutionOf(root, last));
  const broken: (string | undefined)[] = [];
  for (const [i, { step: number, source }] of sources.entries()) {
    process.send!({ type: 'searching', round: i } satisfies Report);
    // A file of its own, since none is loaded twice. The steps before it are the same for all.
    broken.push(await whatBreaks(folder, { ...STEPS[number - 1]!, file: `${i}.ts` }, source).catch(String));
  }
  removeFolder(folder);
  process.send!({ type: 'done', broken } satisfies Report, () => process.disconnect());
}

async function whatBreaks(folder: string, step: Step, source: string): Promise<string | undefined> {
  replaceFile(join(folder, fileOf(step)), source);
  const createNode = (await loadGuarded(folder, step, FEW.nodes)) as CreateNode<Talk>;
  return hunt(createNode, step.number, STATES, (piece) => guarded(FEW, piece)).failure?.breach.did;
}
