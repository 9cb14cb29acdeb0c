/** Catch up, Reset and Undo. Each one that replaces code makes a backup first. */
import { lessons } from 'generated:page';
import { button, el } from '../../src/canvas/draw/controls.ts';
import { isDone } from '../../src/runner/tests/outcome.ts';
import type { Lesson } from '../protocol.ts';
import { closeDialog, showDialog } from './dom.ts';
import { emit } from './events.ts';
import { backups, currentFiles, replaceWork, workOn, lessonOf, type Snapshot, type Work } from './store.ts';
import { lastPassing, testStep } from './testing.ts';
import { ALL_STEPS, prerequisitesOf } from '../../src/course/content/steps.ts';

const BACKUP_NOTE = 'Your current code is backed up, and Undo restores it.';

export function applyChanges(reason: string, changes: Snapshot, others?: Snapshot): void {
  replaceWork(reason, changes, others);
  closeDialog();
  emit('workReplaced');
}

export async function catchUp(target: Lesson): Promise<void> {
  const files = { ...currentFiles() };
  const failing: Lesson[] = [];
  const title = `Catch up to step ${target.number}`;
  const waiting = el('p', { class: 'dim' }, 'Testing your earlier steps…');
  showDialog(title, waiting);
  for (const lesson of prerequisitesOf(ALL_STEPS[target.number - 1]!).map(lessonOf)) {
    const { outcome } = await testStep(lesson, files);
    if (!waiting.checkVisibility()) return;
    if (isDone(outcome)) continue;
    if (lesson.solution === undefined) {
      return showDialog(
        title,
        `The solution to step ${lesson.number} is not released, and that step does not pass yet.`,
      );
    }
    failing.push(lesson);
    files[lesson.path] = lesson.solution;
  }
  if (failing.length === 0) {
    return showDialog(title, 'No earlier step needs it. To skip this step, open the next one and catch up there.');
  }
  const confirm = (): void =>
    applyChanges('catch-up', Object.fromEntries(failing.map((each) => [each.path, caughtUp(each)])));
  const names = failing.map(({ file }) => file).join(', ');
  showDialog(
    title,
    `The reference solution will replace ${names}.`,
    BACKUP_NOTE,
    button('Use the solutions', confirm, 'primary'),
  );
}

function caughtUp(lesson: Lesson): Work {
  const work = workOn(lesson);
  return { source: lesson.solution!, caughtUp: true, attempt: work.caughtUp ? work.attempt : work.source };
}

export function reset({ number, path, starter }: Lesson): void {
  const confirm = (): void => applyChanges('reset', { [path]: { source: starter, caughtUp: false } });
  showDialog(`Reset step ${number}`, BACKUP_NOTE, button('Restore the starter', confirm, 'primary'));
}

export function undo(): void {
  const passing = lessons
    .filter((lesson) => lastPassing(lesson).source !== workOn(lesson).source)
    .map((lesson) =>
      restoreRow(`The last version of ${lesson.file} that passed`, { [lesson.path]: lastPassing(lesson) }),
    );
  const replaced = backups().map(({ reason, time, steps, others, isDeclined }) => {
    const names = Object.keys(steps).map((path) => path.split('/').at(-1));
    const origin = isDeclined ? 'Not taken from the saved page' : `Before ${reason}`;
    return restoreRow(`${origin}, ${new Date(time).toLocaleString()}: ${names.join(', ')}`, steps, others);
  });
  const rows = [...replaced, ...passing];
  const empty = 'There is nothing to undo. Catch up, Reset and Import each leave a backup here.';
  showDialog('Undo', rows.length > 0 ? 'Restoring also backs up your current code.' : empty, ...rows);
}

function restoreRow(label: string, steps: Snapshot, others?: Snapshot): HTMLElement {
  const restore = button('Restore', () => applyChanges('undo', steps, others));
  return el('p', { class: 'row' }, restore, label);
}
