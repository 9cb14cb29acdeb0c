import type { CreateNode } from '../../../../src/gossip/types.ts';
import { loadCode } from '../../../../src/course/source/load-code.ts';
import type { Step } from '../../../../src/course/content/steps.ts';
import { hunt } from '../../../../src/explore/hunt/hunt.ts';
import { toldIn, type SmallFailure } from '../../../../src/explore/hunt/story.ts';
import type { Talk } from '../../../../src/view/sequence/talk.ts';
import { ROOT } from '../../support/cli.ts';
import { temporaryFolder } from '../../support/code-folder.ts';
import { writeSteps } from '../../../../src/course/source/workspace.ts';

/** How nodes of a step fail if this is in place of its solution; undefined if they do not, in so many states. */
export async function failureOf(step: Step, source: string, states?: number): Promise<SmallFailure | undefined> {
  const folder = temporaryFolder();
  writeSteps(ROOT, folder, step, source);
  const createNode = (await loadCode(folder, step)) as CreateNode<Talk>;
  const { failure } = hunt(createNode, step.number, states);
  return failure && toldIn(failure);
}
