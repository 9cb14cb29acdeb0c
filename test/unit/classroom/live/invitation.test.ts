import { expect, test } from 'vitest';
import { connectionAdvice, joinCode, joinCommand, parseJoinCode } from '../../../../src/classroom/live/invitation.ts';
import { openRelay } from '../../../../src/wire/relay.ts';

test('the join command quotes the secret as one shell argument', () => {
  const lines = ['a-b', 'blue horse', 'Pa$$word'].map((secret) => joinCommand('wall:7946', secret));
  expect(lines).toEqual(['a-b', '"blue horse"', "'Pa$$word'"].map((word) => `node rumor room wall ${word}`));
});

test.each(['k7f3-9qmx-2wtb', 'blue horse', "Pa$$'word", 'MyClassroom2'])(
  'the secret %s survives its code',
  (secret) => {
    for (const text of [joinCode('10.0.0.1:8000', secret), ` ${joinCommand('10.0.0.1:8000', secret)} `]) {
      expect(parseJoinCode(text)).toMatchObject({
        address: '10.0.0.1:8000',
        secrets: expect.arrayContaining([secret]),
      });
    }
  },
);

test('a code survives Caps Lock and missing dashes, but not a broken address', () => {
  expect(parseJoinCode('10.0.0.1  K7F39QMX 2WTB')!.secrets).toContain('k7f3-9qmx-2wtb');
  for (const text of ['', '10.0.0.1', '10.0.1 k7f3-9qmx-2wtb', '10.0.0.1:0 a'])
    expect(parseJoinCode(text)).toBeUndefined();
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
