import { join } from 'node:path';
import { expect, test } from 'vitest';
import { STEPS } from '../../../../src/course/content/course-steps.ts';
import { fileOf } from '../../../../src/course/content/step.ts';
import { diagnose, diagnoseStep } from '../../../../src/course/source/diagnose.ts';
import { rootCause } from '../../../../src/course/source/diagnosis.ts';
import { replaceFile } from '../../../../src/platform/fs/replace-file.ts';
import { temporaryFolder } from '../../support/code-folder.ts';

const CONFLICTED = 'let a;\n<<<<<<< mine\n=======\n>>>>>>> theirs\n';

test.each([
  ['utf-16', Buffer.from('let a;', 'utf16le'), undefined],
  ['corrupted', 'let a;\0\0', undefined],
  ['merge-conflict', CONFLICTED, 2],
  ['mixed-encoding', 'let a;\n\nb\0', 3],
  ['invisible-character', 'let a;\nlet \u200bb;', 2],
])('diagnoses %s with its file and line', (kind, contents, line) => {
  const file = join(temporaryFolder(), 'step.ts');
  replaceFile(file, contents);
  expect(diagnose(file)).toEqual({ kind, file, line });
});

test('traces a broken import to the helper', () => {
  const folder = temporaryFolder();
  const file = join(folder, 'helper.ts');
  replaceFile(join(folder, fileOf(STEPS[0]!)), "import '../helper.ts';");
  replaceFile(file, CONFLICTED);
  expect(rootCause(diagnoseStep(folder, STEPS[0]!)!)).toEqual({ kind: 'merge-conflict', file, line: 2 });
});
