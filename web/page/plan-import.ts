/** Decides which imported steps may replace the browser's. As in the terminal, work that is further along stays. */
import { lessons } from 'generated:page';
import { isUnwritten } from '../../src/course/content/gap-state.ts';
import { isDone, required } from '../../src/runner/tests/outcome.ts';
import type { Files, Lesson } from '../protocol.ts';
import { isCaughtUp, isStarter, type Snapshot } from './store.ts';
import { tryStep } from './testing.ts';

const DONE = Number.MAX_SAFE_INTEGER;
/** A caught-up step ranks above a failing one, and below one that the learner finished. */
const CAUGHT_UP = DONE - 1;

/** The steps that stay as they are. `imported` has the steps and any other files, and `basis` the browser's code. */
export async function stepsAheadOf(imported: Snapshot, basis: Files): Promise<Lesson[]> {
  const sources = Object.fromEntries(Object.entries(imported).map(([path, { source }]) => [path, source]));
  const afterImport = { ...basis, ...sources };
  const ahead: Lesson[] = [];
  for (const lesson of lessons) {
    const { path } = lesson;
    if (afterImport[path] === basis[path] || isStarter(lesson, basis[path]!)) continue;
    const here = await progressOf(lesson, basis, isCaughtUp(lesson));
    if (here <= (await progressOf(lesson, afterImport, imported[path]!.caughtUp))) continue;
    ahead.push(lesson);
    afterImport[path] = basis[path]!;
  }
  return ahead;
}

async function progressOf(lesson: Lesson, files: Files, isFromCatchUp: boolean): Promise<number> {
  const source = files[lesson.path]!;
  if (isStarter(lesson, source) || isUnwritten(source, lesson.starter)) return -1;
  if (isFromCatchUp) return CAUGHT_UP;
  const { outcome } = await tryStep(lesson, files);
  return isDone(outcome) ? DONE : required(outcome).filter(({ passed }) => passed).length;
}
