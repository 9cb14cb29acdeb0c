import { expect, test } from 'vitest';
import { endsCalm, readScript } from '../../../src/cluster/script.ts';

test('reads deeds in the order in which they happen, what lasts with its end', () => {
  expect(readScript('write 0=a@6; stop 4@2-5; kill 3@5; cut 0-3@7-9; loss 0.1@8-9; leave 1@3; start 3@9', 10, 8)).toEqual([
    { do: 'stop', id: 4, round: 2 },
    { do: 'leave', id: 1, round: 3 },
    { do: 'go', id: 4, round: 5 },
    { do: 'kill', id: 3, round: 5 },
    { do: 'write', id: 0, value: 'a', round: 6 },
    { do: 'cut', first: 0, last: 3, round: 7 },
    { do: 'loss', share: 0.1, round: 8 },
    { do: 'heal', round: 9 },
    { do: 'loss', share: 0, round: 9 },
    { do: 'start', id: 3, round: 9 },
  ]);
});

test('reads deeds on a line each, as a file has them', () => {
  expect(readScript('\ufeffkill 3@5\r\nkill 4@6\n', 10, 8)).toEqual(readScript('kill 3@5; kill 4@6', 10, 8));
});

test('reads an empty script', () => expect(readScript(' ; ', 10, 8)).toEqual([]));

test('lets a new member be started, and named from then on', () => {
  expect(readScript('start 8@3; kill 8@5', 10, 8)).toHaveLength(2);
});

test.each([
  ['kill 3', 'is not an action'],
  ['kill 3@5, start 3@9', 'separate them with semicolons'],
  ['kill three@5', '"three" is not an integer'],
  ['kill 3@0', 'happens in round 0; expected 1 to 10'],
  ['kill 3@11', 'happens in round 11; expected 1 to 10'],
  ['kill 3@5-8', 'takes a single round, not a range: kill 3@5'],
  ['stop 3@5-5', 'ends in round 5; expected 6 to 10'],
  ['write a@2', 'is not a valid write'],
  ['cut 3@5', 'is not a valid partition'],
  ['cut 5-3@5', 'names member 3; expected a range within 0 to 7'],
  ['partition 0-9@5', 'names member 9; expected a range within 0 to 7'],
  ['loss 2@5', 'is not a valid loss rate'],
  ['murder 3@5', 'is an unknown action'],
  ['kill 8@5', 'names member 8; expected 0 to 7, or start it in an earlier round'],
  ['kill 8@5; start 8@6', 'names member 8; expected 0 to 7, or start it in an earlier round'],
  ['start 9@5', 'names member 9; expected 0 to 8 (the next unused ID)'],
])('refuses “%s” in a sentence', (script, sentence) => {
  expect(() => readScript(script, 10, 8)).toThrow(sentence);
  expect(() => readScript(script, 10, 8)).toThrow(/^--script: /);
});

test.each([
  ['kill 3@5; stop 2@3-6; cut 0-1@2-9; loss 0.3@2-10', true],
  ['stop 2@3; kill 2@5', true],
  ['kill 3@20', false],
  ['stop 2@3', false],
  ['cut 0-1@2', false],
  ['loss 0.3@2', false],
])('does "%s" leave calm rounds at the end? %s', (script, is) => {
  expect(endsCalm(readScript(script, 25, 8), 25)).toBe(is);
});

test('a cut that begins where another ends holds, in whatever order they are written', () => {
  expect(readScript('cut 2-3@6-10; cut 0-1@3-6', 12, 6).map((deed) => deed.do)).toEqual(['cut', 'heal', 'cut', 'heal']);
});
