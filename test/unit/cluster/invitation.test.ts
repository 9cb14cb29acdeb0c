import { expect, test } from 'vitest';
import { fromHex, invitation, invitationInLines, makeSecret, usualHost } from '../../../src/cluster/invitation.ts';

test('a secret can be read from a wall: no letter that looks like another one', () => {
  for (let i = 0; i < 200; i++) expect(makeSecret()).toMatch(/^[abcdefghijkmnpqrstuvwxyz2-9]{4}(-[abcdefghijkmnpqrstuvwxyz2-9]{4}){2}$/);
});

test('what others type is one line, which a shell reads as it was meant', () => {
  expect(invitation(['192.168.1.5:7946'], 'k7f3-9qmx-2wtb', undefined)).toBe('node rumor cluster --join 192.168.1.5:7946 --secret k7f3-9qmx-2wtb');
  expect(invitation(['[::1]:7', '10.0.0.1:7'], 'two words', 'class')).toBe('node rumor cluster --join "[::1]:7" --join 10.0.0.1:7 --secret "two words" --label class');
});

const ODD = ['pa$$word', 'hello!you', 'a`b', 'a\\b', 'say "hi"', '%PATH%', '-dash', '“so”'];

test.each(ODD)('no shell makes another secret or label of %s', (text) => {
  const read = (line: string) => /--hex --secret (\w+) --label (\w+)$/.exec(line)?.slice(1).map(fromHex);
  expect(read(invitation([], text, 'class'))).toEqual([text, 'class']);
  expect(read(invitation([], 'word', text))).toEqual(['word', text]);
});

test('who joins is told a round of another length, for it must be the same on all machines', () => {
  expect(invitation([], 'word', undefined, 200)).toBe('node rumor cluster --secret word --round 200');
});

test('you listen on the kind of address that you were invited to', () => {
  expect([[], ['127.0.0.1:7'], ['[::1]:7']].map((seeds) => usualHost(false, seeds))).toEqual(['127.0.0.1', '0.0.0.0', '::']);
});

test('on a screen, the first line is a whole command that fits into 80 columns', () => {
  const lines = invitationInLines(['192.168.178.123:7946', '10.0.0.1:7946'], 'k7f3-9qmx-2wtb', undefined).split('\n');
  expect(lines).toEqual([
    'node rumor cluster --join 192.168.178.123:7946 --secret k7f3-9qmx-2wtb',
    'if there is no response, add: --join 10.0.0.1:7946',
  ]);
});

test('a command that does not fit says that it is one line', () => {
  expect(invitationInLines(['192.168.1.5:7946'], 'k7f3-9qmx-2wtb', 'blue')).toMatch(/ --label blue\n.* as one line$/);
});
