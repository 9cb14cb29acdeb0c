import { expect, test } from 'vitest';
import type { ActStatus, Snapshot } from '../../../../src/classroom/live/acts/act.ts';
import { ACTS, type ActName } from '../../../../src/classroom/live/acts/acts.ts';
import type { Dot } from '../../../../src/classroom/live/view-types.ts';

/** One letter per member: alive, suspect or dead. */
const dotsOf = (beliefs: string): Dot[] =>
  beliefs.split('').map((letter, id) => ({
    ...{ id, name: `Ann ${id}` },
    belief: ({ a: 'alive', s: 'suspect', d: 'dead' } as const)[letter]!,
  }));

/** Starts a demonstration with four members. The last two are on the far side of the partition. */
function begin(
  act: ActName,
  closed?: number,
): (seconds: number, beliefs: string, heard?: Snapshot['heard']) => ActStatus {
  const getStatus = ACTS[act].begin({ dots: dotsOf('aaaa'), farSide: [2, 3], closed });
  return (seconds, beliefs, heard = new Map()) => getStatus({ at: seconds * 1_000, dots: dotsOf(beliefs), heard });
}

test('the partition demonstration shows its phase, the time left, and finally the correct answer', () => {
  const statusAt = begin('cut');
  expect(statusAt(0.1, 'aaaa')).toMatchObject({
    say: 'The network is about to be partitioned.',
    left: 5,
    right: undefined,
  });
  expect(statusAt(15, 'aasd')).toMatchObject({
    say: expect.stringMatching(/^The network is partitioned, but/),
    left: 20,
    right: undefined,
  });
  expect(statusAt(34.9, 'dadd')).toMatchObject({ left: 1, right: undefined });
  const after = statusAt(36, 'aaaa');
  expect(after).toMatchObject({ say: 'The partition has healed. Which nodes are still considered dead?', right: 2 });
  expect(after).not.toHaveProperty('left');
});

test.each([
  ['aaaa', 0],
  ['adaa', 1],
  ['adad', 2],
])('with statuses %s during packet loss, answer %i is correct', (beliefs, right) => {
  const statusAt = begin('loss');
  expect(statusAt(10, beliefs)).toMatchObject({ left: 25, right: undefined });
  expect(statusAt(40, 'dddd')).toMatchObject({ right });
});

test.each([
  [4.94, 0],
  [4.96, 1],
  [10.04, 1],
  [10.06, 2],
])('after %f seconds, rounded as in the chart, answer %i is correct', (last, right) => {
  const heard = new Map([1, 2, 3, last].map((seconds, id) => [id, seconds]));
  expect(begin('rumor')(20, 'aaaa', heard)).toMatchObject({ right });
});

test('the chart counts only the initial members, and does not wait for dead ones', () => {
  const statusAt = begin('rumor');
  const heard = new Map([0, 1, 2, 7].map((id) => [id, 2]));
  expect(statusAt(3, 'aaaa', heard)).toMatchObject({ right: undefined, curve: { times: [2, 2, 2], of: 4 } });
  expect(statusAt(9, 'aaad', heard)).toMatchObject({ right: 0, curve: { times: [2, 2, 2], of: 4 } });
});

test('infers which laptop was closed from the member that becomes suspected', () => {
  const statusAt = begin('lid');
  expect(statusAt(1, 'aaaa').say).toMatch(/^One volunteer: close your laptop/);
  expect(statusAt(4, 'asaa').say).toMatch(/^Ann 1 missed a probe,/);
  expect(statusAt(5, 'aasa')).toMatchObject({ right: 1 });
  expect(statusAt(9, 'aada').say).toMatch(/^Ann 2 has been declared dead\./);
  expect(statusAt(12, 'aaaa')).toEqual({
    say: 'Ann 2 is alive again: the laptop told its peers that it is back.',
    right: 2,
  });
});
