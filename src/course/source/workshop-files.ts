import { stepsRunBy } from '../content/course-steps.ts';
import { labelOf, type Step } from '../content/step.ts';

/** What `publish` adds to a student edition is in this folder. */
export const EDITION_FOLDER = 'edition';

/**
 * What code that both editions share may know about a workshop folder. The terminal passes the folder on disk, and the
 * browser edition passes one in memory. A path is absolute, or relative to the workshop's root.
 */
export interface WorkshopFiles {
  /** Undefined if there is no such file. */
  read(path: string): string | undefined;
  /** The absolute path, in the form that identifies a code folder. */
  resolve(path: string): string;
  /** The path from the root, with slashes, of a file or file URL in a stack trace. Undefined outside `folder`. */
  nameIn(folder: string, file: string): string | undefined;
  /** Undefined while the solution is withheld. */
  solution(step: Step): string | undefined;
  /** Every known version of the solution, the current one first. */
  solutions(step: Step): readonly string[];
  /** Every known version of the starter, the current one first. */
  starters(step: Step): readonly string[];
}

export function hasSolutionsUpTo(files: WorkshopFiles, last: Step): boolean {
  return stepsRunBy(last).every((step) => files.solution(step) !== undefined);
}

/** The sentence for anything that needs a solution that this copy lacks. */
export function notReleased(step: Pick<Step, 'number'>): string {
  return `your instructor has not released the solution for step ${labelOf(step.number)}`;
}
