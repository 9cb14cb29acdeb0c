/** Stores the progress through incidents in the learner's activity. */
import type { IncidentProgress, IncidentStorage } from '../../../course/incidents/progress.ts';
import { MAX_VARIANT } from '../../../course/incidents/variants.ts';
import type { ActivityStore } from './activity-store.ts';
import { entriesBelow, write, type Activity, type Change } from './activity.ts';

export function incidentStorage(store: Pick<ActivityStore, 'read' | 'add'>): IncidentStorage {
  return {
    load: (id, variant) => loadIncident(store.read(), id, variant),
    save: (id, progress) => store.add(noteIncident(store.read(), id, progress)),
    startOver(id, variant, stage) {
      const key = `${groupOf(id)}/${variant}`;
      const attempt = attemptAt(store.read(), key) + 1;
      store.add(write(store.read(), 'incidents', { [key]: { attempt, stage } }));
    },
  };
}

export function noteIncident(activity: Activity, id: string, progress: IncidentProgress): Change {
  const { variant, stage, hints, tried, estimated } = progress;
  const key = `${groupOf(id)}/${variant}`;
  const attempt = attemptAt(activity, key);
  const prefix = `${key}/${attempt}`;
  const remedies = Object.entries(tried).map(([letter, result]) => [`${prefix}/${letter}`, result] as const);
  return {
    ...write(activity, 'choices', { [groupOf(id)]: { value: String(variant) } }),
    ...write(activity, 'incidents', { [key]: { attempt, stage } }),
    ...(hints > 0 && write(activity, 'hints', { [prefix]: { count: hints } })),
    ...write(activity, 'remedies', Object.fromEntries(remedies)),
    ...write(activity, 'finished', Object.fromEntries(estimated.map((name) => [`${prefix}/${name}`, {}]))),
  };
}

/** Whether the learner has reached the remedies, in any variant. */
export function isDiagnosed(activity: Activity, id: string): boolean {
  return entriesBelow(activity, 'incidents', groupOf(id)).some(([, { stage }]) => stage === 'remedies');
}

function loadIncident(activity: Activity, id: string, wanted?: number): IncidentProgress | undefined {
  const variant = wanted ?? Number(activity.choices[groupOf(id)]?.value);
  const key = `${groupOf(id)}/${variant}`;
  const entry = activity.incidents[key];
  if (entry === undefined || !Number.isInteger(variant) || variant < 1 || variant > MAX_VARIANT) return undefined;
  const prefix = `${key}/${entry.attempt}`;
  const tried = entriesBelow(activity, 'remedies', prefix);
  return {
    variant,
    stage: entry.stage,
    hints: activity.hints[prefix]?.count ?? 0,
    tried: Object.fromEntries(tried.map(([letter, { time: _time, ...result }]) => [letter, result])),
    estimated: entriesBelow(activity, 'finished', prefix).map(([name]) => name),
  };
}

function attemptAt(activity: Activity, key: string): number {
  return activity.incidents[key]?.attempt ?? 0;
}

/** Incidents share their sections with steps and decisions, which may have the same IDs. */
function groupOf(id: string): string {
  return `incident ${id}`;
}
