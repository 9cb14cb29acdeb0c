/** Saved work. Each item has its own key and is read afresh, so that a tab never writes back stale data. */
import { restoreComments } from '../../src/course/source/withheld-comments.ts';
import { resemblesAttempt } from '../../src/course/source/resembles-attempt.ts';
import { lessons } from 'generated:page';
import type { Step } from '../../src/course/content/steps.ts';
import type { StepRecord } from '../../src/course/content/submission-record.ts';
import type { Files, Lesson } from '../protocol.ts';
import { byId } from './dom.ts';
import { PREFIX, VERSION } from './storage-format.ts';

const OTHER_FILES = 'other-files';

export interface Work extends StepRecord {
  readonly source: string;
}

/** Keyed by the step file's path. */
export type Snapshot = Readonly<Record<string, Work>>;

interface Backup {
  readonly reason: string;
  readonly time: number;
  readonly steps: Snapshot;
  readonly others?: Snapshot;
  /** These steps were offered by a saved page, and never replaced the browser's. */
  readonly isDeclined?: boolean;
}

const unsaved = new Map<string, unknown>();
/** Damaged items, and items from a newer format, are never overwritten. */
const unreadable = new Set<string>();
/** Items that were replaced without a stored backup. What is stored for them is the only durable copy. */
const withoutBackup = new Set<string>();

export function load<T>(key: string, fallback: T, isValid = (value: T) => typeof value === typeof fallback): T {
  if (unsaved.has(key)) return unsaved.get(key) as T;
  let text: string | null = null;
  try {
    text = localStorage.getItem(PREFIX + key);
    if (text === null) return fallback;
    const { version, value } = JSON.parse(text) as { version: unknown; value: T };
    if (version === VERSION && isValid(value)) return value;
  } catch {
    // Reported below.
  }
  if (text !== null) unreadable.add(key);
  updateWarning();
  return fallback;
}

export function save(key: string, value: unknown): void {
  unsaved.set(key, value);
  try {
    if (!unreadable.has(key) && !withoutBackup.has(key)) {
      localStorage.setItem(PREFIX + key, JSON.stringify({ version: VERSION, value }));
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
    const ours = Object.keys(localStorage).filter((key) => key.startsWith(PREFIX));
    keys.push(...ours.map((key) => key.slice(PREFIX.length)));
  } catch {
    // Without storage, every item is among the unsaved ones.
  }
  const items = keys.map((key) => [key, load<unknown>(key, undefined, () => true)] as const);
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

export function isWork({ source }: Work): boolean {
  return typeof source === 'string';
}

export function workOn({ path, starter }: Lesson): Work {
  return load<Work>(path, { source: starter, caughtUp: false }, isWork);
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

/** Work from earlier versions of the page has no such item. */
export function editTimeKey({ number }: Lesson): string {
  return `edited:${number}`;
}

function seenStarters({ number }: Lesson): string[] {
  return load<string[]>(`starters:${number}`, [], (all) => all.every((each) => typeof each === 'string'));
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
  return load<Snapshot>(OTHER_FILES, {}, (all) => Object.values(all).every(isWork));
}

/** Earlier versions of the page kept step 09 among the other files. */
export function adoptImportedSteps(): void {
  const { steps, others } = separateSteps(otherFiles());
  if (Object.keys(steps).length === 0) return;
  const isStarted = Object.keys(steps).some((path) => workOn(lessonAt(path)!).source !== lessonAt(path)!.starter);
  if (isStarted) return void replaceWork('import', currentFiles(), steps, others);
  for (const [path, work] of Object.entries(steps)) save(path, work);
  if (!hasUnsavedWork()) save(OTHER_FILES, others);
}

function separateSteps(files: Snapshot): { steps: Snapshot; others: Snapshot } {
  const entries = Object.entries(files);
  return {
    steps: Object.fromEntries(entries.filter(([path]) => lessonAt(path))),
    others: Object.fromEntries(entries.filter(([path]) => !lessonAt(path))),
  };
}

export function allWork(): Snapshot {
  return { ...otherFiles(), ...Object.fromEntries(lessons.map((lesson) => [lesson.path, workOn(lesson)])) };
}

export function currentFiles(): Files {
  return Object.fromEntries(Object.entries(allWork()).map(([path, { source }]) => [path, source]));
}

export function backups(): Backup[] {
  return load<Backup[]>('backups', [], Array.isArray).map((backup) => {
    if (backup.others === undefined) return backup;
    const { steps, others } = separateSteps(backup.others);
    return { ...backup, steps: { ...steps, ...backup.steps }, others };
  });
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
