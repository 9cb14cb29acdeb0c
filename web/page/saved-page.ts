/** Saves the page with the learner's work inside it, and restores that work when the file is opened. */
import { button, el } from '../../src/canvas/draw/controls.ts';
import { closeDialog, saveFile, showDialog } from './dom.ts';
import { emit } from './events.ts';
import { allItems, isStarter, lessonAt, load, otherFiles, replaceWork, save, workOn } from './store.ts';
import type { Snapshot, Work } from './store.ts';

const FILE_NAME = 'rumor-has-it.html';
const DATA_ID = 'saved-work';
/** The seat and the invitation belong to the classroom. */
const LEFT_BEHIND = /^(room-|restored:)/;

interface SavedWork {
  readonly time: number;
  readonly items: Readonly<Record<string, unknown>>;
  readonly others: Snapshot;
}

/** Copied before any module changes the document. Fetching the page again would fail once the room has closed. */
const original = document.documentElement.cloneNode(true) as HTMLElement;

export function savePage(): void {
  const items = Object.fromEntries(Object.entries(allItems()).filter(([key]) => !LEFT_BEHIND.test(key)));
  const saved: SavedWork = { time: Date.now(), items, others: otherFiles() };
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

/** Restores each saved copy once, so that opening it again keeps the work done since. */
export function restoreSavedWork(): void {
  const json = document.getElementById(DATA_ID)?.textContent;
  if (!json) return;
  const { time, items, others } = JSON.parse(json) as SavedWork;
  const restoredKey = `restored:${time}`;
  if (load(restoredKey, false)) return;

  const stored = allItems();
  const conflicts: Record<string, Work> = {};
  for (const [key, value] of Object.entries(items)) {
    const lesson = lessonAt(key);
    if (lesson === undefined) {
      if (!(key in stored)) save(key, value);
      continue;
    }
    const work = value as Work;
    const { source } = workOn(lesson);
    if (isStarter(lesson, source)) save(key, work);
    else if (source !== work.source && !isStarter(lesson, work.source)) conflicts[key] = work;
  }
  if (Object.keys(conflicts).length === 0) return save(restoredKey, true);
  // Opening the first lesson closes any dialog, so this one waits for that.
  queueMicrotask(() => askAboutConflicts(conflicts, others, restoredKey));
}

/** Local files may share one storage, and either version may be the newer one. */
function askAboutConflicts(conflicts: Snapshot, others: Snapshot, restoredKey: string): void {
  function finish(): void {
    save(restoredKey, true);
    closeDialog();
  }
  function replace(): void {
    replaceWork('import', conflicts, { ...otherFiles(), ...others });
    emit('workReplaced');
    finish();
  }
  const names = Object.keys(conflicts).map((path) => lessonAt(path)!.file);
  showDialog(
    'Use the work saved in this file?',
    `This browser has a different version of ${names.join(', ')}. If you replace it, Undo restores it.`,
    el('p', { class: 'row' }, button("Use the file's", replace, 'primary'), button("Keep the browser's", finish)),
  );
}
