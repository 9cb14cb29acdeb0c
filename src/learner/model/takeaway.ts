/** Chooses the takeaway for a pass or a milestone, and adds what was measured on the learner's code. */
import { describeCost, type Application } from '../../course/content/applications.ts';
import type { Takeaway } from '../../course/content/takeaways.ts';
import type { Recording } from '../../recording/recording.ts';
import { describeGrowth } from '../../recording/story/gain.ts';
import { pendingExperiment, type Flow } from './flow.ts';
import type { Phase } from './phase.ts';
import { describeChoice } from '../../course/claims/trade-off.ts';

export interface Achievement {
  readonly phase: Phase['kind'];
  readonly flow: Flow;
  /** The takeaway in the step's lesson. */
  readonly ofLesson: Takeaway | undefined;
  /** In step 10, the application whose run is shown. */
  readonly application?: Application | undefined;
  /** That run or the step's standard one, once it has been recorded. */
  readonly recording?: Recording | undefined;
}

export function takeawayFor({ phase, flow, ofLesson, application, recording }: Achievement): Takeaway | undefined {
  const ofMilestone = application ? { headline: `Your ${application.name} passes.`, points: [] } : ofLesson?.milestone;
  const takeaway = phase === 'milestone' ? ofMilestone : ofLesson;
  if (takeaway === undefined || pendingExperiment(flow) !== undefined) return undefined;
  const result = recording && (application ? describeCost(application, recording) : describeGrowth(recording));
  const measured = [
    { label: 'Yours', text: describeDecision(flow) },
    { label: 'Result', text: result },
  ].flatMap(({ label, text }) => (text === undefined ? [] : { label, text }));
  return { ...takeaway, points: [...takeaway.points, ...measured] };
}

/** What the step's own decision did, unless the learner has skipped it. */
function describeDecision({ decisions: [page], finished }: Flow): string | undefined {
  if (page?.isTouched !== true || !finished.includes(page.decision.id)) return undefined;
  return describeChoice(page.trials, page.option);
}
