import { spawnSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { ROOT } from '../../../../test/unit/support/cli.ts';
import { drive, HAS_TERMINAL } from '../../../../test/unit/support/terminal.ts';
import { roomFolder } from './room-folder.ts';

test.runIf(HAS_TERMINAL).each(['SIGTERM', 'SIGHUP'] as const)('a room in a terminal ends on %s', async (signal) => {
  const room = drive(roomFolder().root, ['room', '--alone', '2', '--port', '17946']);
  await room.shows('q quit');
  room.signal(signal);
  expect(await room.ended).toBe(0);
});

test.runIf(HAS_TERMINAL)('after a quit, the room asks which class this is, and after a crash it resumes', async () => {
  const workshop = roomFolder();
  const code = () => JSON.parse(workshop.read('.workshop/room.json')).secret;
  async function teach(answer: string | undefined, announcement: string, ending: 'SIGTERM' | 'SIGKILL') {
    const room = workshop.terminal('room', '--host', '127.0.0.1', '--port', '17952');
    if (answer !== undefined) {
      await room.shows('Is this the same class');
      room.press(`${answer}\r`);
    }
    await room.shows(announcement);
    await room.shows('q quit');
    process.kill(JSON.parse(workshop.read('.workshop/room.json')).pid, ending);
    await room.ended;
    return code();
  }
  const morning = await teach(undefined, 'Started a new class.', 'SIGTERM');
  expect(await teach('same', 'Resumed the class', 'SIGKILL')).toBe(morning);
  expect(await teach(undefined, '--class new', 'SIGTERM')).toBe(morning);
  expect(await teach('n', 'Started a new class.', 'SIGTERM')).not.toBe(morning);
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
