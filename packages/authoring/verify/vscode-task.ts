import { join } from 'node:path';
import { ALL_STEPS } from '../../../src/course/content/course-steps.ts';
import type { Step } from '../../../src/course/content/step.ts';
import { readIfThere } from '../../../src/platform/fs/files.ts';
import { replaceFile } from '../../../src/platform/fs/replace-file.ts';
import { regenerateCommand, type Finding } from './finding.ts';

const TASKS_FILE = '.vscode/tasks.json';

/** The file may contain comments, so the array of step numbers is edited as text. */
const STEP_OPTIONS = /"options": \[[\s\d",]*\]/;

/** Checks that the VS Code task "test a step" offers `step`. With `update`, it rewrites the choices instead. */
export function checkVsCodeTask(root: string, step: Step, update: boolean): Finding[] {
  const file = join(root, TASKS_FILE);
  const text = readIfThere(file) ?? '';
  const offered = STEP_OPTIONS.exec(text)?.[0];
  if (offered === undefined || offered.includes(`"${step.number}"`)) return [];
  const problem = `does not offer step ${step.number}; run ${regenerateCommand('starters')}`;
  // The task is only a shortcut, so an instructor's own step can do without it.
  if (!update) return step.isOwn === true ? [] : [{ where: TASKS_FILE, problem }];
  const numbers = ALL_STEPS.map(({ number }) => `"${number}"`);
  replaceFile(file, text.replace(offered, `"options": [${numbers.join(', ')}]`));
  return [];
}
