import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { ROOT, rumor, rumorHere } from '../support/cli.ts';
import { solutionsWith, temporaryFolder } from '../support/code-folder.ts';

test('a file that does not parse gets one sentence, once', async () => {
  const code = solutionsWith('02-push/push.ts', (text) => `const a = (;\n${text}`);
  const [bench, step] = await Promise.all([rumor(['maelstrom', '--code', code]), rumor(['step', '2', '--code', code])]);
  expect(bench).toMatchObject({ code: 2, stderr: '02-push/push.ts:1 does not parse: Unexpected ";"\n' });
  expect(step.stdout).toContain('does not parse');
  expect(step.stderr).toBe('');
});

test('a folder that PowerShell 5 has completed is found, and the flags after it count', async () => {
  const folder = join(temporaryFolder(), 'my work');
  cpSync(join(ROOT, 'solutions'), folder, { recursive: true });
  const { code, stdout } = await rumorHere(['play', '2', '--code', `${folder}" --nodes 7`]);
  expect([code, stdout]).toEqual([0, expect.stringMatching(/n=7|7 nodes/)]);
});
