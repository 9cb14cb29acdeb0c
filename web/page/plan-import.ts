/** Decides which imported steps may replace the browser's. As in the terminal, work that is further along stays. */
import { lessons } from 'generated:page';
import { isUnwritten } from '../../src/course/content/gap-state.ts';
import { dependenciesOf } from '../../src/course/content/steps.ts';
import { isDone } from '../../src/runner/tests/outcome.ts';
import type { Files, Lesson } from '../protocol.ts';
import { isCaughtUp, isStarter, lessonOf, workOn } from './store.ts';
import type { Snapshot, Work } from './stored-items.ts';
import { tryStep } from './testing.ts';

/** A caught-up step ranks above a failing one, and below one that the learner finished. Passing tests add to each. */
const CAUGHT_UP = 1_000;
const DONE = 10_000;

/** The steps that stay as they are. `imported` has the steps and any other files, and `basis` the browser's code. */
export async function stepsAheadOf(imported: Snapshot, basis: Files): Promise<Lesson[]> {
  const sources = Object.fromEntries(Object.entries(imported).map(([path, { source }]) => [path, source]));
  const afterImport = { ...basis, ...sources };
  const ahead: Lesson[] = [];
  for (const lesson of lessons) {
    const [here, there] = [{ ...workOn(lesson), caughtUp: isCaughtUp(lesson) }, imported[lesson.path]];
    if (there === undefined || isStarter(lesson, here.source)) continue;
    if (here.source === there.source && here.attempt === there.attempt) continue;
    if ((await progressOf(lesson, here, basis)) <= (await progressOf(lesson, there, afterImport))) continue;
    ahead.push(lesson);
    afterImport[lesson.path] = here.source;
  }
  return ahead;
}

async function progressOf(lesson: Lesson, { source, caughtUp, attempt }: Work, files: Files): Promise<number> {
  if (!caughtUp) return progressOfCode(lesson, source, files);
  const attempted = await progressOfCode(lesson, attempt ?? lesson.starter, files);
  return attempted >= DONE ? attempted - CAUGHT_UP : CAUGHT_UP + attempted;
}

/** An earlier step may be broken for an experiment, so the step is also tested on the reference solutions. */
async function progressOfCode(lesson: Lesson, source: string, files: Files): Promise<number> {
  if (isStarter(lesson, source) || isUnwritten(source, lesson.starter)) return -1;
  async function scoreOn(earlier: Files): Promise<number> {
    const { outcome } = await tryStep(lesson, { ...earlier, [lesson.path]: source });
    return (isDone(outcome) ? DONE : 0) + outcome.tests.filter(({ passed }) => passed).length;
  }
  const own = await scoreOn(files);
  const solutions = dependenciesOf(lesson)
    .map(lessonOf)
    .map(({ path, solution }) => [path, solution ?? files[path]!]);
  if (own >= DONE || solutions.length === 0) return own;
  return Math.max(own, await scoreOn({ ...files, ...Object.fromEntries(solutions) }));
}
