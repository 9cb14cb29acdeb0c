import { ACTIVITY_IN_ZIP, type Learner } from '../../../src/course/content/submission-record.ts';
import { packSteps, type HandIn } from './pack.ts';
import { activityForZip } from '../../../src/learner/model/record/activity-file.ts';
import { catchUpHistory } from '../../../src/learner/progress/catch-up-history.ts';
import { activityIn } from '../../../src/learner/progress/folder-activity.ts';

/** Packs the part of the learner's record that a submission may have. */
export function packRecord(root: string, learner: Learner): HandIn & { readonly hasActivity: boolean } {
  const activity = activityForZip(activityIn(root).read());
  const beside: Record<string, string> = activity === undefined ? {} : { [ACTIVITY_IN_ZIP]: activity };
  return { ...packSteps(root, catchUpHistory(root), learner, beside), hasActivity: activity !== undefined };
}
