import { expect, test } from 'vitest';
import { ROOT } from '../support/cli.ts';
import { drive, HAS_TERMINAL } from '../support/terminal.ts';

test.runIf(HAS_TERMINAL)('a room in a terminal ends on a signal, as it does on q', async () => {
  const room = drive(ROOT, ['room', '--alone', '2', '--port', '17946']);
  await room.shows('q quit');
  room.signal('SIGTERM');
  expect(await room.ended).toBe(0);
});
