/** Saves the page with the learner's work inside it, and restores that work when the file is opened. */
import { lessons } from 'generated:page';
import { button, el } from '../../src/canvas/draw/controls.ts';
import type { Lesson } from '../protocol.ts';
import { closeDialog, saveFile, showDialog, showOutdatedDialog, table } from './dom.ts';
import { emit } from './events.ts';
import { isPageWhole, LATE_WORKERS } from './late-parts.ts';
import {
  allItems,
  currentFiles,
  editTimeKey,
  isStarter,
  keepDeclinedWork,
  lessonAt,
  load,
  otherFiles,
  replaceWork,
  save,
  saveWork,
  workOn,
} from './store.ts';
import { SavedWork, Work, type Snapshot } from './stored-items.ts';
import { readJson, readValue } from '../../src/platform/schema.ts';

const FILE_NAME = 'rumor-has-it.html';
const DATA_ID = 'saved-work';
/** The seat and the invitation belong to the classroom. */
const LEFT_BEHIND = /^(room-|restored:)/;

/** A step whose code differs between the file and the browser, with the time of each version's last edit. */
interface Conflict {
  readonly lesson: Lesson;
  readonly work: Work;
  readonly fileTime: number;
  readonly browserTime: number | undefined;
}

/** Copied before any module changes the document. Fetching the page again would fail once the room has closed. */
const original = document.documentElement.cloneNode(true) as HTMLElement;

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
  const saved = readJson(SavedWork, document.getElementById(DATA_ID)?.textContent);
  if (saved === undefined) return;
  const { time, items, others } = saved;
  const restoredKey = `restored:${time}`;
  if (load(restoredKey, false)) return;

  const stored = allItems();
  const conflicts: Conflict[] = [];
  for (const [key, value] of Object.entries(items)) {
    const lesson = lessonAt(key);
    if (lesson === undefined) {
      if (!(key in stored) && !lessons.some((each) => editTimeKey(each) === key)) save(key, value);
      continue;
    }
    const work = readValue(Work, value);
    if (work === undefined) continue;
    const { source } = workOn(lesson);
    const fileTime = Number(items[editTimeKey(lesson)] ?? time);
    if (isStarter(lesson, source)) {
      saveWork(lesson, work, fileTime);
    } else if (source !== work.source && !isStarter(lesson, work.source)) {
      conflicts.push({ lesson, work, fileTime, browserTime: load(editTimeKey(lesson), 0) || undefined });
    }
  }
  if (conflicts.length === 0) return save(restoredKey, true);
  // Opening the first lesson closes any dialog, so this one waits for that.
  queueMicrotask(() => askAboutConflicts(conflicts, others, restoredKey));
}

/** Local files may share one storage, and either version may be the newer one. */
function askAboutConflicts(conflicts: readonly Conflict[], others: Snapshot, restoredKey: string): void {
  const basis = currentFiles();
  function takeFromFile(chosen: readonly Conflict[]): void {
    const declined = conflicts.filter((conflict) => !chosen.includes(conflict));
    if (declined.length > 0) keepDeclinedWork(stepsInFile(declined));
    if (chosen.length > 0) {
      if (!replaceWork('import', basis, stepsInFile(chosen), { ...otherFiles(), ...others }))
        return showOutdatedDialog();
      // The work keeps its date, or it would look newer than a later copy of the page.
      for (const { lesson, fileTime } of chosen) save(editTimeKey(lesson), fileTime);
      emit('workReplaced');
    }
    save(restoredKey, true);
    closeDialog();
  }
  const newerInFile = conflicts.filter(isNewerInFile);
  const useFile = button("Use the file's", () => takeFromFile(conflicts));
  const keepBrowser = button("Keep the browser's", () => takeFromFile([]));
  let offered = button('Use the newer of each', () => takeFromFile(newerInFile));
  if (newerInFile.length === conflicts.length) offered = useFile;
  if (newerInFile.length === 0) offered = keepBrowser;
  offered.className = 'primary';
  showDialog(
    'Which version do you want to continue with?',
    'This file and this browser have different versions of your work.',
    table(['Step', 'In this file', 'In this browser'], conflicts.toSorted(byStep).map(conflictRow)),
    'Whichever you choose, Undo can restore the other version.',
    el('p', { class: 'row wrap' }, ...new Set([offered, useFile, keepBrowser])),
  );
  offered.focus();
}

function stepsInFile(conflicts: readonly Conflict[]): Snapshot {
  return Object.fromEntries(conflicts.map(({ lesson, work }) => [lesson.path, work]));
}

function byStep(a: Conflict, b: Conflict): number {
  return a.lesson.number - b.lesson.number;
}

function isNewerInFile({ fileTime, browserTime = 0 }: Conflict): boolean {
  return fileTime > browserTime;
}

function conflictRow({ lesson, fileTime, browserTime }: Conflict): (string | HTMLElement)[] {
  function date(time: number, other = Infinity): string | HTMLElement {
    const text = new Date(time).toLocaleString(undefined, { dateStyle: 'medium', timeStyle: 'short' });
    return time > other ? el('b', {}, `${text} (newer)`) : text;
  }
  const inBrowser = browserTime === undefined ? 'date unknown' : date(browserTime, fileTime);
  return [lesson.file, date(fileTime, browserTime), inBrowser];
}
