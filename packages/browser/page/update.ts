/** Offers corrected starters, and merges them into saved work as `node rumor update` does. */
import { lessons } from 'generated:page';
import { button, el } from '../../canvas/dom.ts';
import { originOf } from '../../../src/course/source/starter-origin.ts';
import { mergeStepFile, tellLeft, type Merged } from '../../../src/update/starters/merge-starter.ts';
import type { Files, Lesson } from '../shared/protocol.ts';
import { applyChanges } from './actions.ts';
import { byId, showDialog, waitInDialog } from './dom.ts';
import { language } from './editor/language.ts';
import { on } from './events.ts';
import { bestRun } from './score-preview.ts';
import { currentFiles, isStarter, rememberStarter, startersOf, workOn } from './store.ts';
import type { Work } from '../../../src/learner/model/record/record.ts';
import { indexOfStep } from '../../../src/course/content/course-steps.ts';

const TITLE = 'Update the provided code';
const banner = el('div', { id: 'update', class: 'notice', role: 'status' });

export function setUpUpdates(): void {
  lessons.forEach(rememberStarter);
  byId('warning').after(banner);
  on('workReplaced', offerUpdate);
  offerUpdate();
}

function offerUpdate(): void {
  const names = lessons.filter((lesson) => mergedFor(lesson) !== undefined).map(({ file }) => file);
  banner.replaceChildren();
  if (names.length === 0) return;
  const accept = button('Update', () => void update());
  banner.append(`The provided code has changed in ${names.join(', ')}. Updating keeps what you wrote. `, accept);
}

function mergedFor(lesson: Lesson): Merged | undefined {
  const { source } = workOn(lesson);
  if (source === lesson.starter) return undefined;
  if (isStarter(lesson, source)) return { text: lesson.starter, left: [] };
  const before = originOf(source, startersOf(lesson, source));
  if (before === lesson.starter) return undefined;
  const merged = mergeStepFile(source, before, lesson.starter);
  return merged?.text === source ? undefined : merged;
}

interface UpdatePlan {
  readonly basis: Files;
  readonly changes: Readonly<Record<string, Work>>;
  readonly notes: readonly string[];
}

function update(): Promise<void> {
  return waitInDialog(
    { name: 'Update', title: TITLE, text: 'Testing your steps with the new code…' },
    planUpdate,
    applyUpdate,
  );
}

async function planUpdate(isWanted: () => boolean): Promise<UpdatePlan> {
  const basis = currentFiles();
  const changes: Record<string, Work> = {};
  const notes: string[] = [];
  let files = basis;
  for (const lesson of lessons) {
    const merged = mergedFor(lesson);
    if (merged === undefined) continue;
    const updated = { ...files, [lesson.path]: merged.text };
    const harm = await harmOf(lesson, files, updated);
    if (!isWanted()) break;
    if (harm !== undefined) {
      notes.push(`${lesson.file} was not changed, because ${harm}. Copy your code, Reset the step, and paste it back.`);
      continue;
    }
    files = updated;
    changes[lesson.path] = { ...workOn(lesson), source: merged.text };
    notes.push(`Updated ${lesson.file}.`, ...merged.left.map((lines) => tellLeft({ step: lesson, ...lines })));
  }
  return { basis, changes, notes };
}

function applyUpdate({ basis, changes, notes }: UpdatePlan): void {
  if (Object.keys(changes).length === 0) return showDialog(TITLE, ...notes);
  if (!applyChanges('update', basis, changes)) return;
  showDialog(TITLE, ...notes, 'Your previous code is backed up, and Undo restores it.');
}

/** Why the learner is better off without the update to this step, if they are. */
async function harmOf(lesson: Lesson, before: Files, after: Files): Promise<string | undefined> {
  if (isStarter(lesson, before[lesson.path]!)) return undefined;
  const known = (await language.call('problems', before, lesson.path)).map(({ message }) => message);
  const problem = (await language.call('problems', after, lesson.path)).find(({ message }) => !known.includes(message));
  if (problem !== undefined) return `it would have a new error (${problem.message})`;
  for (const later of lessons.slice(indexOfStep(lesson.number))) {
    if (isStarter(later, before[later.path]!)) continue;
    const { passed, of } = (await bestRun(later, after)).required;
    if (of > 0 && passed === of) continue;
    if (passed < (await bestRun(later, before)).required.passed) return `step ${later.number} would pass fewer tests`;
  }
  return undefined;
}
