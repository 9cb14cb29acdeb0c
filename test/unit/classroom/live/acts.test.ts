import { expect, test } from 'vitest';
import type { Now, Scene } from '../../../../src/classroom/live/acts/act.ts';
import { ACTS, type ActName } from '../../../../src/classroom/live/acts/acts.ts';
import type { Dot } from '../../../../src/classroom/live/view-parts.ts';

/** One letter is one member: suspected or dead. */
const dotsOf = (beliefs: string): Dot[] =>
  beliefs.split('').map((letter, id) => ({
    ...{ id, name: `Ann ${id}` },
    belief: ({ a: 'alive', s: 'suspect', d: 'dead' } as const)[letter]!,
  }));

/** Begins an act with four members of whom the last two are beyond the cut. */
function begin(act: ActName, closed?: number): (seconds: number, beliefs: string, heard?: Scene['heard']) => Now {
  const look = ACTS[act].begin({ dots: dotsOf('aaaa'), beyond: [2, 3], closed });
  return (seconds, beliefs, heard = new Map()) => look({ at: seconds * 1_000, dots: dotsOf(beliefs), heard });
}

test('a cut says what is so now, for how long, and then which answer was right', () => {
  const now = begin('cut');
  expect(now(0.1, 'aaaa')).toMatchObject({ say: 'The network is about to be partitioned.', left: 5, right: undefined });
  expect(now(15, 'aasd')).toMatchObject({
    say: expect.stringMatching(/^The network is partitioned, but/),
    left: 20,
    right: undefined,
  });
  expect(now(34.9, 'dadd')).toMatchObject({ left: 1, right: undefined });
  const after = now(36, 'aaaa');
  expect(after).toMatchObject({ say: 'The partition has healed. Which nodes are still considered dead?', right: 2 });
  expect(after).not.toHaveProperty('left');
});

test.each([
  ['aaaa', 0],
  ['adaa', 1],
  ['adad', 2],
])('when %s are the beliefs during the loss, answer %i is right', (beliefs, right) => {
  const now = begin('loss');
  expect(now(10, beliefs)).toMatchObject({ left: 25, right: undefined });
  expect(now(40, 'dddd')).toMatchObject({ right });
});

test.each([
  [4.94, 0],
  [4.96, 1],
  [10.04, 1],
  [10.06, 2],
])('after %f seconds, as the curve tells them, answer %i is right', (last, right) => {
  const heard = new Map([1, 2, 3, last].map((seconds, id) => [id, seconds]));
  expect(begin('rumor')(20, 'aaaa', heard)).toMatchObject({ right });
});

test('the curve counts those who were there, and nobody waits for the dead', () => {
  const now = begin('rumor');
  const heard = new Map([0, 1, 2, 7].map((id) => [id, 2]));
  expect(now(3, 'aaaa', heard)).toMatchObject({ right: undefined, curve: { times: [2, 2, 2], of: 4 } });
  expect(now(9, 'aaad', heard)).toMatchObject({ right: 0, curve: { times: [2, 2, 2], of: 4 } });
});

test('where nobody says whose laptop is closed, it is who comes to be doubted', () => {
  const now = begin('lid');
  expect(now(1, 'aaaa').say).toMatch(/^One volunteer: close your laptop/);
  expect(now(4, 'asaa').say).toMatch(/^Ann 1 is suspected,/);
  expect(now(5, 'aasa')).toMatchObject({ right: 1 });
  expect(now(9, 'aada').say).toMatch(/^Ann 2 has been declared dead\./);
  expect(now(12, 'aaaa')).toEqual({ say: 'Ann 2 is alive again. How did the projector node find out?', right: 2 });
});
