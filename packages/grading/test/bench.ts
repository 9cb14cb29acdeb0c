import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { openBench, type Bench } from '../scoring/judge.ts';
import type { CellResult } from '../sandbox/run-cell.ts';
import type { Store } from '../scoring/result-cache.ts';
import { ROOT } from '../../../src/platform/fs/root.ts';
import { STEPS } from '../../../src/course/content/course-steps.ts';
import { fileOf, type Step } from '../../../src/course/content/step.ts';

/** A store that forgets everything when the test is over. */
export function storeInMemory(): Store {
  const known = new Map<string, CellResult>();
  return { get: (key) => known.get(key), set: (key, result) => void known.set(key, result) };
}

const known = storeInMemory();

/** A bench for the first `count` steps. What was run for another one is not run again. */
export function benchFor(count: number): Promise<Bench> {
  return openBench(STEPS.slice(0, count), known);
}

export function solutionOf(step: Step): string {
  return readFileSync(join(ROOT, 'solutions', fileOf(step)), 'utf8');
}

/** The solution as somebody's own work: what catching up copies has no such line. */
export function ownOf(step: Step): string {
  return `${solutionOf(step)}const ownWork = true;\n`;
}
