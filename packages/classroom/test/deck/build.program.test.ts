import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { ROOT, rumor } from '../../../../test/unit/support/cli.ts';
import { workshopCopy } from '../../../../test/unit/support/terminal.ts';

test('the build names the decisions whose solution has an infinite loop, and still finishes', async () => {
  const root = workshopCopy();
  for (const part of ['slides', 'test/mistakes']) cpSync(join(ROOT, part), join(root, part), { recursive: true });
  const solution = join(root, 'solutions/08-cluster/cluster.ts');
  const code = readFileSync(solution, 'utf8');
  // No cached result fits this code, so the test also shows that a file in UTF-16 runs.
  writeFileSync(solution, `\uFEFF${code.replace(/export function createNode.*/, '$& while (true);')}`, 'utf16le');

  const result = await rumor(['slides', 'build', '--private'], {}, root);
  expect(result.code).toBe(0);
  expect(result.stderr.trim().split('\n').sort()).toEqual([
    expect.stringMatching(/"decide how long to remember the dead" has no results: .*did not return/),
    expect.stringMatching(/"decide where the seeds go" has no results: .*did not return/),
  ]);
});
