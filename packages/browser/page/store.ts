/** The code and the backups of the learner's record, as this browser stores them. */
import * as v from 'valibot';
import { lessons } from 'generated:page';
import { indexOfStep } from '../../../src/course/content/course-steps.ts';
import type { Step } from '../../../src/course/content/step.ts';
import { continuesSolution } from '../../../src/course/source/resembles-attempt.ts';
import { restoreComments } from '../../../src/course/source/withheld-comments.ts';
import { RETRY_MS } from '../../../src/learner/model/record/activity-store.ts';
import { Backup, Code, isStillCaughtUp, mergeBackups, Work } from '../../../src/learner/model/record/record.ts';
import { notePassBeforeReplacing } from '../../../src/learner/model/record/step-activity.ts';
import { listOf } from '../../../src/platform/schema.ts';
import type { Files, Lesson } from '../shared/protocol.ts';
import { activityStore, addActivity, onActivity } from '../shared/record-storage.ts';
import {
  isUnreadable,
  keepInMemory,
  load,
  loadStored,
  save,
  storedId,
  unsavedItems,
  updateWarning,
} from './storage.ts';

export const OTHER_FILES = 'other-files';
export const BACKUPS = 'backups';
export const Backups = listOf(Backup);

/** Items that were replaced before their backup could be stored. What is stored for them is the only durable copy. */
const withoutBackup = new Set<string>();

/** The versions of caught-up steps that the editor's own undo can bring back, by their text. */
const caughtUpVersions = new Map<string, Work>();

/** Code matters more than results, which make room for it. */
function saveCode(key: string, value: unknown): void {
  if (!unsavedItems().has(BACKUPS)) withoutBackup.clear();
  if (withoutBackup.has(key)) return keepInMemory(key, value);
  if (save(key, value) || isUnreadable(key)) return;
  activityStore.dropResults();
  save(key, value);
}

export function keepSaving(): void {
  onActivity(updateWarning);
  setInterval(saveAgain, RETRY_MS);
  addEventListener('pagehide', saveAgain);
}

function saveAgain(): void {
  if (unsavedItems().has(BACKUPS)) saveCode(BACKUPS, backups());
  for (const [key, value] of new Map(unsavedItems())) if (key !== BACKUPS) saveCode(key, value);
  activityStore.save();
  updateWarning();
}

export function hasUnsavedWork(): boolean {
  return [BACKUPS, OTHER_FILES, ...lessons.map(({ path }) => path)].some((key) => unsavedItems().has(key));
}

/** Identifies this browser in the learner's record. */
export function copyId(): string {
  return storedId('device').slice(0, 12);
}

export function workOn({ path, starter }: Lesson): Work {
  return load<Work>(path, { source: starter, caughtUp: false }, Work);
}

export function solutionsOf({ solution, references }: Lesson): string[] {
  return solution === undefined ? [] : [solution, ...references];
}

export function isCaughtUp(lesson: Lesson): boolean {
  return isStillCaughtUp(lesson, workOn(lesson), solutionsOf(lesson));
}

/** An edit keeps the step's origin, unless it puts the starter or the learner's own attempt back. */
export function saveEdit(lesson: Lesson, source: string): void {
  const work = workOn(lesson);
  if (work.caughtUp && continuesSolution(lesson.number, work.source, solutionsOf(lesson)) && isCaughtUp(lesson)) {
    caughtUpVersions.set(work.source, work);
  }
  const endsCatchUp = work.caughtUp && (source === work.attempt || isStarter(lesson, source));
  const edited = work.caughtUp ? { ...work, source } : (caughtUpVersions.get(source) ?? { ...work, source });
  saveCode(lesson.path, endsCatchUp ? { source, caughtUp: false } : edited);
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
  return lessons[indexOfStep(number)]!;
}

/** The lessons that the page shows. It still keeps, imports and downloads the work on the others. */
export const courseLessons: readonly Lesson[] = lessons.filter(({ isLeftOut }) => isLeftOut !== true);

export function lessonAt(path: string): Lesson | undefined {
  return lessons.find((lesson) => lesson.path === path);
}

/** An optional step counts in the preview of the points only once it is started. */
export function isPreviewed(lesson: Lesson): boolean {
  return lesson.optional !== true || workOn(lesson).source !== lesson.starter;
}

export function unreadableSteps(): Lesson[] {
  return lessons.filter(({ path }) => isUnreadable(path));
}

/** Imported helper files, which the page keeps but cannot edit. */
export function otherFiles(): Code {
  return load<Code>(OTHER_FILES, {}, Code);
}

export function allWork(): Code {
  return { ...otherFiles(), ...Object.fromEntries(lessons.map((lesson) => [lesson.path, workOn(lesson)])) };
}

export function sourcesOf(code: Code): Files {
  return Object.fromEntries(Object.entries(code).map(([path, { source }]) => [path, source]));
}

export function currentFiles(): Files {
  return sourcesOf(allWork());
}

/** The latest comes first. Another tab may have stored some while this one could not. */
export function backups(): Backup[] {
  return mergeBackups(load(BACKUPS, [], Backups), loadStored(BACKUPS, [], Backups));
}

export function addBackups(added: readonly Backup[]): void {
  if (added.length > 0) saveCode(BACKUPS, mergeBackups(added, backups()));
}

function addBackup(backup: Omit<Backup, 'time'>): void {
  // The list is in the order of these times, and a clock may be set back.
  addBackups([{ ...backup, time: Math.max(Date.now(), (backups()[0]?.time ?? 0) + 1) }]);
}

export function keepDeclined(steps: Code): void {
  const text = (code: Code): string => JSON.stringify(v.parse(Code, code));
  const isKnown = backups().some((backup) => backup.isDeclined === true && text(backup.steps) === text(steps));
  if (Object.keys(steps).length > 0 && !isKnown) addBackup({ reason: 'import', steps, isDeclined: true });
}

export function eraseBackups(): void {
  saveCode(BACKUPS, []);
  saveAgain();
}

/**
 * Replaces steps and helpers after backing them up. `others` replaces the whole set of helpers. `basis` is the code
 * that the decision was based on. If that has changed since, nothing is replaced, and the result is false.
 */
export function replaceWork(reason: string, basis: Files, changes: Code, others?: Code): boolean {
  if (JSON.stringify(basis) !== JSON.stringify(currentFiles())) return false;
  const affected = lessons.filter(({ path }) => path in changes);
  const steps = Object.fromEntries(affected.map((lesson) => [lesson.path, workOn(lesson)]));
  const hasHelpers = others !== undefined || affected.length < Object.keys(changes).length;
  addBackup({ reason, steps, others: hasHelpers ? otherFiles() : undefined });
  const keys = [...Object.keys(steps), ...(hasHelpers ? [OTHER_FILES] : [])];
  if (unsavedItems().has(BACKUPS)) for (const key of keys) withoutBackup.add(key);
  for (const lesson of affected) {
    addActivity(notePassBeforeReplacing(activityStore.read(), copyId(), lesson, workOn(lesson).source));
  }
  putCode(changes, others);
  return true;
}

/** Makes no backup. */
export function putCode(changes: Code, others?: Code): void {
  const { steps, helpers } = separateSteps(changes);
  for (const [path, work] of Object.entries(steps)) saveCode(path, work);
  if (others === undefined && Object.keys(helpers).length === 0) return;
  saveCode(OTHER_FILES, { ...(others ?? otherFiles()), ...helpers });
}

export function separateSteps(code: Code): { steps: Code; helpers: Code } {
  const entries = Object.entries(code);
  return {
    steps: Object.fromEntries(entries.filter(([path]) => lessonAt(path))),
    helpers: Object.fromEntries(entries.filter(([path]) => !lessonAt(path))),
  };
}
