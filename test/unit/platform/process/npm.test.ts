import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { npm } from '../../../../src/platform/process/run-npm.ts';
import { Refusal } from '../../../../src/platform/refusal.ts';
import { temporaryFolder } from '../../support/code-folder.ts';

test('reports an npm network failure in one sentence', async () => {
  const folder = temporaryFolder();
  const output = JSON.stringify('npm error code EAI_AGAIN\nnpm error request failed\nnpm error A complete log');
  writeFileSync(join(folder, 'npm-cli.js'), `console.error(${output}); process.exitCode = 1;`);
  vi.stubEnv('npm_execpath', join(folder, 'npm-cli.js'));
  onTestFinished(() => void vi.unstubAllEnvs());
  const error = await npm(['cache', 'add'], folder).catch((thrown) => thrown);
  expect(error).toBeInstanceOf(Refusal);
  expect(error.message).toMatch(/^npm cache failed \(request failed\); it needs network access.*$/);
});
