/** The picture in an export's README. */
import { CLUSTER_STEP } from '../../../src/course/content/course-steps.ts';
import { standardScenario } from '../../../src/course/content/step-runs.ts';
import { Refusal } from '../../../src/platform/refusal.ts';
import { record } from '../../../src/runner/recording/record.ts';
import type { Recording } from '../../../src/recording/recording.ts';
import { movingSvg } from '../../../src/terminal-viewer/export.ts';

export class SimulationError extends Refusal {}

/** An animation of the last step's simulation on the folder `code`. It also shows that the steps work together. */
export async function recordAnimation(code: string, onBusy: () => void): Promise<string> {
  const step = CLUSTER_STEP;
  const request = { step: step.number, code, scenario: standardScenario(step), trace: false };
  const { film, fault } = await record(request, onBusy);
  if (film === undefined || fault !== undefined)
    throw new SimulationError(`the simulation of your code failed: ${fault?.sentence}`);
  return movingSvg(film, { round: eventfulRound(film) });
}

/** The round with the most state changes. */
function eventfulRound({ changes, frames }: Recording): number {
  const counts = frames.map(() => 0);
  for (const round of changes.rounds) counts[round]!++;
  return counts.indexOf(Math.max(...counts));
}
