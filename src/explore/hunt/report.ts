/** Runs one search. The terminal calls this in a child process, and the browser edition in a worker. */
import { ALL_STEPS } from '../../course/content/steps.ts';
import type { CreateNode } from '../../gossip/types.ts';
import { faultOutside, guarded, loadGuarded } from '../../runner/jobs/guard.ts';
import type { RunFault } from '../../runner/jobs/job.ts';
import type { Talk } from '../../view/sequence/talk.ts';
import { hunt } from './hunt.ts';
import { PAUSE } from './search.ts';
import { toldIn, type SmallFailure } from './story.ts';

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
  readonly surprises: number;
  readonly found?: SmallFailure;
}

/** No scenario in a search is larger, so the code gets its usual time limit. */
const SIZE = { nodes: 4 };

/** `onProgress` receives an estimate of the share of `states` that has been explored. */
export async function runHunt(
  { step, code, states }: HuntRequest,
  onProgress: (share: number) => void,
): Promise<HuntReport | { readonly fault: RunFault }> {
  try {
    const createNode = (await loadGuarded(code, ALL_STEPS[step - 1]!, SIZE.nodes)) as CreateNode<Talk>;
    let pieces = 0;
    const { failure, ...covered } = hunt(createNode, step, states, (piece) => {
      onProgress(Math.min(1, (PAUSE * pieces++) / states));
      return guarded(SIZE, piece);
    });
    return { ...covered, ...(failure && { found: toldIn(failure) }) };
  } catch (error) {
    return { fault: faultOutside(error, code) };
  }
}
