import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { checkEarlier, keepEarlier } from '../../../../src/authoring/verify/earlier.ts';
import { earlierSolutionsOf } from '../../../../src/course/content/material.ts';
import { replaceFile } from '../../../../src/platform/fs/replace-file.ts';
import { fileOf, STEPS } from '../../../../src/course/content/steps.ts';
import { HAS_GIT, temporaryFolder } from '../../support/code-folder.ts';

test.runIf(HAS_GIT)('a changed solution is found until the one before is kept; drafts unknown to git are not', () => {
  const [root, step] = [temporaryFolder(), STEPS[0]!];
  const change = (text: string): void => {
    replaceFile(join(root, 'solutions', fileOf(step)), text);
    expect(checkEarlier(root, step)).toHaveLength(1);
    keepEarlier(root, step);
    expect(checkEarlier(root, step)).toEqual([]);
  };
  change('// “released”\n');
  for (const args of [['init'], ['add', '.']]) execFileSync('git', args, { cwd: root, stdio: 'pipe' });
  change('// a draft\n');
  change('// the next one\n');
  expect(earlierSolutionsOf(root, step)).toEqual(['// “released”\n']);
});
