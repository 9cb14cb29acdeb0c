/** Saves the page with the learner's work inside it, and restores that work when the file is opened. */
import * as v from 'valibot';
import { el } from '../../canvas/dom.ts';
import { readSentActivity, serializeActivity } from '../../../src/learner/model/record/activity-file.ts';
import { mergeActivity } from '../../../src/learner/model/record/activity.ts';
import { Code, Work } from '../../../src/learner/model/record/record.ts';
import { sortIncoming } from '../../../src/learner/model/record/transfer.ts';
import { readJson, readValue, validEntries, type Shape } from '../../../src/platform/schema.ts';
import { activityStore, addActivity } from '../shared/record-storage.ts';
import { saveFile, showDialog } from './dom.ts';
import { isPageWhole } from './late-parts.ts';
import { LATE_WORKERS } from '../shared/late-workers.ts';
import { earlierActivity } from './migrate-storage.ts';
import { original } from './original-document.ts';
import { COURSE, receive, type Incoming } from './receive.ts';
import { allItems, load, save } from './storage.ts';
import {
  addBackups,
  allWork,
  BACKUPS,
  Backups,
  isStarter,
  lessonAt,
  OTHER_FILES,
  otherFiles,
  putCode,
  workOn,
} from './store.ts';

const FILE_NAME = 'rumor-has-it.html';
const DATA_ID = 'saved-work';
/** The seat and the invitation belong to the classroom, and the rest to the device. */
const LEFT_BEHIND = /^(room-|restored:|size:|scroll:)|^(device|dark|patient)$/;

/** `items` has the code and the backups as storage has them. Up to 0.6.0, it also had the activity. */
const SavedWork = v.object({
  time: v.number(),
  items: v.record(v.string(), v.unknown()),
  others: Code,
  activity: v.optional(v.string()),
});
type SavedWork = Shape<typeof SavedWork>;

export function savePage(): void {
  if (!isPageWhole()) {
    return showDialog(
      'The page is still loading',
      'Save again once it has loaded. The zip from Download has your work even now.',
    );
  }
  for (const id of Object.values(LATE_WORKERS)) {
    original.querySelector(`#${id}`)?.remove();
    original.querySelector('body')!.append(document.getElementById(id)!.cloneNode(true), '\n');
  }
  const items = Object.fromEntries(Object.entries(allItems()).filter(([key]) => !LEFT_BEHIND.test(key)));
  const saved: SavedWork = {
    time: Date.now(),
    items,
    others: otherFiles(),
    activity: serializeActivity(activityStore.read()),
  };
  // The learner's code may contain a closing script tag.
  const json = JSON.stringify(saved).replaceAll('<', '\\u003c');
  original.querySelector(`#${DATA_ID}`)?.remove();
  original.querySelector('head')!.append(el('script', { type: 'application/json', id: DATA_ID }, json));
  saveFile(FILE_NAME, new Blob(['<!doctype html>\n', original.outerHTML], { type: 'text/html' }));
  showDialog(
    'Continue at home',
    `Check that ${FILE_NAME} is in your downloads. It holds the workshop and your work so far, and opens offline.`,
    'If you write more code here, save again. To hand in your work, use the zip from Download instead.',
  );
}

/** Merges each saved copy once, so that opening it again does not undo a reset. */
export function restoreSavedWork(): void {
  const saved = readJson(SavedWork, document.getElementById(DATA_ID)?.textContent);
  const restoredKey = `restored:${saved?.time}`;
  if (saved === undefined || load(restoredKey, false)) return;
  const stored = allItems();
  // Such as the learner's place, their test results, and the starters that their code began with.
  for (const [key, value] of Object.entries(saved.items)) {
    if (!(key in stored) && lessonAt(key) === undefined && key !== OTHER_FILES) save(key, value);
  }
  const incoming = recordIn(saved);
  const { taken, declined } = sortIncoming(allWork(), incoming.code, COURSE);
  const displaces = (path: string): boolean => {
    const lesson = lessonAt(path);
    return lesson !== undefined && !isStarter(lesson, workOn(lesson).source);
  };
  if (Object.keys(declined).length > 0 || Object.keys(taken).some(displaces)) {
    // Opening the first lesson closes any dialog, so this one waits for that.
    const text = "Comparing this file's work with this browser's…";
    return queueMicrotask(
      () =>
        void receive(
          text,
          async () => incoming,
          () => save(restoredKey, true),
        ),
    );
  }
  putCode(taken);
  addBackups(incoming.backups);
  addActivity(incoming.activity);
  save(restoredKey, true);
}

function recordIn({ items, others, activity: text }: SavedWork): Incoming {
  const steps = Object.entries(v.parse(validEntries(Work), items)).filter(([path]) => lessonAt(path) !== undefined);
  const { activity, note } = readSentActivity(text);
  return {
    code: { ...others, ...Object.fromEntries(steps) },
    backups: readValue(Backups, items[BACKUPS]) ?? [],
    activity: mergeActivity(activity, earlierActivity(items)),
    notes: note === undefined ? [] : [note],
  };
}
