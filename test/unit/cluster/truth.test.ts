import { expect, test } from 'vitest';
import type { Belief, NodeId, Update } from '../../../src/gossip/types.ts';
import { errorsOf, survivingWrites, type Truth } from '../../../src/cluster/truth.ts';
import type { Mind } from '../../../src/cluster/ipc-messages.ts';

const about = (id: NodeId): Update => ({ key: `member/${id}`, value: 'alive', version: 1, writer: id });
const RUMOR: Update = { key: 'rumor', value: 'a', version: 2, writer: 1 };
const TRUTH: Truth = { living: [0, 1], gone: [2], written: new Map([['rumor', RUMOR]]) };

function mind(known: readonly Update[], beliefs: readonly (readonly [NodeId, Belief])[]): Mind {
  return { known, beliefs, traffic: { sent: 0, received: 0, bytesSent: 0, bytesReceived: 0, unsent: 0, dropped: {} } };
}

test('finds nothing where the truth is known', () => {
  expect(errorsOf(0, mind([about(0), about(1), about(2), RUMOR], [[2, 'dead']]), TRUTH)).toEqual([]);
});

test('asks nobody to know of who went before it came', () => {
  expect(errorsOf(0, mind([about(1), RUMOR], []), TRUTH)).toEqual([]);
});

test('says who is unknown, and about whom somebody is wrong', () => {
  expect(errorsOf(0, mind([about(2), RUMOR], []), TRUTH)).toEqual(['has not discovered member 1', 'considers member 2 alive, but it is down']);
  expect(errorsOf(0, mind([about(1), about(2), RUMOR], [[1, 'dead'], [2, 'suspect']]), TRUTH)).toEqual(['considers member 1 dead, but it is alive', 'considers member 2 suspect, but it is down']);
  expect(errorsOf(0, mind([about(1), RUMOR], [[1, 'suspect']]), TRUTH)).toEqual(['considers member 1 suspect, but it is alive']);
});

test('says what is known in place of what was written', () => {
  expect(errorsOf(0, mind([about(1)], []), TRUTH)).toEqual(['is missing the key "rumor", whose latest value is "a"']);
  expect(errorsOf(0, mind([about(1), { ...RUMOR, value: 'b', version: 1 }], []), TRUTH)).toEqual(['has the stale value "b" for "rumor"; the latest is "a"']);
});

test('what somebody on another machine wrote since takes the place of what was written here', () => {
  const elsewhere: Update = { ...RUMOR, value: 'b', version: 2, writer: 9 };
  const truth: Truth = { ...TRUTH, isOther: (writer) => writer === 9 };
  expect(errorsOf(0, mind([about(1), elsewhere], []), truth)).toEqual([]);
  expect(errorsOf(0, mind([about(1), { ...elsewhere, version: 1 }], []), truth)).toHaveLength(1);
  expect(errorsOf(0, mind([about(1), { ...elsewhere, writer: 0 }], []), truth)).toHaveLength(1);
});

test('a write that died with all who knew it is asked of nobody, and the one before it of everybody', () => {
  const older = { ...RUMOR, value: 'b', version: 1 };
  const left = (isWriterGone: boolean, ...known: Update[][]) => [
    ...survivingWrites({ ...TRUTH, isWriterGone }, known.map((updates) => mind(updates, []))).values(),
  ];
  expect(left(true, [], [about(0)])).toEqual([]);
  expect(left(true, [], [older])).toEqual([older]);
  expect(left(true, [older], [RUMOR])).toEqual([RUMOR]);
  // Concurrent writes share a version, and a restarted writer may even reuse its own.
  const [rival, reused] = [{ ...RUMOR, value: 'b', writer: 0 }, { ...RUMOR, value: 'c' }];
  expect(left(true, [rival])).toEqual([rival]);
  expect(left(true, [rival], [RUMOR])).toEqual([RUMOR]);
  expect(left(true, [reused])).toEqual([reused]);
  expect(left(false, [], [older])).toEqual([RUMOR]);
});
