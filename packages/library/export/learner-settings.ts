/** What an export takes from the learner's record. It is plain data, so that a page can send it to a worker. */
import type { DayRow } from '../../../src/course/claims/bad-day.ts';
import { indexOfStep, STORE_STEP } from '../../../src/course/content/course-steps.ts';
import type { Whereabouts } from '../../../src/learner/model/course-map.ts';
import { baselineOf, ownCluster } from '../../../src/learner/model/day-rows.ts';
import { findingsOf } from '../../../src/learner/model/findings.ts';
import { keyOf, storedDays } from '../../../src/learner/model/record/day-activity.ts';
import { decidedTuning } from '../../../src/learner/model/settings.ts';

export interface LearnerSettings {
  /** Each decided value, by the flag of `play` that its decision is about. */
  readonly decided: Readonly<Record<string, string>>;
  /** The ending's runs of these settings on this code, and the untuned ones. Undefined if they were not made. */
  readonly days?: { readonly tuned: DayRow; readonly untuned: DayRow } | undefined;
}

export const NO_SETTINGS: LearnerSettings = { decided: {} };

export function learnerSettings(learner: Pick<Whereabouts, 'decisions' | 'activity' | 'files'>): LearnerSettings {
  const [activity, files] = [learner.activity(), learner.files()];
  const findings = findingsOf(learner.decisions(), activity, files);
  const decided = findings.flatMap(({ decision, choice }) => (choice ? [[decision.flag, choice.value] as const] : []));
  const own = ownCluster(decidedTuning(findings));
  const code = files[indexOfStep(STORE_STEP.number)]!.codeId();
  const [tuned, untuned] = [own, baselineOf(own)].map((cluster) =>
    storedDays(activity).find((day) => day.code === code && keyOf(day.cluster) === keyOf(cluster)),
  );
  const isCompared = tuned !== undefined && untuned !== undefined && keyOf(own) !== keyOf(untuned.cluster);
  const days = isCompared
    ? { tuned: { ...tuned, label: 'Tuned' }, untuned: { ...untuned, label: 'Untuned' } }
    : undefined;
  return { decided: Object.fromEntries(decided), days };
}
