/** Chooses the run to draw below a failing test. Both editions use it. */
import { stepAt } from '../../course/content/course-steps.ts';
import type { RunRequest } from '../../course/scenario/wanted-run.ts';
import type { Recording } from '../../recording/recording.ts';
import { harmIn } from '../../recording/story/harm.ts';

/**
 * Returns the first of the step's stress runs that the code harms. It returns `request` if there is none, or if that
 * run is harmed too, because the stress is then not the cause. `tryRun` need not record any motion.
 */
export async function chooseHarmedRun(
  request: RunRequest,
  tryRun: (request: RunRequest) => Promise<Recording>,
): Promise<RunRequest> {
  const { improves, stressRuns = [] } = stepAt(request.step);
  for (const { condition, ...changes } of stressRuns) {
    const stressed = { ...request, condition, scenario: { ...request.scenario, ...changes } };
    const recording = await tryRun(stressed);
    // An error in the first round leaves nothing to draw.
    if (recording.fault !== undefined && recording.fault.round <= 1) continue;
    if (harmIn(recording, improves) === undefined) continue;
    return harmIn(await tryRun(request), improves) === undefined ? stressed : request;
  }
  return request;
}
