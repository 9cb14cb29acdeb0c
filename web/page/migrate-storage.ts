/** Converts what earlier releases stored, so that the rest of the page reads only today's items. */
import { lessons } from 'generated:page';
import * as v from 'valibot';
import type { Tested } from '../../src/learner/model/standing.ts';
import type { Lesson } from '../protocol.ts';
import { backups, currentFiles, hasUnsavedWork, lessonAt, load, OTHER_FILES, otherFiles } from './store.ts';
import { lessonOf, remove, replaceWork, save, workOn } from './store.ts';
import { Work, type Snapshot } from './stored-items.ts';
import { dependenciesOf } from '../../src/course/content/steps.ts';

export function migrateStorage(): void {
  adoptStepsInBackups();
  adoptImportedSteps();
  for (const lesson of lessons) migrateResults(lesson);
  rename('size:besideRun', 'size:result');
}

/** A page that did not have a step yet kept its imported file among the other files. */
function adoptImportedSteps(): void {
  const { steps, others } = separateSteps(otherFiles());
  if (Object.keys(steps).length === 0) return;
  const isStarted = Object.keys(steps).some((path) => workOn(lessonAt(path)!).source !== lessonAt(path)!.starter);
  if (isStarted) return void replaceWork('import', currentFiles(), steps, others);
  for (const [path, work] of Object.entries(steps)) save(path, work);
  if (!hasUnsavedWork()) save(OTHER_FILES, others);
}

function adoptStepsInBackups(): void {
  const stored = backups();
  if (!stored.some(({ others = {} }) => Object.keys(others).some(lessonAt))) return;
  const migrated = stored.map((backup) => {
    if (backup.others === undefined) return backup;
    const { steps, others } = separateSteps(backup.others);
    return { ...backup, steps: { ...steps, ...backup.steps }, others };
  });
  save('backups', migrated);
}

function separateSteps(files: Snapshot): { steps: Snapshot; others: Snapshot } {
  const entries = Object.entries(files);
  return {
    steps: Object.fromEntries(entries.filter(([path]) => lessonAt(path))),
    others: Object.fromEntries(entries.filter(([path]) => !lessonAt(path))),
  };
}

function migrateResults(lesson: Lesson): void {
  const { number } = lesson;
  // Only the source that passed was stored. Without a fingerprint, the pass is shown until the step is tested again.
  const isSound =
    isLastPass(lesson) &&
    dependenciesOf(lesson)
      .map(lessonOf)
      .every((each) => isLastPass(each) || each.references.includes(workOn(each).source));
  if (isSound && !has(`tested:${number}`)) save(`tested:${number}`, { of: '', passed: true } satisfies Tested);
  // The reference solution was stored as the learner's last pass, too.
  if (load(`last-pass:${number}`, undefined, Work)?.caughtUp === true) remove(`last-pass:${number}`);
}

function isLastPass(lesson: Lesson): boolean {
  const key = `passed:${lesson.number}`;
  return has(key) && load(key, '') === workOn(lesson).source;
}

function rename(former: string, key: string): void {
  if (has(former) && !has(key)) save(key, load(former, undefined, v.unknown()));
}

function has(key: string): boolean {
  return load(key, undefined, v.unknown()) !== undefined;
}
