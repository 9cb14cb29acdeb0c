import { expect, test } from 'vitest';
import { rumor } from '../../support/cli.ts';
import { solutionsWith } from '../../support/code-folder.ts';

test('code that is paused under a debugger is not stopped', async () => {
  // Longer than the idle timeout.
  const pause = 'let pause = 13_000;\nconst word = new Int32Array(new SharedArrayBuffer(4));';
  const code = solutionsWith(
    '01-peer-selection/select-peers.ts',
    (text) => `${pause}\n${text.replace('const others =', 'Atomics.wait(word, 0, 0, pause);\npause = 0;\n$&')}`,
  );
  const played = await rumor(['play', '1', '--code', code, '--plain'], { NODE_OPTIONS: '--inspect=127.0.0.1:0' });
  expect(played.code, played.stdout + played.stderr).toBe(0);
});

test('a run under a debugger ends although the code has left a timer behind', async () => {
  // The pause gives the watchdog thread time to connect.
  const start = 'setInterval(() => {}, 1000);\nAtomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1000);';
  const code = solutionsWith('01-peer-selection/select-peers.ts', (text) => `${start}\n${text}`);
  const played = await rumor(['play', '1', '--code', code, '--plain'], { NODE_OPTIONS: '--inspect=127.0.0.1:0' });
  expect(played.code, played.stdout + played.stderr).toBe(0);
});
