import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { rumor } from '../../../test/unit/support/cli.ts';
import { workshopCopy } from '../../../test/unit/support/terminal.ts';

test('the grader names a test file in UTF-16', async () => {
  const root = workshopCopy();
  writeFileSync(join(root, 'test/03-merge.test.ts'), '\uFEFFexport {};', 'utf16le');
  const { stderr } = await rumor(['grade', 'solutions', '--steps', '3'], {}, root);
  expect(stderr).toContain('03-merge.test.ts is encoded as UTF-16');
});
