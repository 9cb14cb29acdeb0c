import { cpSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { STEPS } from '../../../../src/course/content/course-steps.ts';
import { ROOT } from '../../../../src/platform/fs/root.ts';
import { UsageError } from '../../../../src/platform/refusal.ts';
import { temporaryFolder } from '../../../../test/unit/support/code-folder.ts';
import { mistakeOf } from '../../liar/liar-code.ts';
import { liarsOf } from '../../liar/liars.ts';

const MERGE = STEPS[2]!;

function copyOfCourse() {
  const root = temporaryFolder();
  for (const part of ['solutions', 'test/mistakes']) cpSync(join(ROOT, part), join(root, part), { recursive: true });
  return root;
}

test('a liar is refused if its mistake no longer fits the solution', () => {
  const root = copyOfCourse();
  const file = join(root, 'solutions/03-merge/merge.ts');
  writeFileSync(file, readFileSync(file, 'utf8').replaceAll(';', ''));
  expect(() => liarsOf(MERGE).map((liar) => mistakeOf(root, MERGE, liar))).toThrow(UsageError);
});

test('a liar names a mistakes file with the wrong extension', () => {
  const root = copyOfCourse();
  renameSync(join(root, 'test/mistakes/03-merge.md'), join(root, 'test/mistakes/03-merge.txt'));
  expect(() => mistakeOf(root, MERGE, liarsOf(MERGE)[0]!)).toThrow('03-merge.txt');
});
