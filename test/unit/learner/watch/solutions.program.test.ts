import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { STATE_FILE } from '../../../../src/learner/progress/store.ts';
import { drive, HAS_TERMINAL, workshopCopy } from '../../support/terminal.ts';

test.runIf(HAS_TERMINAL)('a look at the solutions leaves your own place alone', async () => {
  const root = workshopCopy();
  const loop = drive(root, ['start', '--code', 'solutions']);
  await loop.shows(/Step [2-8] of 8/);
  loop.signal('SIGTERM');
  await loop.ended;
  expect(existsSync(join(root, STATE_FILE))).toBe(false);
});
