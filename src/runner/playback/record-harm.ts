/** Chooses the run to draw below a failing test. Both editions use it. */
import { ALL_STEPS } from '../../course/content/steps.ts';
import type { RunRequest } from '../../course/scenario/wanted-run.ts';
import { harmIn } from '../../recording/story/harm.ts';
import type { RunRecording } from './record-run.ts';

/** Returns the first run that the code harms, of the requested one and the step's stress runs, or else the former. */
export async function recordHarm<R extends RunRecording>(
  request: RunRequest,
  record: (request: RunRequest) => Promise<R>,
): Promise<R> {
  const { improves, stressRuns = [] } = ALL_STEPS[request.step - 1]!;
  const standard = await record(request);
  if (harmIn(standard, improves) !== undefined) return standard;
  for (const { condition, ...changes } of stressRuns) {
    const recording = await record({ ...request, scenario: { ...request.scenario, ...changes } });
    // An error in the first round leaves nothing to draw.
    if (recording.fault !== undefined && recording.fault.round <= 1) continue;
    if (harmIn(recording, improves) !== undefined) return { ...recording, condition };
  }
  return standard;
}
