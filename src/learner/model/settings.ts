/** The learner's settings: the value that they went on with from each decision. */
import { readTuning, type Tuning } from '../../course/claims/tuning.ts';
import type { Finding } from './findings.ts';
import type { Flow } from './flow.ts';
import type { Activity, Change } from './record/activity.ts';
import { noteKept, noteSkipped } from './record/decision-activity.ts';

/** Only the settings that are decided. */
export function decidedTuning(findings: readonly Finding[]): Partial<Tuning> {
  const words = findings.flatMap(({ decision, choice }) => (choice ? [decision.flag, ...choice.value.split(' ')] : []));
  return readTuning(words);
}

/** What to store when the learner takes an action that leads from one page of a step to another. */
export function noteGoingOn(activity: Activity, from: Flow, to: Flow): Change {
  const skipped = from.decisions.find(({ decision: { id } }) => to.skipped.includes(id) && !from.skipped.includes(id));
  if (skipped !== undefined) return noteSkipped(activity, skipped.decision);
  const left = from.page === 'decision' ? from.decision : undefined;
  if (left?.isTouched !== true || !from.finished.includes(left.decision.id)) return {};
  return noteKept(activity, left.decision, left.option.value);
}
