import { join } from 'node:path';
import { readIfThere } from '../../platform/fs/files.ts';
import { ROOT } from '../../platform/fs/root.ts';
import { UsageError } from '../../terminal/usage.ts';
import { isFullyWritten } from '../content/gap-state.ts';
import { hasSolutions } from '../content/material.ts';
import { dependenciesOf, fileOf, labelOf, STORE_STEP } from '../content/steps.ts';
import { notReleased } from './edition.ts';

/** The code that applications run on: the store in `folder` if it is written, or else the reference, with a note. */
export function storeCode(folder: string): { readonly folder: string; readonly note?: string } {
  const unwritten = [...dependenciesOf(STORE_STEP), STORE_STEP].find((step) => {
    const source = readIfThere(join(folder, fileOf(step)));
    return source === undefined || !isFullyWritten(source);
  });
  if (unwritten === undefined) return { folder };
  const store = `step ${labelOf(STORE_STEP.number)}`;
  const reason = `your step ${labelOf(unwritten.number)} is unfinished`;
  if (!hasSolutions(ROOT, STORE_STEP.number)) {
    throw new UsageError(`this simulation runs on ${store}, but ${reason}, and ${notReleased(STORE_STEP)}`);
  }
  return { folder: join(ROOT, 'solutions'), note: `The store is the reference ${store}, because ${reason}.` };
}
