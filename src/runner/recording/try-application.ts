/** Plays the learner's own moves on one of step 10's applications. It runs in a child process or a browser worker. */
import { applicationIn } from '../../course/content/applications.ts';
import { APPLICATIONS_STEP } from '../../course/content/course-steps.ts';
import { readPartialStep } from '../../course/source/partial-step.ts';
import { withoutWorld } from '../../host/node/forbid-globals.ts';
import { EndlessError } from '../../host/failure/endless.ts';
import { faultFrame, type ReplicaFrame } from '../../recording/replicas/frame.ts';
import { OBVIOUS_DESIGNS } from '../../sim/clients/obvious.ts';
import { USE_COUNTERS, type Move } from '../../sim/histories/history.ts';
import type { Runtime } from '../jobs/runtime.ts';

export interface TryJob {
  readonly request: { readonly code: string; readonly gap: string; readonly moves: readonly Move[] };
  readonly progress: never;
  /** While the gap is unwritten, the obvious design runs instead. */
  readonly result: { readonly frame: ReplicaFrame; readonly isObvious: boolean };
}

export async function tryApplication(
  runtime: Runtime,
  { code, gap, moves }: TryJob['request'],
): Promise<TryJob['result']> {
  const application = applicationIn(gap)!;
  const isObvious =
    readPartialStep(runtime.files, code, APPLICATIONS_STEP)?.open.some(({ name }) => name === gap) === true;
  try {
    const own = isObvious ? {} : { [gap]: runtime.loadIsolated(code, APPLICATIONS_STEP, gap) };
    const play = (): ReplicaFrame => application.frameAfter({ ...OBVIOUS_DESIGNS, ...own }, moves);
    return { isObvious, frame: withoutWorld(() => runtime.stopIfEndless(runtime.patience(), play), USE_COUNTERS) };
  } catch (error) {
    const verdict =
      error instanceof EndlessError
        ? `Your code ${error.message}.`
        : 'Your file does not load. The test result says why.';
    return { isObvious, frame: faultFrame(verdict) };
  }
}
