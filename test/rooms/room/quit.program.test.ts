import { expect, test } from 'vitest';
import { ROOT } from '../support/cli.ts';
import { drive, HAS_TERMINAL } from '../support/terminal.ts';

test.runIf(HAS_TERMINAL).each(['SIGTERM', 'SIGHUP'] as const)('a room in a terminal ends on %s', async (signal) => {
  const room = drive(ROOT, ['room', '--alone', '2', '--port', '17946']);
  await room.shows('q quit');
  room.signal(signal);
  expect(await room.ended).toBe(0);
});
