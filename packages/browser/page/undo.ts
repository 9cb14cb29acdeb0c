/** The Undo dialog: the versions that passed, and the backups. */
import { lessons } from 'generated:page';
import { button, confirmingButton, el } from '../../canvas/dom.ts';
import type { Backup, Code } from '../../../src/learner/model/record/record.ts';
import { passingVersions } from '../../../src/learner/model/record/step-activity.ts';
import { kindOfVersion, namePassingVersion, VERSION_KINDS } from '../../../src/learner/model/saved-version.ts';
import { classifyFile } from '../../../src/learner/model/standing.ts';
import { isDone } from '../../../src/runner/tests/outcome.ts';
import type { Lesson } from '../shared/protocol.ts';
import { activityStore } from '../shared/record-storage.ts';
import { applyChanges } from './actions.ts';
import { isShown, showDialog } from './dom.ts';
import { isStorageRefusing } from './storage.ts';
import { backups, currentFiles, eraseBackups, isCaughtUp, lessonAt, sourcesOf, startersOf, workOn } from './store.ts';
import { tryStep } from './testing.ts';

const TITLE = 'Undo';

/** The passing versions of the `open` step come first. */
export function undo(open: Lesson | undefined): void {
  const passing = lessons.toSorted((a, b) => Number(b === open) - Number(a === open)).flatMap(passingRows);
  const tests: (() => Promise<void>)[] = [];
  const replaced = backups().map((backup) => backupRow(backup, tests));
  if (passing.length + replaced.length === 0) {
    return showDialog(TITLE, 'There is nothing to undo. Catch up, Reset and Import each leave a backup here.');
  }
  if (replaced.length > 0 && isStorageRefusing()) {
    const erase = confirmingButton('Erase the backups', 'Erase them all? Your current code stays.', () => {
      eraseBackups();
      undo(open);
    });
    replaced.push(el('p', {}, 'Browser storage may be full. Save for home keeps a copy of these backups. ', erase));
  }
  const sections = [section('passing', 'Versions that passed', passing), section('backups', 'Backups', replaced)];
  showDialog(TITLE, 'Restoring a version also backs up your current code.', ...sections.flat());
  void runInTurn(tests);
}

function section(name: string, title: string, rows: readonly HTMLElement[]): HTMLElement[] {
  return rows.length === 0 ? [] : [el('div', { class: `versions ${name}` }, el('h3', {}, title), ...rows)];
}

function passingRows(lesson: Lesson): HTMLElement[] {
  return passingVersions(activityStore.read(), lesson).flatMap(({ source, time }, index) => {
    if (source === workOn(lesson).source && !isCaughtUp(lesson)) return [];
    const title = `Step ${lesson.number}, ${lesson.file}: ${namePassingVersion(index)}`;
    return restoreRow(title, [el('div', {}, describeTime(time))], { [lesson.path]: { source, caughtUp: false } });
  });
}

/** Adds to `tests` the work that finds out whether its versions pass. */
function backupRow({ reason, time, steps, others, isDeclined }: Backup, tests: (() => Promise<void>)[]): HTMLElement {
  const files = Object.entries(steps).map(([path, { source }]) => {
    const lesson = lessonAt(path);
    if (lesson === undefined) return el('div', {}, path);
    const file = classifyFile(source, lesson.references, startersOf(lesson, source));
    const kind = kindOfVersion(activityStore.read(), lesson, { file, source });
    const describe = (text: string): string => `Step ${lesson.number}, ${lesson.file}: ${text}`;
    const element = el('div', {}, describe(kind === 'untested' ? 'your code, being tested…' : VERSION_KINDS[kind]));
    async function test(): Promise<void> {
      if (!isShown(element)) return;
      // It runs with the code that the learner would have after restoring it.
      const { outcome } = await tryStep(lesson!, { ...currentFiles(), ...sourcesOf({ ...others, ...steps }) });
      element.textContent = describe(VERSION_KINDS[isDone(outcome) ? 'passes' : 'fails']);
    }
    if (kind === 'untested') tests.push(test);
    return element;
  });
  const details = [el('div', {}, describeTime(time)), ...files];
  if (others !== undefined) details.push(el('div', {}, 'Your helper files'));
  return restoreRow(isDeclined ? 'Imported, but not taken' : `Before ${reason}`, details, steps, others);
}

function restoreRow(title: string, details: readonly HTMLElement[], steps: Code, others?: Code): HTMLElement {
  const basis = currentFiles();
  const restore = button('Restore', () => applyChanges('undo', basis, steps, others));
  const description = el('div', {}, el('strong', {}, title), el('div', { class: 'dim' }, ...details));
  return el('div', { class: 'row' }, restore, description);
}

/** A pass from an earlier release has the time 0. */
function describeTime(time: number): string {
  return time === 0 ? 'Saved at an unknown time' : `Saved ${new Date(time).toLocaleString()}`;
}

async function runInTurn(tests: readonly (() => Promise<void>)[]): Promise<void> {
  for (const test of tests) await test();
}
