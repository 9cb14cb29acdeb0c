import { expect, test } from 'vitest';
import { ScriptedRandom } from '../../hunt/scripted-random.ts';

test.each([
  [5, 4],
  [100, 7],
  [65_536, 0],
])('a draw from %i values has %i alternatives', (values, alternatives) => {
  const random = new ScriptedRandom(0);
  random.int(values);
  expect(random.alternatives().length).toBe(alternatives);
});

test('ids made from next() do not repeat', () => {
  const random = new ScriptedRandom(0);
  expect(new Set(Array.from({ length: 50 }, () => Math.floor(random.next() * 1e6))).size).toBe(50);
});

test('next and int work when a step passes them on', () => {
  const [{ next, int }, whole] = [new ScriptedRandom(1), new ScriptedRandom(1)];
  expect([next(), int(7)]).toEqual([whole.next(), whole.int(7)]);
});
