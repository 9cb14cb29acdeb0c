import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { withBrowser } from '../../deck/devtools.ts';
import { temporaryFolder } from '../../../../test/unit/support/code-folder.ts';

test.skipIf(process.platform === 'win32').each([
  ['exited unexpectedly (exit code 1)', 'exit 1', 0o755, undefined],
  ['failed to start (EACCES)', '', 0o644, undefined],
  ['is not responding', 'exec sleep 60', 0o755, 1],
])('the error names the browser if it %s', async (reason, line, mode, timeout) => {
  const program = join(temporaryFolder(), 'browser');
  writeFileSync(program, `#!/bin/sh\n${line}\n`, { mode });
  await expect(withBrowser(program, [], async () => {}, timeout)).rejects.toThrow(`${program} ${reason}`);
});
