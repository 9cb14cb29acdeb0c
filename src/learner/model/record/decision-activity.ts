/** Reads and writes the runs of a decision. Each set says which code and which scenario it came from. */
import type { Decision } from '../../../course/claims/decision.ts';
import type { Figure } from '../../../course/claims/measures.ts';
import { fnvHash } from '../../../platform/text/fnv-hash.ts';
import { entriesBelow, write, type Activity, type Change, type Entry } from './activity.ts';
import { finishedExperiments } from './step-activity.ts';
import { stepAt } from '../../../course/content/course-steps.ts';

export type Runs = Omit<Entry<'runs'>, 'time'>;

export function runsKey(decision: string, value: string, origin: string): string {
  return `${groupOf(decision, value)}/${fnvHash(origin)}`;
}

function groupOf(decision: string, value: string): string {
  return `${decision} ${encodeURIComponent(value)}`;
}

export function describeRuns(
  decision: Decision,
  value: string,
  code: string,
  runs: readonly (readonly Figure[])[],
): Runs {
  const measures = decision.goals.map(({ condition: { measure, round } }) => `${measure}@${round ?? 'end'}`).join(' ');
  return { code, scenario: [...decision.run, decision.flag, value].join(' '), measures, runs };
}

export function haveSameOrigin(a: Runs, b: Runs): boolean {
  return a.code === b.code && a.scenario === b.scenario && a.measures === b.measures;
}

/** The latest come first. */
export function storedRuns(activity: Activity, { id }: Decision, value: string): Runs[] {
  return entriesBelow(activity, 'runs', groupOf(id, value))
    .map(([, runs]) => runs)
    .toReversed();
}

export function noteRuns(activity: Activity, { id }: Decision, byValue: ReadonlyMap<string, Runs>): Change {
  const entries = [...byValue].map(([value, runs]) => [runsKey(id, value, runs.code + runs.scenario), runs] as const);
  return write(activity, 'runs', Object.fromEntries(entries));
}

/** The value that the learner went on with. Releases up to 0.7.0 did not store it. */
export function keptValue({ choices }: Activity, { id }: Decision): string | undefined {
  return choices[`${id}/kept`]?.value;
}

export function noteKept(activity: Activity, { id }: Decision, value: string): Change {
  return write(activity, 'choices', { [`${id}/kept`]: { value } });
}

/** Whether the learner has ever met the decision's goals with the value that was selected. */
export function hasWon(activity: Activity, { id, run }: Decision): boolean {
  return finishedExperiments(activity, stepAt(Number(run[0]))).includes(id);
}

/** Whether the learner has skipped the decision, and has not won it since. */
export function isSkipped(activity: Activity, decision: Decision): boolean {
  return `${decision.id}/skipped` in activity.choices && !hasWon(activity, decision);
}

export function noteSkipped(activity: Activity, { id }: Decision): Change {
  return write(activity, 'choices', { [`${id}/skipped`]: { value: '' } });
}
