import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { earlierSolutionsOf, solutionOf } from '../../../../src/course/content/material.ts';
import { originOf } from '../../../../src/course/source/starter-origin.ts';
import { replaceFile } from '../../../../src/platform/fs/replace-file.ts';
import { ROOT } from '../../../../src/platform/fs/root.ts';
import { STEPS } from '../../../../src/course/content/course-steps.ts';
import { fileOf } from '../../../../src/course/content/step.ts';
import { update } from '../../../../src/update/starters/update.ts';
import { temporaryFolder } from '../../support/code-folder.ts';
import { diagnose } from '../../../../src/course/source/diagnose.ts';
import { describeDiagnosis } from '../../../../src/course/source/diagnosis.ts';

test.each(STEPS)('$folder is not taken for an older one when its comments or a function are deleted', (step) => {
  const versions = [solutionOf(ROOT, step), ...earlierSolutionsOf(ROOT, step)];
  for (const deleted of [/^ *\/\*\*.*?\*\/\n/gms, /^function .*?^}\n/gms])
    expect(versions.indexOf(originOf(versions[0]!.replace(deleted, ''), versions))).toBe(0);
});

test('a file zeroed by a power failure is reported as corrupted, and update leaves it alone', async () => {
  const [root, step] = [temporaryFolder(), STEPS[0]!];
  const file = join(root, 'steps', fileOf(step));
  replaceFile(file, Buffer.alloc(300));
  expect(describeDiagnosis(diagnose(file)!, 'push.ts')).toContain('corrupted');
  await expect(update(root, [step], new Date(0))).rejects.toThrow('corrupted');
  expect(readFileSync(file)).toHaveLength(300);
});

test('inlining a helper does not make a step look like an older version', () => {
  const versions = [solutionOf(ROOT, STEPS[4]!), ...earlierSolutionsOf(ROOT, STEPS[4]!)];
  const mine = versions[0]!.replace(/^function timerId.*?^}\n/ms, '').replace(/timerId\((.+?)\)/g, '`ping $${$1}`');
  expect(versions.indexOf(originOf(mine, versions))).toBe(0);
});
