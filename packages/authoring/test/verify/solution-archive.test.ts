import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { checkArchive, archiveSolution } from '../../verify/solution-archive.ts';
import { earlierSolutionsOf } from '../../../../src/course/content/material.ts';
import { replaceFile } from '../../../../src/platform/fs/replace-file.ts';
import { STEPS } from '../../../../src/course/content/course-steps.ts';
import { fileOf } from '../../../../src/course/content/step.ts';
import { HAS_GIT, temporaryFolder } from '../../../../test/unit/support/code-folder.ts';

test.runIf(HAS_GIT)('reports a changed solution until it is archived, and skips drafts unknown to Git', () => {
  const [root, step] = [temporaryFolder(), STEPS[0]!];
  const change = (text: string): void => {
    replaceFile(join(root, 'solutions', fileOf(step)), text);
    expect(checkArchive(root, step)).toHaveLength(1);
    archiveSolution(root, step);
    expect(checkArchive(root, step)).toEqual([]);
  };
  change('// “released”\n');
  for (const args of [['init'], ['add', '.']]) execFileSync('git', args, { cwd: root, stdio: 'pipe' });
  change('// a draft\n');
  change('// the next one\n');
  expect(earlierSolutionsOf(root, step)).toEqual(['// “released”\n']);
});
