import { existsSync, statSync } from 'node:fs';
import { isAbsolute, join, resolve } from 'node:path';
import { ROOT } from '../../platform/fs/root.ts';
import { readIfThere } from '../../platform/fs/files.ts';
import { replaceFile } from '../../platform/fs/replace-file.ts';
import { ALL_STEPS } from '../content/course-steps.ts';
import { fileOf, type Step } from '../content/step.ts';
import { SOLUTION_STYLES, styledSolution, type SolutionStyle } from '../content/variants.ts';
import { truePath } from '../../platform/fs/true-path.js';
import type { Flag } from '../../platform/arguments.ts';
import { UsageError } from '../../platform/refusal.ts';
import { notReleased } from './workshop-files.ts';
import { insteadOf, suggestSimilarFile } from './misplaced-files.ts';

/** The absolute path, without links, of a folder that holds the code of `step`. A name without a slash may be `steps`, `solutions` or a solution style. */
export function codeFolder(named: string, step: Step, flag = '--code'): string {
  if (named === 'steps' && step.isLeftOut === true) {
    throw new UsageError(`this runs your step ${step.number}, which is not part of this course`);
  }
  const folder = isAbsolute(named) ? named : [resolve(named), join(ROOT, named)].find((path) => existsSync(path));
  const style = SOLUTION_STYLES.find((each) => each === named);
  if (folder === undefined && style !== undefined) {
    if (styledSolution(ROOT, step, style) === undefined) throw new UsageError(`${flag} ${named}: ${notReleased(step)}`);
    return styledFolder(ROOT, style);
  }
  if (folder === undefined || !existsSync(folder) || !statSync(folder).isDirectory()) {
    if (named === 'steps') throw new UsageError('the steps folder is missing; if you renamed it, rename it back to steps (lowercase)');
    if (named === 'solutions') throw new UsageError(`${flag} ${named}: ${notReleased(step)}`);
    const usual = 'no such folder; expected steps, solutions, or a folder with the same layout';
    throw new UsageError(`${flag} ${named}: ${suggestSimilarFile(named, 'folder') ?? usual}`);
  }
  if (!existsSync(join(folder, fileOf(step)))) {
    if (folder === join(ROOT, 'solutions')) throw new UsageError(`${flag} ${named}: ${notReleased(step)}`);
    const instead = insteadOf(folder, step);
    // Nobody types --code steps: it is the default.
    const which = named === 'steps' ? 'the steps folder' : `${flag} ${named}: that folder`;
    const advice = named === 'steps' ? `; run node rumor reset ${step.number} to restore it` : '';
    throw new UsageError(`${which} has no ${fileOf(step)}${instead === undefined ? advice : `; found ${instead}`}`);
  }
  return truePath(folder);
}

/** Writes the released solutions in this style to a folder laid out like `steps/`, and returns its path. */
export function styledFolder(root: string, style: SolutionStyle): string {
  const folder = join(root, '.workshop', 'solutions', style);
  for (const step of ALL_STEPS) {
    const source = styledSolution(root, step, style);
    const file = join(folder, fileOf(step));
    if (source !== undefined && readIfThere(file) !== source) replaceFile(file, source);
  }
  return truePath(folder);
}

export const codeFlag: Flag = {
  type: 'string',
  value: 'FOLDER',
  help: 'code to run: steps (yours, the default), solutions, plain or unusual (other correct solutions), or a folder with the same layout',
};
