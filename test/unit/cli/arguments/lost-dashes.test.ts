import { expect, onTestFinished, test, vi } from 'vitest';
import { rumorHere } from '../../support/cli.ts';
import { refusal } from './command-lines.ts';

test.each([
  ['undo --list', 'undo', [], { list: 'true' }, 'npm did not pass on --list, so undo was not run; run it without npm: node rumor undo --list'],
  ['play 4 --kill 17@5 --plain', 'play', ['4', '17@5'], { kill: 'true', plain: 'true' }, 'node rumor play … --kill NODE@ROUND --plain'],
  ['play 4 --seed=7 --plain', 'play', ['4'], { seed: '7', plain: 'true' }, 'node rumor play 4 --seed 7 --plain'],
  ['play 4 --kill=17@5 --kill=18@6', 'play', ['4'], { kill: '17@5\n\n18@6' }, 'node rumor play 4 --kill 17@5 --kill 18@6'],
  ['play 4 --ping-timeout=200', 'play', ['4'], { ping_timeout: '200' }, 'node rumor play 4 --ping-timeout 200'],
  ['start --no-open', 'start', [], { open: '' }, 'node rumor start --no-open'],
])('npm run %s is refused, with the form that works', async (_typed, name, argv, kept, sentence) => {
  const message = await refusal(name, argv, kept);
  expect(message).toContain(sentence);
  expect(message).not.toContain('\n');
});

test('what npm was not asked for in this command, it has from somewhere else', async () => {
  expect(await refusal('undo', ['--list'], { list: 'true' })).toBeUndefined();
  expect(await refusal('undo', [], { list: 'true' }, 'test')).toBeUndefined();
  expect(await refusal('start', [], { loglevel: 'silent', fund: '' })).toBeUndefined();
});

test('undo without its --list undoes nothing', async () => {
  vi.stubEnv('npm_lifecycle_event', 'undo');
  vi.stubEnv('npm_config_list', 'true');
  onTestFinished(() => void vi.unstubAllEnvs());
  expect(await rumorHere(['undo'])).toEqual({ code: 2, stdout: '', stderr: 'npm did not pass on --list, so undo was not run; run it without npm: node rumor undo --list\n' });
});
