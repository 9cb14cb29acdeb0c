import { UsageError } from '../../platform/refusal.ts';
import { isFullyWritten } from '../content/gap-state.ts';
import { dependenciesOf, isBefore, stepWith, STORE_STEP } from '../content/course-steps.ts';
import { fileOf, labelOf, type Step } from '../content/step.ts';
import { hasSolutionsUpTo, notReleased, type WorkshopFiles } from './workshop-files.ts';

/** The first step whose replicas converge. */
const MERGE_STEP = stepWith('merge');

/** The code that applications run on: the store in `folder` if it is written, or else the reference, with a note. */
export function storeCode(
  files: WorkshopFiles,
  folder: string,
): { readonly folder: string; readonly step: Step; readonly note?: string } {
  const unwritten = [...dependenciesOf(STORE_STEP), STORE_STEP].find((step) => {
    const source = files.read(`${folder}/${fileOf(step)}`);
    return source === undefined || !isFullyWritten(source);
  });
  if (unwritten === undefined) return { folder, step: STORE_STEP };
  const store = `step ${labelOf(STORE_STEP.number)}`;
  const reason = `your step ${labelOf(unwritten.number)} is unfinished`;
  if (!hasSolutionsUpTo(files, STORE_STEP)) {
    const note = `The store is your step ${labelOf(MERGE_STEP.number)}, because ${reason}.`;
    if (isBefore(MERGE_STEP.number, unwritten.number)) return { folder, step: MERGE_STEP, note };
    throw new UsageError(`this simulation runs on ${store}, but ${reason}, and ${notReleased(STORE_STEP)}`);
  }
  return {
    folder: files.resolve('solutions'),
    step: STORE_STEP,
    note: `The store is the reference ${store}, because ${reason}.`,
  };
}
