import { expect, test } from 'vitest';
import { statement } from '../../../../solutions/06-suspicion/suspicion.ts';
import { incarnationOf, memberKey, memberOfKey, stateOf, versionOf } from '../../../../src/host/node/membership.ts';

test.each(['alive', 'suspect', 'dead'] as const)('encodes and decodes %s as step 06 does', (state) => {
  for (const incarnation of [0, 1, 2 ** 49]) {
    const { key, version } = statement(17, incarnation, state);
    expect([memberKey(17), versionOf(incarnation, state)]).toEqual([key, version]);
    expect([memberOfKey(key), incarnationOf(version), stateOf(version)]).toEqual([17, incarnation, state]);
  }
});

test.each(['rumor', 'member/', 'member/-1', 'member/1e3', 'member/1\n', 'a member/1'])('%j names no member', (key) => {
  expect(memberOfKey(key)).toBeUndefined();
});
