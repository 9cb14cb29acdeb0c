/** Runs a course's own tests in the sandbox, before its students' work gets there. */
import { join } from 'node:path';
import type { Step } from '../../../src/course/content/step.ts';
import { ROOT } from '../../../src/platform/fs/root.ts';
import { addBaselines, openBench, setUp, type Bench } from './judge.ts';
import { openStore, type Store } from './result-cache.ts';

export function courseResults(): Store {
  return openStore(join(ROOT, '.workshop', 'grade', 'results.jsonl'), { fresh: false });
}

/** The titles of each step's tests, and those that code which does nothing passes. */
export async function findBaselines(steps: readonly Step[]): Promise<Pick<Bench, 'titles' | 'baselines'>> {
  const bench = await setUp(steps, courseResults());
  await addBaselines(bench, steps);
  return bench;
}

/** Rejects with whatever would make `grade` refuse a class. */
export async function refuseUngradable(steps: readonly Step[]): Promise<void> {
  await openBench(steps, courseResults());
}
