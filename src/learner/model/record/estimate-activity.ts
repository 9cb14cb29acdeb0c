/** Reads and writes the learner's latest estimate for a cluster. */
import { CLUSTER_STEP, indexOfStep } from '../../../course/content/course-steps.ts';
import type { ClusterSize } from '../cluster-size.ts';
import type { Written } from '../standing.ts';
import { write, type Activity, type Change } from './activity.ts';

/** Its paragraphs, and one more if it is from other code. */
export function estimateIn({ estimates: { cluster } }: Activity, files: readonly Written[]): readonly string[] {
  if (cluster === undefined) return [];
  if (cluster.code === codeIn(files)) return cluster.paragraphs;
  return [
    ...cluster.paragraphs,
    'This estimate is out of date, because your code has changed since. To refresh it, submit the same figures again.',
  ];
}

export function noteEstimate(
  activity: Activity,
  files: readonly Written[],
  size: ClusterSize,
  paragraphs: readonly string[],
): Change {
  return write(activity, 'estimates', { cluster: { code: codeIn(files) ?? '', size, paragraphs } });
}

function codeIn(files: readonly Written[]): string | undefined {
  return files[indexOfStep(CLUSTER_STEP.number)]?.codeId();
}
