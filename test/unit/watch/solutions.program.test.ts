import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { STATE_FILE } from '../../../src/learner/progress/store.ts';
import { drive, HAS_TERMINAL, workshopCopy } from '../support/terminal.ts';

test.runIf(HAS_TERMINAL)('watch mode on the solutions does not change the saved progress', async () => {
  const root = workshopCopy();
  const watchMode = drive(root, ['start', '--code', 'solutions']);
  await watchMode.shows(/Step [2-8] of \d+/);
  watchMode.signal('SIGTERM');
  await watchMode.ended;
  expect(existsSync(join(root, STATE_FILE))).toBe(false);
});
