/** The versions of the learner's own code that last passed, which `undo` restores like backups. */
import { ALL_STEPS, indexOfStep } from '../../course/content/course-steps.ts';
import { fileOf, labelOf, type Step } from '../../course/content/step.ts';
import { passingVersions } from '../model/record/step-activity.ts';
import { activityIn } from './folder-activity.ts';
import { replace, type Change } from './replace-files.ts';
import { lookAt } from './written-files.ts';
import { namePassingVersion } from '../model/saved-version.ts';

export interface PassingVersion {
  /** What `undo` takes, such as `passed-02`. Older versions from other copies are `passed-02.2` and so on. */
  readonly name: string;
  /** Such as `your last version that passed`. */
  readonly title: string;
  readonly step: Step;
  readonly source: string;
  /** Zero if it is unknown. */
  readonly time: number;
}

/** Those that differ from the step files. */
export function restorablePasses(root: string): PassingVersion[] {
  const activity = activityIn(root).read();
  const files = lookAt(root, 'steps');
  return ALL_STEPS.flatMap((step) =>
    passingVersions(activity, step)
      .map((version, index) => ({
        ...version,
        step,
        title: namePassingVersion(index),
        name: `passed-${labelOf(step.number)}${index === 0 ? '' : `.${index + 1}`}`,
      }))
      .filter(
        ({ source }) =>
          source !== files[indexOfStep(step.number)]!.source || files[indexOfStep(step.number)]!.isCaughtUp,
      ),
  );
}

export function restorePass(root: string, { step, source }: PassingVersion, now: Date): Change {
  const history = new Map([[fileOf(step), { caughtUp: false }]]);
  return replace(root, [step], () => source, now, { why: 'restoring a passing version' }, { history });
}
