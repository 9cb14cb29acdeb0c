/** Saved work. Each item has its own key and is read afresh, so that a tab never writes back stale data. */
import * as v from 'valibot';
import { restoreComments } from '../../src/course/source/withheld-comments.ts';
import { resemblesAttempt } from '../../src/course/source/resembles-attempt.ts';
import { lessons } from 'generated:page';
import type { Step } from '../../src/course/content/steps.ts';
import type { Files, Lesson } from '../protocol.ts';
import { byId } from './dom.ts';
import { decodeItem, encodeItem, sameTypeAs, STORAGE_PREFIX } from '../../src/platform/storage-item.ts';
import { Backups, Snapshot, Work } from './stored-items.ts';

export const OTHER_FILES = 'other-files';

const unsaved = new Map<string, unknown>();
/** Damaged items, and items from a newer format, are never overwritten. */
const unreadable = new Set<string>();
/** Items that were replaced without a stored backup. What is stored for them is the only durable copy. */
const withoutBackup = new Set<string>();

export function load<T>(key: string, fallback: T, schema: v.GenericSchema<unknown, T> = sameTypeAs(fallback)): T {
  if (unsaved.has(key)) return unsaved.get(key) as T;
  try {
    const text = localStorage.getItem(STORAGE_PREFIX + key);
    if (text === null) return fallback;
    const value = decodeItem(schema, text);
    if (value !== undefined) return value;
    unreadable.add(key);
  } catch {
    // Storage is blocked, which the first save reports.
  }
  updateWarning();
  return fallback;
}

export function remove(key: string): void {
  unsaved.delete(key);
  try {
    localStorage.removeItem(STORAGE_PREFIX + key);
  } catch {
    // Storage is blocked, so it holds no such item.
  }
}

export function save(key: string, value: unknown): void {
  unsaved.set(key, value);
  try {
    if (!unreadable.has(key) && !withoutBackup.has(key)) {
      localStorage.setItem(STORAGE_PREFIX + key, encodeItem(value));
      unsaved.delete(key);
    }
  } catch {
    // The value stays in memory, and the warning says so.
  }
  updateWarning();
}

/** Every readable item, by key. */
export function allItems(): Record<string, unknown> {
  const keys = [...unsaved.keys()];
  try {
    const ours = Object.keys(localStorage).filter((key) => key.startsWith(STORAGE_PREFIX));
    keys.push(...ours.map((key) => key.slice(STORAGE_PREFIX.length)));
  } catch {
    // Without storage, every item is among the unsaved ones.
  }
  const items = keys.map((key) => [key, load<unknown>(key, undefined, v.unknown())] as const);
  return Object.fromEntries(items.filter(([key]) => unsaved.has(key) || !unreadable.has(key)));
}

function updateWarning(): void {
  const cause =
    unreadable.size > 0
      ? 'Some saved work is damaged or from a newer version, and was left untouched.'
      : 'Browser storage is unavailable or full.';
  const warning = `${cause} Changes may not be saved: use Download before you close this tab.`;
  byId('warning').textContent = unsaved.size + unreadable.size > 0 ? warning : '';
}

export function hasUnsavedWork(): boolean {
  return lessons.some(({ path }) => unsaved.has(path));
}

export function workOn({ path, starter }: Lesson): Work {
  return load<Work>(path, { source: starter, caughtUp: false }, Work);
}

/** A catch-up ends if the learner puts their own attempt back, which the grader recognizes too. */
export function isCaughtUp(lesson: Lesson): boolean {
  const { source, caughtUp, attempt } = workOn(lesson);
  if (!caughtUp || attempt === undefined || lesson.solution === undefined) return caughtUp;
  return !resemblesAttempt(lesson.number, source, attempt, [lesson.solution, ...lesson.references]);
}

/** Saves a step, and notes when its code last changed. */
export function saveWork(lesson: Lesson, work: Work, time = Date.now()): void {
  if (work.source !== workOn(lesson).source) save(editTimeKey(lesson), time);
  save(lesson.path, work);
}

export function editTimeKey({ number }: Lesson): string {
  return `edited:${number}`;
}

function seenStarters({ number }: Lesson): string[] {
  return load(`starters:${number}`, [], v.array(v.string()));
}

/** The next build may not know this starter, and merging a correction needs it as the base. */
export function rememberStarter(lesson: Lesson): void {
  const seen = seenStarters(lesson);
  if (!seen.includes(lesson.starter)) save(`starters:${lesson.number}`, [lesson.starter, ...seen]);
}

/** Every known version of a step's starter, the current one first. `source` supplies any withheld comments. */
export function startersOf(lesson: Lesson, source = ''): string[] {
  const published = lesson.starters.map((starter) => restoreComments(starter, source));
  return [...new Set([lesson.starter, ...seenStarters(lesson), ...published])];
}

export function isStarter(lesson: Lesson, source: string): boolean {
  return startersOf(lesson, source).includes(source);
}

export function lessonOf({ number }: Step): Lesson {
  return lessons[number - 1]!;
}

export function lessonAt(path: string): Lesson | undefined {
  return lessons.find((lesson) => lesson.path === path);
}

/** An optional step counts in the preview of the points only once it is started. */
export function isPreviewed(lesson: Lesson): boolean {
  return lesson.optional !== true || workOn(lesson).source !== lesson.starter;
}

export function unreadableSteps(): Lesson[] {
  return lessons.filter(({ path }) => unreadable.has(path));
}

/** Imported helper files, which the page keeps but cannot edit. */
export function otherFiles(): Snapshot {
  return load<Snapshot>(OTHER_FILES, {}, Snapshot);
}

export function allWork(): Snapshot {
  return { ...otherFiles(), ...Object.fromEntries(lessons.map((lesson) => [lesson.path, workOn(lesson)])) };
}

export function currentFiles(): Files {
  return Object.fromEntries(Object.entries(allWork()).map(([path, { source }]) => [path, source]));
}

export function backups(): Backups {
  return load('backups', [], Backups);
}

/** A saved page offers its work only once, so Undo keeps whatever the learner declines. */
export function keepDeclinedWork(steps: Snapshot): void {
  save('backups', [{ reason: 'import', time: Date.now(), steps, isDeclined: true }, ...backups()]);
}

/**
 * Replaces steps, and the set of other files if given, after backing them up. `basis` is the code that the decision was
 * based on. If that has changed since, nothing is replaced, and the result is false.
 */
export function replaceWork(reason: string, basis: Files, changes: Snapshot, others?: Snapshot): boolean {
  if (JSON.stringify(basis) !== JSON.stringify(currentFiles())) return false;
  const affected = lessons.filter(({ path }) => path in changes);
  const steps = Object.fromEntries(affected.map((lesson) => [lesson.path, workOn(lesson)]));
  save('backups', [{ reason, time: Date.now(), steps, others: others && otherFiles() }, ...backups()]);
  const items = others ? { ...changes, [OTHER_FILES]: others } : changes;
  for (const [key, value] of Object.entries(items)) {
    if (unsaved.has('backups')) withoutBackup.add(key);
    else withoutBackup.delete(key);
    const lesson = lessonAt(key);
    if (lesson === undefined) save(key, value);
    else saveWork(lesson, value as Work);
  }
  return true;
}
