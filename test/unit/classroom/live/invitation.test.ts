import { expect, test } from 'vitest';
import { adviceOn, joinLine } from '../../../../src/classroom/live/invitation.ts';
import { openRelay } from '../../../../src/wire/relay.ts';

test('the secret on the wall is one word to a shell', () => {
  const lines = ['a-b', 'blue horse', 'Pa$$word'].map((secret) => joinLine('wall:7946', secret));
  expect(lines).toEqual(['a-b', '"blue horse"', "'Pa$$word'"].map((word) => `node rumor room wall ${word}`));
});

test('the instructor hears why others may not get in', () => {
  expect(adviceOn(['wall:7946'], 'a')).toEqual([]);
  expect(adviceOn(['localhost:7946'], 'a').join()).toContain('cannot reach');
  expect(adviceOn(['cable:7946', 'wifi:7946'], 'a').join()).toContain('--host wifi');
  expect(adviceOn(['wall:7946'], '$a').join()).toContain('secret');
});

test('a port that is taken is said in words', async () => {
  const first = await openRelay({ host: '127.0.0.1', port: 0 });
  const second = openRelay({ host: '127.0.0.1', port: first.port }).finally(() => first.close());
  await expect(second).rejects.toThrow('the port is in use');
});
