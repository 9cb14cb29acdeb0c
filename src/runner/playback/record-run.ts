/** Turns a request into a recording of untrusted code. It runs in a child process or a browser worker. */
import { ALL_STEPS, viewsOf } from '../../course/content/steps.ts';
import { asksForVariant, runTitle, unwrittenNote } from '../../course/scenario/variant.ts';
import type { RunRequest } from '../../course/scenario/wanted-run.ts';
import type { CreateNode } from '../../gossip/types.ts';
import type { Recording } from '../../recording/recording.ts';
import { Session, type SessionOptions } from '../../recording/session.ts';
import { Flood } from '../jobs/flood.ts';
import { faultOf, faultOutside, guarded, hasDecay, loadGuarded } from '../jobs/guard.ts';
import type { RunFault } from '../jobs/job.ts';

export interface RecordOptions extends Partial<Pick<SessionOptions, 'view' | 'animated' | 'listener'>> {
  /** Loads published nodes that replace a withheld solution. */
  readonly loadDemo?: () => CreateNode;
  /** Called before the first round and after each one. Returning a fault stops the run. */
  readonly onRound: (session: Session, round: number) => RunFault | void;
}

export interface RunRecording extends Recording {
  readonly fault?: RunFault;
  /** How the run differs from the one that was requested. */
  readonly note?: string;
}

export async function recordRun(request: RunRequest, options: RecordOptions): Promise<RunRecording> {
  const { scenario, code, key, whole, minRounds } = request;
  const { nodes, fanout, decay, writes } = scenario;
  const step = ALL_STEPS[request.step - 1]!;
  const views = viewsOf(step, scenario);
  const flood = new Flood(scenario);
  const size = { nodes, step: step.number, fanout, keys: writes.length };
  let createNode: CreateNode;
  const session = new Session(
    {
      scenario,
      key,
      minRounds,
      view: views.find((view) => view === options.view) ?? views[0]!,
      features: step.features,
      title: step.title,
      animated: options.animated,
      // A run about membership is not over just because its writes have converged.
      endsEarly: whole !== true && views[0] !== 'beliefs',
      listener(event) {
        flood.listen(event);
        options.listener?.(event);
      },
      guard: (body) => guarded({ ...size, accused: flood.accused.size }, body),
      describeError: (error, simulation) =>
        faultOf(error, simulation, code, step.entry === 'picker' ? 'selectPeers' : 'handle'),
    },
    (setup) => createNode(setup),
  );
  try {
    createNode = options.loadDemo?.() ?? (await loadGuarded(code, step, nodes));
    const isWritten = !asksForVariant(step, decay) || hasDecay(createNode, decay);
    const labels = { title: runTitle(step, decay, isWritten), note: isWritten ? undefined : unwrittenNote(decay) };
    for (let round = 0; ; round = session.record(round + 1)) {
      const { isOver } = session;
      const stop = options.onRound(session, round) ?? undefined;
      if (isOver || stop) return { fault: stop, ...session.recording, ...labels };
    }
  } catch (error) {
    return { ...session.recording, fault: faultOutside(error, code) };
  }
}
