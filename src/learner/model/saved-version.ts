/** What Undo's list says about a saved version of a step. */
import type { Step } from '../../course/content/step.ts';
import type { Activity } from './record/activity.ts';
import { passingVersions } from './record/step-activity.ts';
import type { Written } from './standing.ts';

export type VersionKind = 'starter' | 'reference' | 'passes' | 'fails' | 'untested';

export const VERSION_KINDS: Readonly<Record<VersionKind, string>> = {
  starter: 'the starter, with none of your code',
  reference: 'the reference solution',
  passes: 'your code, which passed its tests',
  fails: 'your code, which fails its tests',
  untested: 'your code, with no pass on record',
};

/** What is known without running the tests. */
export function kindOfVersion(
  activity: Activity,
  step: Step,
  { file, source }: Pick<Written, 'file' | 'source'>,
): VersionKind {
  if (file === 'starter' || file === 'reference') return file;
  return passingVersions(activity, step).some((pass) => pass.source === source) ? 'passes' : 'untested';
}

/** `index` counts from the latest pass. */
export function namePassingVersion(index: number): string {
  return `${index === 0 ? 'your last' : 'an earlier'} version that passed`;
}
