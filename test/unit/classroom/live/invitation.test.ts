import { expect, test } from 'vitest';
import { connectionAdvice, joinCommand } from '../../../../src/classroom/live/invitation.ts';
import { openRelay } from '../../../../src/wire/relay.ts';

test('the join command quotes the secret as one shell argument', () => {
  const lines = ['a-b', 'blue horse', 'Pa$$word'].map((secret) => joinCommand('wall:7946', secret));
  expect(lines).toEqual(['a-b', '"blue horse"', "'Pa$$word'"].map((word) => `node rumor room wall ${word}`));
});

test('warns the instructor about anything that may keep learners from joining', () => {
  expect(connectionAdvice(['wall:7946'], 'a')).toEqual([]);
  expect(connectionAdvice(['localhost:7946'], 'a').join()).toContain('cannot reach');
  expect(connectionAdvice(['cable:7946', 'wifi:7946'], 'a').join()).toContain('--host wifi');
  expect(connectionAdvice(['wall:7946'], '$a').join()).toContain('secret');
});

test('explains that a port is in use', async () => {
  const first = await openRelay({ host: '127.0.0.1', port: 0 });
  const second = openRelay({ host: '127.0.0.1', port: first.port }).finally(() => first.close());
  await expect(second).rejects.toThrow('the port is in use');
});
