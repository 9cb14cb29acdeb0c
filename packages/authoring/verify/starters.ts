import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { gapsIn, starterOf } from '../../../src/course/content/gaps.ts';
import { solutionProblems } from '../../../src/course/content/step-problems.ts';
import { ALL_STEPS } from '../../../src/course/content/course-steps.ts';
import { fileOf, type Step } from '../../../src/course/content/step.ts';
import { regenerateCommand, type Finding } from './finding.ts';
import { earlierSolutionsOf, readText, solutionOf } from '../../../src/course/content/material.ts';
import { replaceFile } from '../../../src/platform/fs/replace-file.ts';
import { testSyntaxErrors } from '../../../src/course/content/test-syntax.ts';
import { backUp } from '../../../src/learner/progress/backups.ts';

/** Checks that a starter can be derived from the step's solution. */
export function checkDerivation(root: string, step: Step): Finding[] {
  const solution = solutionOf(root, step);
  const findings = [...solutionProblems(step, solution), ...testSyntaxErrors(root, step)];
  if (!/\bTODO\b/.test(solution)) return findings;
  return [...findings, { where: `solutions/${fileOf(step)}`, problem: `has a TODO left in line ${lineOf(solution, /\bTODO\b/)}` }];
}

/** Is what lies in `steps/` what the learner should start from? */
export function compareStarter(root: string, step: Step): Finding[] {
  const where = `steps/${fileOf(step)}`;
  const command = regenerateCommand('starters');
  if (!existsSync(join(root, where))) return [{ where, problem: `does not exist; run ${command}` }];
  const starter = starterOf(solutionOf(root, step), step.number).split('\n');
  const found = readText(root, where).split('\n');
  const line = found.findIndex((text, i) => text !== starter[i]);
  if (line === -1 && found.length === starter.length) return [];
  const at = line === -1 ? found.length : line;
  const expected = starter[at] === undefined ? 'the end of the file' : JSON.stringify(starter[at]);
  const problem = `is generated from solutions/${fileOf(step)}, which gives ${expected} here. Make any change in that file, and then run ${command}`;
  return [{ where: `${where}:${at + 1}`, problem }];
}

/** Gives a newly added step its starter. */
export function addMissingStarter(root: string, step: Step): void {
  const file = join(root, 'steps', fileOf(step));
  if (!existsSync(file)) replaceFile(file, starterOf(solutionOf(root, step), step.number));
}

/** Writes what the learner should start from, unless somebody has written in the gaps. */
export function updateStarter(root: string, step: Step): void {
  const where = `steps/${fileOf(step)}`;
  if (!isStarter(root, where)) return;
  const [starter, ...earlier] = [solutionOf(root, step), ...earlierSolutionsOf(root, step)].map((solution) =>
    starterOf(solution, step.number),
  );
  // It may be the starter of a solution that was never committed, or have somebody's work beside its gaps.
  if (![starter, ...earlier].includes(readText(root, where))) {
    backUp(root, [step], new Date(), { why: 'regenerate starters' });
    process.stderr.write(`${where} was regenerated from solutions/${fileOf(step)}; node rumor undo restores the old file.\n`);
  }
  replaceFile(join(root, where), starter!);
}

/**
 * Does `steps/` hold starters, and can be compared? It does where git knows of no change in their code, or
 * nothing is written in the gaps of what has changed. Otherwise somebody is working there, and what they
 * wrote is nobody's business.
 */
export function stepsAreUntouched(root: string): boolean {
  try {
    const args = ['-c', 'core.quotePath=false', 'status', '--porcelain', '--untracked-files=all', '--', 'steps/*.ts'];
    const changed = execFileSync('git', args, { cwd: root, encoding: 'utf8', stdio: 'pipe' }).split('\n').filter((line) => line !== '');
    return changed.every((line) => isStarter(root, line.slice(3)));
  } catch {
    // Without git, only the gaps can tell.
    return ALL_STEPS.every((step) => isStarter(root, `steps/${fileOf(step)}`));
  }
}

function isStarter(root: string, where: string): boolean {
  const gaps = existsSync(join(root, where)) ? gapsIn(readText(root, where)) : [];
  return gaps.length > 0 && gaps.every(({ lines, closed }) => closed && lines.length === 1 && /^\s*throw new Error\('TODO /.test(lines[0]!));
}

function lineOf(text: string, pattern: RegExp): number {
  return text.slice(0, text.search(pattern)).split('\n').length;
}
