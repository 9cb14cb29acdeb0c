/** Merges another copy's record into this browser's. Import and a page that was saved for home both end here. */
import { button, el } from '../../canvas/dom.ts';
import type { Code, LearnerRecord } from '../../../src/learner/model/record/record.ts';
import {
  planTransfer,
  type Course,
  type IncomingCode,
  type TransferPlan,
} from '../../../src/learner/model/record/transfer.ts';
import { classifyFile } from '../../../src/learner/model/standing.ts';
import type { Files } from '../shared/protocol.ts';
import { activityStore, addActivity } from '../shared/record-storage.ts';
import { applyChanges } from './actions.ts';
import { showDialog, waitInDialog } from './dom.ts';
import { emit } from './events.ts';
import {
  addBackups,
  allWork,
  currentFiles,
  keepDeclined,
  lessonAt,
  lessonOf,
  solutionsOf,
  sourcesOf,
  startersOf,
} from './store.ts';
import { tryStep } from './testing.ts';

export interface Incoming extends Omit<LearnerRecord, 'code'> {
  readonly code: IncomingCode;
  readonly notes: readonly string[];
}

export const COURSE: Course = {
  classify: (step, source) => classifyFile(source, lessonOf(step).references, startersOf(lessonOf(step), source)),
  solutionsOf: (step) => solutionsOf(lessonOf(step)),
  test: async (step, code) => (await tryStep(step, sourcesOf(code))).outcome,
};

/** Nothing changes if the learner closes the dialog before the steps have been compared. */
export function receive(text: string, read: () => Promise<Incoming>, onMerged?: () => void): Promise<void> {
  const basis = currentFiles();
  const here = { code: allWork(), activity: activityStore.read() };
  async function plan(): Promise<[Incoming, TransferPlan]> {
    const incoming = await read();
    return [incoming, await planTransfer(here, incoming.code, COURSE)];
  }
  return waitInDialog({ name: 'Import', text }, plan, (planned) => {
    if (merge(...planned, basis)) onMerged?.();
  });
}

function merge(incoming: Incoming, { taken, declined }: TransferPlan, basis: Files): boolean {
  const [takenNames, declinedNames] = [namesOf(taken), namesOf(declined)];
  if (takenNames !== '' && !applyChanges('import', basis, taken)) return false;
  const before = activityStore.read();
  keepDeclined(declined);
  addBackups(incoming.backups);
  addActivity(incoming.activity);
  const hasNewActivity = activityStore.read() !== before;
  if (hasNewActivity) emit('activityImported');

  const parts: (string | HTMLElement)[] = [];
  if (takenNames !== '') parts.push(`Imported ${takenNames}. Undo restores your previous code.`);
  if (hasNewActivity) parts.push('The imported decisions and results were added to yours.');
  if (declinedNames !== '') {
    const now = currentFiles();
    const takeAll = button('Replace with the imported code', () => applyChanges('import', now, declined));
    parts.push(
      `Kept ${declinedNames}, because the imported code is not clearly ahead. Undo lists it too.`,
      el('p', {}, takeAll),
    );
  }
  const title = takenNames !== '' || hasNewActivity ? 'Import complete' : 'Nothing was imported';
  if (parts.length === 0) parts.push('This browser already has that work.');
  const helpers = Object.keys(taken).filter((path) => lessonAt(path) === undefined);
  if (helpers.length > 0)
    parts.push(`These files cannot be edited here, but Download includes them: ${helpers.join(', ')}.`);
  showDialog(title, ...parts, ...incoming.notes);
  return true;
}

function namesOf(code: Code): string {
  return Object.keys(code)
    .map((path) => path.split('/').at(-1))
    .join(', ');
}
