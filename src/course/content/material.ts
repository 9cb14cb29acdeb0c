import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { decode } from '../../platform/text/encoding.ts';
import { JUNK_FILES } from '../../platform/fs/junk.ts';
import { CLUSTER_STEP, stepAt, stepsRunBy } from './course-steps.ts';
import { fileOf, type Step } from './step.ts';

/** The protocol in one file. It gives away the steps up to `step`, so it is released with that step's solution. */
export const STANDALONE = { file: 'solutions/rumor-mongering.ts', step: 4 } as const;
/** The same protocol with anti-entropy and failure detection. */
export const RELIABLE = { file: 'solutions/reliable-gossip.ts', step: 7 } as const;
export const STANDALONE_FILES = [STANDALONE, RELIABLE] as const;

/** Reads a file below `root`, with the line ends of this repository. */
export function readText(root: string, where: string): string {
  return decode(readFileSync(join(root, where)));
}

export function solutionOf(root: string, step: Step): string {
  return readText(root, `solutions/${fileOf(step)}`);
}

/** An instructor may hold solutions back. Writing, testing and handing in must work without them. */
export function solutionIfGiven(root: string, step: Step): string | undefined {
  return existsSync(join(root, 'solutions', fileOf(step))) ? solutionOf(root, step) : undefined;
}

/** Whether this copy can run a step's reference solution, or by default the whole protocol's. */
export function hasSolutions(root: string, step: number = CLUSTER_STEP.number): boolean {
  return stepsRunBy(stepAt(step)).every((each) => existsSync(join(root, 'solutions', fileOf(each))));
}

/** The solutions of earlier versions, letter for letter. Some end in `.txt`, so that nobody lays them out anew. */
export function earlierSolutionsOf(root: string, step: Step): string[] {
  const folder = `test/earlier/${step.folder}`;
  const names = filesIn(root, folder).filter((name) => /^[^.].*\.ts(\.txt)?$/.test(name));
  return names.map((name) => readText(root, `${folder}/${name}`));
}

/** The names in a folder, sorted, without what the system has put there; none if there is no such folder. */
export function filesIn(root: string, folder: string): string[] {
  const names = existsSync(join(root, folder)) ? readdirSync(join(root, folder)) : [];
  return names.filter((name) => !JUNK_FILES.test(name)).sort();
}
