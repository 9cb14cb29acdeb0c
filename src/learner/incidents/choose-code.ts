import { isMet } from '../../course/claims/claims.ts';
import { fallbackNote, type Incident, type Remedy } from '../../course/content/incidents.ts';
import { ALL_STEPS } from '../../course/content/steps.ts';
import { runForArguments } from '../../course/scenario/wanted-run.ts';
import { measureRuns } from '../../runner/claims/measure-runs.ts';

/**
 * A page's text is true only for code that shows its symptom and the remedy's outcome. Other code is replaced by the
 * reference solution, with a note. Code that throws is kept, so that the learner sees the error.
 */
export async function chooseIncidentCode(
  incident: Incident,
  remedy: Remedy | undefined,
  code: string,
): Promise<{ code: string; note?: string }> {
  if (code === 'solutions') return { code };
  const stated = remedy === undefined ? [incident] : [incident, remedy];
  const runs = stated.map(({ run, conditions }) => {
    const { request } = runForArguments(run, code);
    return { ...request, step: ALL_STEPS[request.step - 1]!, conditions };
  });
  const measurements = await measureRuns(runs[0]!.code, runs);
  const unmet = stated.find(({ conditions }, index) => {
    const measured = measurements[index]!;
    return 'figures' in measured && !conditions.every((condition, at) => isMet(condition, measured.figures[at]!));
  });
  return unmet === undefined ? { code } : { code: 'solutions', note: fallbackNote(incident, unmet) };
}
