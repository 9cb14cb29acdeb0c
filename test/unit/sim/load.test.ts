import { expect, test } from 'vitest';
import { ALL_STEPS, standardScenario } from '../../../src/course/content/steps.ts';
import { runForArguments } from '../../../src/course/scenario/wanted-run.ts';
import { demoFile } from '../../../src/course/source/recorded-nodes.ts';
import { defineScenario } from '../../../src/sim/scenario.ts';
import { simulate } from '../../../src/sim/simulate.ts';

/** Node 0 sends `count` messages of 1,000 bytes at once. */
function fatesOf(count: number, bandwidth: number) {
  const message = { type: 'x'.repeat(1000 - 28 - '{"type":""}'.length) };
  const fates: (number | string)[] = [];
  let round = 0;
  simulate(
    defineScenario({ nodes: 2, rounds: 6, writes: [], latency: 10, bandwidth }),
    ({ id }) => ({
      id,
      handle: ({ type }) =>
        id === 0 && type === 'round' && ++round === 1
          ? Array.from({ length: count }, () => ({ type: 'send' as const, to: 1, message }))
          : [],
      write: () => undefined,
      read: () => undefined,
      isHot: () => false,
    }),
    (event) => {
      if (event.type === 'delivered') fates.push(event.at - 1000);
      if (event.type === 'lost') fates.push(event.reason);
    },
  );
  return fates;
}

test('a link sends one message after another, and drops those that would wait over two seconds', () => {
  expect(fatesOf(5, 1)).toEqual(['queue', 'queue', 1010, 2010, 3010]);
  expect(fatesOf(3, Infinity)).toEqual([10, 10, 10]);
});

test.each([
  ['2', [1, 1, 2, 2, 3, 3, 4, 4]],
  ['0.5', [2, 4]],
  ['1,3@2,0@3', [1, 2, 2, 2]],
])('--write-rate %s writes in rounds %j', (rate, rounds) => {
  const { scenario } = runForArguments(['4', '--rounds', '4', '--write-rate', rate], 'solutions').request;
  const written: number[] = [];
  const idle = { handle: () => [], write: () => undefined, read: () => undefined, isHot: () => false, idle: true };
  simulate(
    { ...scenario, writes: [] },
    ({ id }) => ({ ...idle, id }),
    (event) => event.type === 'wrote' && written.push(event.round),
  );
  expect(written).toEqual(rounds);
});

test.each([
  ['7 --bandwidth 0', 'at least 1'],
  ['7 --write-rate 101', 'from 0 to 100'],
  ['7 --write-rate 1@5,2@3', 'at least 6'],
  ['7 --write-rate fast', 'expected a number'],
  ['7 --write-rate 1 --nodes 201', 'at most 200'],
  ['2 --write-rate 1', 'only to steps 04 to 09'],
])('play %s is refused', (args, message) => {
  expect(() => runForArguments(args.split(' '), 'solutions')).toThrow(message);
});

test('a recording that was published before these settings keeps its name', () => {
  const step = ALL_STEPS[6]!;
  expect(demoFile(step, standardScenario(step))).toBe('edition/demos/07-anti-entropy-f75c2778.json.gz');
});
