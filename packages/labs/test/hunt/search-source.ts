import type { CreateNode } from '../../../../src/gossip/types.ts';
import { loadCode } from '../../../../src/course/source/load-code.ts';
import type { Step } from '../../../../src/course/content/step.ts';
import { findCounterexample } from '../../hunt/find-counterexample.ts';
import { toCounterexample, type Counterexample } from '../../hunt/sequence-diagram.ts';
import type { StepMessage } from '../../../../src/host/node/notation.ts';
import { ROOT } from '../../../../test/unit/support/cli.ts';
import { temporaryFolder } from '../../../../test/unit/support/code-folder.ts';
import { writeSteps } from '../../../../src/course/source/workspace.ts';

/** Searches a step with `source` in place of its solution. Returns undefined if no violation is found. */
export async function counterexampleFor(
  step: Step,
  source: string,
  states?: number,
): Promise<Counterexample | undefined> {
  const folder = temporaryFolder();
  writeSteps(ROOT, folder, step, source);
  const createNode = (await loadCode(folder, step)) as CreateNode<StepMessage>;
  const { failure } = await findCounterexample(createNode, step.number, { maxStates: states });
  return failure && toCounterexample(failure);
}
