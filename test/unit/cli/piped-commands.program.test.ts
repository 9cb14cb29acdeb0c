import { join } from 'node:path';
import { expect, test } from 'vitest';
import { loadProgress, STATE_FILE } from '../../../src/learner/progress/store.ts';
import { rumor } from '../support/cli.ts';
import { workshopCopy } from '../support/terminal.ts';

test('start, list, hint, catch-up and undo work together without a terminal', async () => {
  const root = workshopCopy();
  const run = (...args: string[]) => rumor(args, {}, root);

  const start = await run('start');
  expect(start.code).toBe(0);
  expect(start.stdout).toContain('Implement selectPeers on line');

  expect((await run('list')).stdout).toMatch(/1.+Peer selection/);
  const [first, second] = [await run('hint', '2'), await run('hint', '2')];
  expect(first.stdout).toMatch(/1 of \d/);
  expect(second.stdout).toMatch(/2 of \d/);

  expect((await run('undo')).stderr).toMatch(/there is no backup to restore/);
  await run('catch-up', '2');
  await run('catch-up', '3');
  expect(loadProgress(join(root, STATE_FILE)).progress.current).toBe(3);
  expect((await run('catch-up', '2')).stdout).toContain('also contains the solution. Run node rumor reset 2');
  expect((await run('undo', '--list')).stdout).toMatch(
    /before catch-up to step 3 +<- next undo\n +steps\/02-push[^]+before catch-up to step 2\n/,
  );
  expect((await run('undo')).stdout).toMatch(
    /02-push\/push\.ts is restored from [^]+; run node rumor undo \S+ to restore it\./,
  );
  expect((await run('undo')).stdout).toContain('01-peer-selection/select-peers.ts is restored from');
  expect((await run('undo')).stderr).toMatch(/every backup has already been restored/);
});
