import { setTimeout as pause } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { ROOT } from '../../support/cli.ts';
import { drive, HAS_TERMINAL } from '../../support/terminal.ts';

const [CTRL_S, CTRL_Q] = ['\x13', '\x11'];
/** In milliseconds. The idle timeout is ten seconds. */
const LONG_ENOUGH = 20_000;

test.runIf(HAS_TERMINAL)('pausing --json output with Ctrl-S does not cause a timeout', async () => {
  const play = drive(ROOT, ['play', '7', '--json', '--code', 'solutions']);
  while (!play.raw().includes('"round"')) await pause(10);
  play.press(CTRL_S);
  await pause(LONG_ENOUGH);
  play.press(CTRL_Q);
  expect(await play.ended).toBe(0);
});
