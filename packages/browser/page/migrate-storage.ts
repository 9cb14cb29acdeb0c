/** Converts what earlier releases stored, so that the rest of the page reads only today's items. */
import { articles, lessons } from 'generated:page';
import * as v from 'valibot';
import { dependenciesOf } from '../../../src/course/content/course-steps.ts';
import type { Activity } from '../../../src/learner/model/record/activity.ts';
import { activityInItems } from '../../../src/learner/model/record/earlier-formats.ts';
import type { Backup } from '../../../src/learner/model/record/record.ts';
import type { Tested } from '../../../src/learner/model/standing.ts';
import type { Lesson } from '../shared/protocol.ts';
import { addActivity } from '../shared/record-storage.ts';
import { allItems, load, save } from './storage.ts';
import {
  BACKUPS,
  backups,
  currentFiles,
  hasUnsavedWork,
  lessonAt,
  lessonOf,
  OTHER_FILES,
  otherFiles,
} from './store.ts';
import { putCode, replaceWork, separateSteps, workOn } from './store.ts';

export function migrateStorage(): void {
  const stored = backups();
  if (stored.some(({ others = {} }) => Object.keys(others).some(lessonAt))) save(BACKUPS, stored.map(withAdoptedSteps));
  adoptImportedSteps();
  // The earlier items stay, because a page that an earlier release saved for home may share this storage.
  addActivity(earlierActivity(allItems()));
  for (const lesson of lessons) migrateResults(lesson);
  rename('size:besideRun', 'size:result');
}

export function earlierActivity(items: Readonly<Record<string, unknown>>): Activity {
  return activityInItems(
    items,
    articles.flatMap(({ incident }) => incident?.id ?? []),
  );
}

/** A page that did not have a step yet kept its imported file among the other files. */
function adoptImportedSteps(): void {
  const { steps, helpers } = separateSteps(otherFiles());
  if (Object.keys(steps).length === 0) return;
  const isStarted = Object.keys(steps).some((path) => workOn(lessonAt(path)!).source !== lessonAt(path)!.starter);
  if (isStarted) return void replaceWork('import', currentFiles(), steps, helpers);
  putCode(steps);
  if (!hasUnsavedWork()) save(OTHER_FILES, helpers);
}

function withAdoptedSteps(backup: Backup): Backup {
  if (backup.others === undefined) return backup;
  const { steps, helpers } = separateSteps(backup.others);
  return { ...backup, steps: { ...steps, ...backup.steps }, others: helpers };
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
