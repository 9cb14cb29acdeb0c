/**
 * What a learner has done, apart from their current code. It is a state-based CRDT, like step 03's store: each entry
 * has a key, and of two entries with one key the greater wins. Merging is therefore commutative, associative and
 * idempotent. Keys are made of IDs, never of titles. A key's first segment names its group.
 */
import * as v from 'valibot';
import { Row } from './playground-row.ts';
import { STAGES } from '../../../course/incidents/progress.ts';
import { Count, Finite, listOf, validEntries, type Shape } from '../../../platform/schema.ts';

/** How many entries a group keeps, unless its section says otherwise. The oldest go first. */
const MAX_ENTRIES = 500;
const MAX_PASSING_VERSIONS = 5;
const MAX_RUNS_OF_A_VALUE = 3;

function entries<Fields extends v.ObjectEntries>(fields: Fields) {
  return validEntries(v.object({ ...fields, time: Finite }));
}

export const Figures = listOf(v.union([v.number(), v.string()]));

export const Activity = v.object({
  /** `STEP/COPY`: the learner's own code that last passed in each copy of the workshop. */
  passes: entries({ source: v.string() }),
  /** `STEP/guess` or `STEP/review`: a letter, or a sentence. */
  guesses: entries({ answer: v.string() }),
  /** `STEP/GAP` or `INCIDENT/VARIANT/ATTEMPT`: how many hints were shown. */
  hints: entries({ count: Count }),
  /** `STEP/EXPERIMENT` or `INCIDENT/VARIANT/ATTEMPT/QUESTION`. */
  finished: entries({}),
  /**
   * `DECISION`: the selected value. `DECISION/kept`: the one that the learner went on with. `DECISION/skipped`: empty.
   * `INCIDENT`: the variant that was open last.
   */
  choices: entries({ value: v.string() }),
  /**
   * `DECISION VALUE/ORIGIN` or `bad day CLUSTER/ORIGIN`: the figures of each run. Earlier releases stored neither
   * scenario nor measures.
   */
  runs: entries({ code: v.string(), scenario: v.string(), measures: v.optional(v.string()), runs: listOf(Figures) }),
  /** `INCIDENT/VARIANT`. Starting over begins the next attempt. */
  incidents: entries({ attempt: Count, stage: v.picklist(STAGES) }),
  /** `INCIDENT/VARIANT/ATTEMPT/LETTER`. The baseline is the incident's own figures, which identify the code. */
  remedies: entries({ baseline: v.string(), scenario: v.optional(v.string()), figures: listOf(v.string()) }),
  /** `cluster`: the latest estimate. */
  estimates: entries({
    code: v.string(),
    size: v.optional(v.object({ nodes: Finite, writes: Finite, bandwidth: Finite })),
    paragraphs: listOf(v.string()),
  }),
  /** `PLAYGROUND/ID`. An erased row leaves a tombstone, so that another copy cannot bring it back. */
  rows: entries({ row: v.optional(Row) }),
  /** `PLAYGROUND/DARE`. */
  dares: entries({ state: v.picklist(['open', 'skipped', 'met']) }),
});
export type Activity = Shape<typeof Activity>;
export type Section = keyof Activity;
export type Entry<S extends Section> = Activity[S][string];
/** Some entries, to be merged into an activity. */
export type Change = Partial<Activity>;

interface Rule<S extends Section> {
  /** The entry with the higher rank wins, and then the later one. */
  readonly rank?: (entry: Entry<S>) => number;
  readonly limit?: number;
  /** A submission leaves it out. */
  readonly isPrivate?: true;
  /** It can be computed again, so it goes first when storage is full. */
  readonly isResult?: true;
}

const RULES: { readonly [S in Section]: Rule<S> } = {
  passes: { limit: MAX_PASSING_VERSIONS },
  guesses: { isPrivate: true },
  hints: { rank: ({ count }) => count, isPrivate: true },
  finished: {},
  choices: {},
  runs: { limit: MAX_RUNS_OF_A_VALUE, isResult: true },
  incidents: { rank: ({ attempt, stage }) => attempt * STAGES.length + STAGES.indexOf(stage) },
  remedies: { isResult: true },
  estimates: {},
  rows: { rank: ({ row }) => (row === undefined ? 2 : Number(row.isUnfinished !== true)), isResult: true },
  dares: { rank: ({ state }) => Number(state === 'met') },
};
const SECTIONS = Object.keys(RULES) as Section[];

export const NO_ACTIVITY: Activity = v.parse(Activity, {});

/** Returns `activity` itself if `change` adds nothing to it. */
export function mergeActivity(activity: Activity, change: Change): Activity {
  const merged = SECTIONS.map((name) => [name, mergeSection(name, activity[name], change[name])] as const);
  const isSame = merged.every(([name, section]) => section === activity[name]);
  return isSame ? activity : (Object.fromEntries(merged) as Activity);
}

function mergeSection<S extends Section>(name: S, ours: Activity[S], theirs: Activity[S] | undefined): Activity[S] {
  if (theirs === undefined || theirs === ours) return ours;
  const { rank = () => 0, limit = MAX_ENTRIES }: Rule<S> = RULES[name];
  const before = new Map(Object.entries(ours) as [string, Entry<S>][]);
  const merged = new Map(before);
  for (const [key, entry] of Object.entries(theirs) as [string, Entry<S>][]) {
    const own = merged.get(key);
    if (own === entry) continue;
    const isNewer = own === undefined || (rank(entry) - rank(own) || entry.time - own.time || tieBreak(entry, own)) > 0;
    if (isNewer) merged.set(key, entry);
  }
  const oldestFirst = [...merged].sort(([keyA, a], [keyB, b]) => a.time - b.time || (keyA < keyB ? -1 : 1));
  const sizes = new Map<string, number>();
  for (const [key] of oldestFirst.toReversed()) {
    const group = key.split('/')[0]!;
    sizes.set(group, (sizes.get(group) ?? 0) + 1);
    if (sizes.get(group)! > limit) merged.delete(key);
  }
  if ([...merged].every(([key, entry]) => before.get(key) === entry)) return ours;
  return Object.fromEntries(oldestFirst.filter(([key]) => merged.has(key))) as Activity[S];
}

function tieBreak(a: object, b: object): number {
  const [textA, textB] = [canonical(a), canonical(b)];
  return textA === textB ? 0 : textA > textB ? 1 : -1;
}

/** JSON with sorted keys, so that equal entries have equal text. */
function canonical(entry: object): string {
  return JSON.stringify(entry, (_, value: unknown) => {
    if (typeof value !== 'object' || value === null || Array.isArray(value)) return value;
    return Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1)));
  });
}

/**
 * The change that writes these entries, leaving out those that `activity` already has. Each gets the clock's time, but
 * always a later one than its group has, so that another computer's fast clock cannot block it.
 */
export function write<S extends Section>(
  activity: Activity,
  name: S,
  values: Readonly<Record<string, Omit<Entry<S>, 'time'>>>,
): Change {
  const known = new Map<string, { readonly time: number }>(Object.entries(activity[name]));
  const written = Object.entries(values).flatMap(([key, value], index) => {
    const own = known.get(key);
    if (own !== undefined && canonical(own) === canonical({ ...value, time: own.time })) return [];
    const times = [...known].filter(([each]) => each.split('/')[0] === key.split('/')[0]).map(([, { time }]) => time);
    return [[key, { ...value, time: Math.max(Date.now(), ...times.map((time) => time + 1)) + index }] as const];
  });
  return written.length === 0 ? {} : { [name]: Object.fromEntries(written) };
}

/** The entries below `prefix`, by the rest of their keys. The oldest comes first. */
export function entriesBelow<S extends Section>(activity: Activity, name: S, prefix: string): [string, Entry<S>][] {
  return (Object.entries(activity[name]) as [string, Entry<S>][])
    .filter(([key]) => key.startsWith(`${prefix}/`))
    .map(([key, entry]) => [key.slice(prefix.length + 1), entry]);
}

export function withoutPrivate(activity: Activity): Activity {
  return without(activity, 'isPrivate');
}

export function withoutResults(activity: Activity): Activity {
  return without(activity, 'isResult');
}

function without(activity: Activity, property: 'isPrivate' | 'isResult'): Activity {
  const emptied = SECTIONS.filter((name) => RULES[name][property] === true).map((name) => [name, {}] as const);
  return { ...activity, ...Object.fromEntries(emptied) };
}
