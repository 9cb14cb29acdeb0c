import { join } from 'node:path';
import { expect, test } from 'vitest';
import { loadProgress, STATE_FILE } from '../../../src/learner/progress/store.ts';
import { rumor } from '../support/cli.ts';
import { workshopCopy } from '../support/terminal.ts';

test('catch-up can skip ahead to the optional step', async () => {
  const root = workshopCopy();
  const { code, stdout } = await rumor(['catch-up', '9'], {}, root);
  expect(code).toBe(0);
  expect(stdout).toContain('To continue with step 9');
  expect(loadProgress(join(root, STATE_FILE)).progress.current).toBe(9);
});
