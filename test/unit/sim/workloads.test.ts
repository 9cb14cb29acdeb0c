import { expect, test } from 'vitest';
import type { Reply } from '../../../src/sim/clients/applications.ts';
import { Clients } from '../../../src/sim/clients/clients.ts';
import { OBVIOUS_DESIGNS } from '../../../src/sim/clients/obvious.ts';
import { WORKLOADS } from '../../../src/sim/clients/workloads.ts';
import { defineScenario } from '../../../src/sim/scenario.ts';

test("the profile's users count each refusal, and each page that is older than one they have seen", () => {
  const workload = WORKLOADS.profile(OBVIOUS_DESIGNS);
  function roundWith(round: number, page: Reply) {
    const app = { view: () => page, edit: (text: string) => ({ text, token: '' }) };
    return workload.requestsIn(round).map(({ run }) => run(app));
  }
  expect(roundWith(1, { text: '', token: '' })).toEqual(['the owner saves "edit 1"', 'a friend sees ""']);
  expect(roundWith(2, { text: '', token: '' })).toEqual([
    'the owner sees "" after "edit 1" (stale)',
    'a friend sees ""',
  ]);
  expect(roundWith(3, 'refused')).toEqual(['the owner is refused', 'a friend is refused']);
  expect(roundWith(41, 'refused')).toEqual([]);
  expect([workload.tally, workload.truth()]).toEqual([{ requests: 6, stale: 1, refused: 2 }, '"edit 1"']);
});

/** Three replicas that never gossip. These nodes each take one like, which sets the key `n` to their count. */
function reportAfter(...likes: number[]) {
  const createCounter: typeof OBVIOUS_DESIGNS.createCounter = (store) => ({
    like: () => store.set('n', String(Number(store.get('n') ?? 0) + 1)),
    count: () => Number(store.get('n') ?? 0),
  });
  const clients = new Clients(defineScenario({ nodes: 3 }), WORKLOADS.counter({ ...OBVIOUS_DESIGNS, createCounter }));
  const createNode = clients.hostedOn(() => {
    let held: unknown;
    return { write: (update: unknown) => (held = update), read: () => held } as never;
  });
  const nodes = [0, 1, 2].map((id) => createNode({ id } as never));
  clients.route(1);
  for (const node of likes) nodes[node]!.write({ value: '' } as never);
  return clients.report();
}

test('a replica is behind if another has a higher version, and both sides of a tie are', () => {
  expect(reportAfter(0, 0, 1)).toMatchObject({
    truth: '3',
    shown: ['2', '1', '0'],
    behind: [1, 2],
    isConverged: false,
  });
  expect(reportAfter(0, 1, 2)).toMatchObject({ truth: '3', behind: [0, 1, 2], isConverged: true, keys: 1, bytes: 2 });
  expect(reportAfter(2).events).toEqual([{ node: 2, text: 'one extra like' }]);
});
