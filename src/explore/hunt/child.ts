/** The process in which the search runs somebody's code: it is told what to search, reports, and is gone. */
import type { CreateNode } from '../../gossip/types.ts';
import { STEPS } from '../../course/content/steps.ts';
import { faultOutside, guarded, loadGuarded } from '../../runner/jobs/guard.ts';
import type { Talk } from '../../view/sequence/talk.ts';
import { hunt } from './hunt.ts';
import { toldIn, type SmallFailure } from './story.ts';
import { serveJob, reportProgress } from '../../runner/jobs/serve-job.ts';
import type { RunFault, RoundProgress } from '../../runner/jobs/job.ts';

/** Code to be searched for a small world in which it fails. */
export interface HuntRequest {
  readonly step: number;
  /** The absolute path of the folder the code is loaded from. */
  readonly code: string;
  /** How many states to look at before giving up. */
  readonly states: number;
}

export interface HuntReport {
  readonly states: number;
  /** Everything was looked at that happens with so many surprises; -1: not even all that happens without. */
  readonly surprises: number;
  readonly found?: SmallFailure;
}

export interface HuntJob {
  readonly request: HuntRequest;
  readonly progress: RoundProgress;
  readonly result: HuntReport | { readonly fault: RunFault };
}

/** As in all worlds here, so that code gets its usual time. */
const FEW = { nodes: 4 };

serveJob<HuntJob>((request) =>
  reportOn(request).catch((error: unknown) => ({ fault: faultOutside(error, request.code) })),
);

async function reportOn({ step, code, states }: HuntRequest): Promise<HuntReport> {
  const createNode = (await loadGuarded(code, STEPS[step - 1]!, FEW.nodes)) as CreateNode<Talk>;
  reportProgress<HuntJob>({ type: 'playing', round: 1 });
  const { failure, ...covered } = hunt(createNode, step, states, (piece) => guarded(FEW, piece));
  return { ...covered, ...(failure && { found: toldIn(failure) }) };
}
