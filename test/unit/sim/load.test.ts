import { expect, test } from 'vitest';
import { ALL_STEPS } from '../../../src/course/content/course-steps.ts';
import { standardScenario } from '../../../src/course/content/step-runs.ts';
import { runForArguments } from '../../../src/course/scenario/command-line.ts';
import { demoFile } from '../../../src/course/source/recorded-nodes.ts';
import { firstRoundOver } from '../../../src/sim/membership-load.ts';
import { defineScenario, type Scenario } from '../../../src/sim/scenario.ts';
import { simulate } from '../../../src/sim/simulate.ts';
import { steadyWritesIn } from '../../../src/sim/steady-writes.ts';

/** Node 0 sends `count` messages of 1,000 bytes at once. */
function fatesOf(count: number, bandwidth: number, duplicate = 0) {
  const message = { type: 'x'.repeat(1000 - 28 - '{"type":""}'.length) };
  const fates: (number | string)[] = [];
  let round = 0;
  simulate(
    defineScenario({ nodes: 2, rounds: 6, writes: [], latency: 10, bandwidth, duplicate }),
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

test('a duplicate waits for the link as long as its original', () => {
  expect(fatesOf(1, 1, 1)).toEqual([1010, 1010]);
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

test('the 21st steady write is the second version of the first key', () => {
  const writes = steadyWritesIn(7, defineScenario({ writeRate: 3 }));
  expect(writes.map(({ key, version }) => `${key} v${version}`)).toEqual([
    'service/18 v1',
    'service/19 v1',
    'service/0 v2',
  ]);
});

const crashes = (count: number) =>
  Array.from({ length: count }, (_, node) => ({ type: 'crash', node, at: 10 }) as const);

// If every probe fails, 1, 4 and then 13 rumors are hot. With 200 pushes, their work is 10,200, 43,200 and 163,800.
test.each<[string, number | undefined, Partial<Scenario>]>([
  ['a round trip of 800 ms', undefined, { latency: 400 }],
  ['a round trip of 1,200 ms', 4, { latency: 600 }],
  [
    'a network that slows down in round 70',
    73,
    { faults: [{ type: 'link', from: 'all', to: 'all', latency: 600, at: 70 }] },
  ],
  ['10% loss, with proxies', undefined, { loss: 0.1, proxies: 8 }],
  ['10% loss, with proxies that are asked too late', expect.any(Number), { loss: 0.1, proxies: 8, pingTimeout: 850 }],
  ['10% loss, without proxies', expect.any(Number), { loss: 0.1, proxies: 0 }],
  ['one crash', undefined, { faults: crashes(1) }],
  ['40 crashes', expect.toSatisfy((round: number) => round > 10), { faults: crashes(40) }],
])('among 100 nodes with %s, suspicions become too much work in round %s', (_, round, changes) => {
  const scenario = defineScenario({ nodes: 100, fanout: 2, k: 4, rounds: 90, latency: 50, ...changes });
  expect(firstRoundOver(50_000, scenario)).toEqual(round);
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
