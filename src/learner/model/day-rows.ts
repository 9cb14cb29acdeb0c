/** The rows of the course's ending: untuned settings, the learner's, and each change that they have tried. */
import { USUAL_NODES, type Cluster, type DayRow } from '../../course/claims/bad-day.ts';
import { phrasesOf, TUNED_NAMES, UNTUNED, type Tuning } from '../../course/claims/tuning.ts';
import { keyOf, type StoredDay } from './record/day-activity.ts';

/** The learner's cluster. A setting that they have not decided is untuned. */
export function ownCluster(decided: Partial<Tuning>): Cluster {
  return { ...UNTUNED, ...decided, nodes: USUAL_NODES };
}

/** What a cluster is compared with. */
export function baselineOf({ nodes }: Cluster): Cluster {
  return { ...UNTUNED, nodes };
}

/**
 * One row for each of `wanted` and each stored cluster. `days` may include unfinished runs. A wanted cluster shows only
 * the runs of `code`, and any other keeps its latest ones.
 */
export function dayRows(days: readonly StoredDay[], code: string, own: Cluster, wanted: readonly Cluster[]): DayRow[] {
  const clusters = [baselineOf(own), own, ...days.map(({ cluster }) => cluster), ...wanted];
  return [...new Map(clusters.map((cluster) => [keyOf(cluster), cluster]))].map(([key, cluster]) => {
    const ofCluster = days.filter((day) => keyOf(day.cluster) === key);
    const current = ofCluster.find((day) => day.code === code);
    const earlier = current || wanted.some((each) => keyOf(each) === key) ? undefined : ofCluster.at(-1);
    const label = labelOf(cluster, own) + (earlier === undefined ? '' : ', on earlier code');
    return { label, cluster, runs: (current ?? earlier)?.runs ?? [] };
  });
}

function labelOf(cluster: Cluster, own: Cluster): string {
  const size = cluster.nodes === own.nodes ? '' : `, ${cluster.nodes} nodes`;
  if (keyOf(cluster) === keyOf(baselineOf(cluster))) return `Untuned${size}`;
  const changed = TUNED_NAMES.filter((name) => cluster[name] !== own[name]);
  const changes = phrasesOf(Object.fromEntries(changed.map((name) => [name, cluster[name]])));
  return `${changes.length === 0 ? 'Yours' : `With ${changes.join(', ')}`}${size}`;
}
