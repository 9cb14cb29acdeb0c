import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { STEPS } from '../../../../src/course/content/course-steps.ts';
import { fileOf, type Step } from '../../../../src/course/content/step.ts';
import { RECORD_FILE } from '../../../../src/course/content/submission-record.ts';
import { ROOT } from '../../support/cli.ts';
import { reusedFolder } from '../../support/reused-folder.ts';

/** A repository in which the learner has written `mine` in every step. */
export function learnersRepository() {
  const root = reusedFolder();
  cpSync(join(ROOT, 'solutions'), join(root, 'solutions'), { recursive: true });
  // A checkout in which someone has taken the course holds their own tests and their catch-up record.
  const isCourseFile = (path: string): boolean => !path.endsWith('.test.ts') && !path.endsWith(RECORD_FILE);
  cpSync(join(ROOT, 'steps'), join(root, 'steps'), { recursive: true, filter: isCourseFile });
  const write = (step: number, text: string): void => writeFileSync(join(root, 'steps', fileOf(STEPS[step - 1]!)), text);
  for (const { number } of STEPS) write(number, `mine ${number}`);
  return {
    root,
    write,
    read: (step: number) => readFileSync(join(root, 'steps', fileOf(STEPS[step - 1]!)), 'utf8'),
    solution: (step: number) => readFileSync(join(root, 'solutions', fileOf(STEPS[step - 1]!)), 'utf8'),
  };
}

export const numbers = (steps: readonly Step[]): number[] => steps.map(({ number }) => number);
