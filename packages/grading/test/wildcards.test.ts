import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { rumorHere } from '../../../test/unit/support/cli.ts';
import { temporaryFolder } from '../../../test/unit/support/code-folder.ts';

test('grade expands wildcards that the shell did not', async () => {
  const folder = temporaryFolder();
  for (const name of ['._part (1).json', 'other.json', 'part (1).JSON']) writeFileSync(join(folder, name), '{}');
  expect((await rumorHere(['grade', '--merge', join(folder, '*part (*).json')])).stderr).toContain('part (1).JSON');
  expect((await rumorHere(['grade', '--merge', join(folder, '*.txt')])).stderr).toContain('*.txt');
});
