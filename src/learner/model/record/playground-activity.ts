/** Stores a playground's rows and dares in the learner's activity. */
import type { ActivityStore } from './activity-store.ts';
import { entriesBelow, write, type Activity, type Change, type Entry } from './activity.ts';
import type { Row } from './playground-row.ts';

/** What a visitor keeps across a reload. Only the playground knows the dares' names. */
export interface Progress {
  readonly rows: readonly Row[];
  readonly met: readonly string[];
  readonly skipped: readonly string[];
  readonly showsAll: boolean;
}

export interface PlaygroundStorage {
  load(): Progress;
  /** Stores the change from `before` to `now`. Every row has its ID. */
  save(before: Progress, now: Progress): void;
  /** Calls the listener when something else may have changed what is stored. */
  onChange(listener: () => void): void;
}

/** Showing all controls is stored like a dare that was met. */
const SHOWS_ALL = 'all-controls';

export function playgroundStorage(
  store: Pick<ActivityStore, 'read' | 'add'>,
  id: string,
  onChange: PlaygroundStorage['onChange'],
): PlaygroundStorage {
  return {
    onChange,
    load: () => loadPlayground(store.read(), id),
    save: (before, now) => store.add(notePlayground(store.read(), id, before, now)),
  };
}

export function loadPlayground(activity: Activity, id: string): Progress {
  const dares = entriesBelow(activity, 'dares', id);
  const inState = (wanted: string): string[] => dares.filter(([, { state }]) => state === wanted).map(([dare]) => dare);
  return {
    rows: entriesBelow(activity, 'rows', id).flatMap(([key, { row }]) => (row ? [{ ...row, id: key }] : [])),
    met: inState('met').filter((dare) => dare !== SHOWS_ALL),
    skipped: inState('skipped'),
    showsAll: inState('met').includes(SHOWS_ALL),
  };
}

/** Writes only what has changed since `before`, so erasing removes no row that the visitor has not seen. */
export function notePlayground(activity: Activity, id: string, before: Progress, now: Progress): Change {
  const rows: Record<string, Omit<Entry<'rows'>, 'time'>> = {};
  for (const { id: key } of before.rows) rows[`${id}/${key}`] = {};
  for (const { id: key, ...row } of now.rows) {
    if (before.rows.some((each) => each.id === key)) delete rows[`${id}/${key}`];
    else rows[`${id}/${key}`] = { row };
  }
  const dares: Record<string, Omit<Entry<'dares'>, 'time'>> = {};
  for (const dare of before.skipped) if (!now.skipped.includes(dare)) dares[`${id}/${dare}`] = { state: 'open' };
  for (const dare of now.skipped) if (!before.skipped.includes(dare)) dares[`${id}/${dare}`] = { state: 'skipped' };
  for (const dare of [...now.met, ...(now.showsAll ? [SHOWS_ALL] : [])]) dares[`${id}/${dare}`] = { state: 'met' };
  return { ...write(activity, 'rows', rows), ...write(activity, 'dares', dares) };
}
