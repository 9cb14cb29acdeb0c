/** Reads and writes the runs of the course's ending. */
import { DAY_READINGS, dayArguments, isComplete, type Cluster, type DayRow } from '../../../course/claims/bad-day.ts';
import { readTuning, UNTUNED } from '../../../course/claims/tuning.ts';
import { fnvHash } from '../../../platform/text/fnv-hash.ts';
import { write, type Activity, type Change } from './activity.ts';

const PREFIX = 'bad day ';
const MEASURES = DAY_READINGS.map(({ measure }) => measure).join(' ');

export interface StoredDay extends Pick<DayRow, 'cluster' | 'runs'> {
  /** Identifies the code that ran. */
  readonly code: string;
}

export function keyOf(cluster: Cluster): string {
  return dayArguments(cluster).join(' ');
}

/** The oldest comes first. Those of another day, from another release, are left out. */
export function storedDays(activity: Activity): StoredDay[] {
  return Object.entries(activity.runs).flatMap(([key, { code, scenario, measures, runs }]) => {
    if (!key.startsWith(PREFIX) || measures !== MEASURES) return [];
    const words = scenario.split(' ');
    const cluster = { ...UNTUNED, ...readTuning(words), nodes: Number(words[words.indexOf('--nodes') + 1]) };
    return keyOf(cluster) === scenario && isComplete({ label: '', cluster, runs }) ? { code, cluster, runs } : [];
  });
}

export function noteDay(activity: Activity, { code, cluster, runs }: StoredDay): Change {
  const scenario = keyOf(cluster);
  const key = `${PREFIX}${fnvHash(scenario)}/${fnvHash(code)}`;
  return write(activity, 'runs', { [key]: { code, scenario, measures: MEASURES, runs } });
}
