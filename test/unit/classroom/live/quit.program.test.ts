import { spawnSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { ROOT } from '../../support/cli.ts';
import { drive, HAS_TERMINAL } from '../../support/terminal.ts';

test.runIf(HAS_TERMINAL).each(['SIGTERM', 'SIGHUP'] as const)('a room in a terminal ends on %s', async (signal) => {
  const room = drive(ROOT, ['room', '--alone', '2', '--port', '17946']);
  await room.shows('q quit');
  room.signal(signal);
  expect(await room.ended).toBe(0);
});

test.runIf(HAS_TERMINAL)('Ctrl+Break at the name prompt restores the terminal', async () => {
  // The shell outlives the command, and then shows the settings of the terminal.
  const thenShow = `sh -c '"$@"; stty -a' sh`;
  const room = drive(ROOT, ['room', '127.0.0.1:17948', 'abc', '--code solutions'], thenShow);
  await room.shows('Your name');
  spawnSync('sh', ['-c', `pkill -QUIT -P $(pgrep -P ${room.pid})`]);
  await room.ended;
  expect(room.raw()).toMatch(/ echo /);
});
