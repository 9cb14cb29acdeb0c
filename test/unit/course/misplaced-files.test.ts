import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { STEPS } from '../../../src/course/content/course-steps.ts';
import { temporaryFolder } from '../support/code-folder.ts';
import { insteadOf } from '../../../src/course/source/misplaced-files.ts';

test.each(['02-Push', '02-push (1)', '02_push'])('finds a step file in a folder named %s', (name) => {
  const folder = temporaryFolder();
  mkdirSync(join(folder, name));
  writeFileSync(join(folder, name, 'push.ts'), '');
  expect(insteadOf(folder, STEPS[1]!)).toBe(`${name}/push.ts`);
});

test('finds a step file that TextEdit saved as RTF', () => {
  const folder = temporaryFolder();
  mkdirSync(join(folder, '02-push'));
  writeFileSync(join(folder, '02-push', 'push.ts.rtf'), '');
  expect(insteadOf(folder, STEPS[1]!)).toBe('02-push/push.ts.rtf');
});
