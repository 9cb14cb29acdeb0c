/** Runs one search. The terminal calls this in a child process, and the browser edition in a worker. */
import { stepAt } from '../../../src/course/content/course-steps.ts';
import type { CreateNode } from '../../../src/gossip/types.ts';
import { faultOutside, guarded, loadGuarded } from '../../../src/runner/jobs/guard.ts';
import type { RunFault } from '../../../src/runner/jobs/job.ts';
import type { StepMessage } from '../../../src/host/node/notation.ts';
import { findCounterexample, type Guard } from './find-counterexample.ts';
import { printedIn, recordEvents } from './record-events.ts';
import { toCounterexample, type Counterexample } from './sequence-diagram.ts';
import type { Runtime } from '../../../src/runner/jobs/runtime.ts';

export interface HuntRequest {
  readonly step: number;
  /** The absolute path of the folder that the code is loaded from. */
  readonly code: string;
  /** How many states to explore before giving up. */
  readonly states: number;
}

export interface HuntReport {
  readonly states: number;
  /** The search covered every run with this many deviations from the default; -1 if not even those with none. */
  readonly deviations: number;
  readonly found?: Counterexample;
  /** What the nodes printed in the counterexample. */
  readonly printed?: string;
}

/** No scenario in a search is larger, so the code gets its usual time limit. */
const SIZE = { nodes: 4 };

/** `onProgress` receives the share of `states` that has been explored, and `onBatch` may end the search by throwing. */
export async function runHunt(
  runtime: Runtime,
  { step, code, states }: HuntRequest,
  onProgress: (share: number) => void,
  onBatch?: () => Promise<void>,
): Promise<HuntReport | { readonly fault: RunFault }> {
  try {
    const createNode = (await loadGuarded(runtime, code, stepAt(step), SIZE.nodes)) as CreateNode<StepMessage>;
    const guard: Guard = (work) => guarded(runtime, SIZE, work);
    let percent = 0;
    onProgress(0);
    const { failure, ...covered } = await findCounterexample(createNode, step, {
      maxStates: states,
      guard,
      onBatch(explored) {
        const before = percent;
        percent = Math.floor((100 * explored) / states);
        if (percent > before) onProgress(percent / 100);
        return onBatch?.();
      },
    });
    if (failure === undefined) return covered;
    const histories = recordEvents(createNode, failure, guard);
    return { ...covered, found: toCounterexample(failure, histories), printed: printedIn(histories) };
  } catch (error) {
    return { fault: faultOutside(runtime, error, code) };
  }
}
