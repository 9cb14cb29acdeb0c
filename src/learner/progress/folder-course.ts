/** What a transfer needs to know about the steps, in the terminal edition. */
import { join } from 'node:path';
import { earlierSolutionsOf, solutionIfGiven } from '../../course/content/material.ts';
import { inScratchFolder } from '../../course/source/workspace.ts';
import { readIfThere } from '../../platform/fs/files.ts';
import { replaceFile } from '../../platform/fs/replace-file.ts';
import { TestRunner, type SecondOpinionFor } from '../../runner/tests/runner.ts';
import { tellBusy } from '../../terminal/progress.ts';
import type { Course } from '../model/record/transfer.ts';
import { classify } from './written-files.ts';

export function courseIn(root: string, test: Course['test']): Course {
  return {
    test,
    classify: (step, source) => classify(root, step, source).file,
    solutionsOf(step) {
      const solution = solutionIfGiven(root, step);
      return solution === undefined ? [] : [solution, ...earlierSolutionsOf(root, step)];
    },
  };
}

/** The tests run in a scratch folder. Vitest starts only if one is needed. */
export function withCourse<T>(
  root: string,
  secondOpinion: SecondOpinionFor | undefined,
  use: (course: Course) => Promise<T>,
): Promise<T> {
  return inScratchFolder(root, async (folder) => {
    let runner: TestRunner | undefined;
    const course = courseIn(root, async (step, code) => {
      for (const [path, { source }] of Object.entries(code)) {
        const file = join(folder, path.slice('steps/'.length));
        if (readIfThere(file) !== source) replaceFile(file, source);
      }
      runner ??= await TestRunner.open({ root, code: folder, secondOpinion: await secondOpinion?.(folder) });
      return runner.run(step, { onBusy: tellBusy });
    });
    try {
      return await use(course);
    } finally {
      await runner?.close();
    }
  });
}
