/** The toolbar's commands. Each one that replaces code makes a backup first. */
import { lessons } from 'generated:page';
import { button, el } from '../../src/canvas/draw/controls.ts';
import { isDone } from '../../src/runner/tests/outcome.ts';
import type { Lesson } from '../protocol.ts';
import { exportZip, parseZip } from './archive.ts';
import { closeDialog, showDialog } from './dom.ts';
import {
  backups,
  currentFiles,
  otherFiles,
  replaceWork,
  unreadableSteps,
  workOn,
  type Snapshot,
  type Work,
} from './store.ts';
import { lastPassing, stepsBefore, testStep } from './testing.ts';

export const WORK_REPLACED = 'work-replaced';
const BACKUP_NOTE = 'Your current code is backed up, and Undo restores it.';

function apply(reason: string, changes: Snapshot, others?: Snapshot): void {
  replaceWork(reason, changes, others);
  closeDialog();
  dispatchEvent(new Event(WORK_REPLACED));
}

export async function catchUp(target: Lesson): Promise<void> {
  const files = { ...currentFiles() };
  const failing: Lesson[] = [];
  for (const lesson of stepsBefore(target)) {
    if (isDone((await testStep(lesson, files)).outcome)) continue;
    failing.push(lesson);
    files[lesson.path] = lesson.solution;
  }
  const title = `Catch up to step ${target.number}`;
  if (failing.length === 0) {
    return showDialog(title, 'No earlier step needs it. To skip this step, open the next one and catch up there.');
  }
  const confirm = (): void => apply('catch-up', Object.fromEntries(failing.map((each) => [each.path, caughtUp(each)])));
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
  return { source: lesson.solution, caughtUp: true, attempt: work.caughtUp ? work.attempt : work.source };
}

export function reset({ number, path, starter }: Lesson): void {
  const confirm = (): void => apply('reset', { [path]: { source: starter, caughtUp: false } });
  showDialog(`Reset step ${number}`, BACKUP_NOTE, button('Restore the starter', confirm, 'primary'));
}

export function undo(): void {
  const passing = lessons
    .filter((lesson) => lastPassing(lesson).source !== workOn(lesson).source)
    .map((lesson) =>
      restoreRow(`The last version of ${lesson.file} that passed`, { [lesson.path]: lastPassing(lesson) }),
    );
  const replaced = backups().map(({ reason, time, steps, others }) => {
    const names = Object.keys(steps).map((path) => path.split('/').at(-1));
    return restoreRow(`Before ${reason}, ${new Date(time).toLocaleString()}: ${names.join(', ')}`, steps, others);
  });
  const rows = [...replaced, ...passing];
  const empty = 'There is nothing to undo. Catch up, Reset and Import each leave a backup here.';
  showDialog('Undo', rows.length > 0 ? 'Restoring also backs up your current code.' : empty, ...rows);
}

function restoreRow(label: string, steps: Snapshot, others?: Snapshot): HTMLElement {
  const restore = button('Restore', () => apply('undo', steps, others));
  return el('p', { class: 'row' }, restore, label);
}

export function download(): void {
  const name = el('input', { required: '', autofocus: '', autocomplete: 'name' });
  const label = el('label', { class: 'row' }, 'Your name', name);
  const form = el('form', { class: 'row' }, label, el('button', { class: 'primary' }, 'Save zip'));
  form.onsubmit = (event) => {
    event.preventDefault();
    el('a', { href: URL.createObjectURL(exportZip()), download: `${name.value.trim() || 'steps'}.zip` }).click();
    closeDialog();
  };
  const uses = 'Hand in the zip, import it in another browser, or continue in the terminal:';
  const warnings = unreadableSteps().map(
    ({ file }) => `Your saved ${file} could not be read, so the zip contains what the editor shows instead.`,
  );
  showDialog('Download your work', ...warnings, uses, el('pre', {}, 'node rumor update --from NAME.zip'), form);
}

export async function importFile(file: File): Promise<void> {
  try {
    const { steps, others } = parseZip(new Uint8Array(await file.arrayBuffer()));
    apply('import', steps, { ...otherFiles(), ...others });
    const names = Object.keys(others).join(', ');
    const notes = names ? [`These files cannot be edited here, but Download includes them: ${names}.`] : [];
    showDialog(
      'Import complete',
      `Imported the step files from ${file.name}. Undo restores your previous code.`,
      ...notes,
    );
  } catch (error) {
    showDialog('Import failed', `Cannot import ${file.name}: ${(error as Error).message}. Nothing was changed.`);
  }
}
