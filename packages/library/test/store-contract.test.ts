/** Step 10's `Store`, as docs/node-api.md describes it, on each of its three implementations. */
import { describe, expect, test } from 'vitest';
import { createNode } from '../../../solutions/07-anti-entropy/anti-entropy.ts';
import { bundleLibrary } from '../bench/load-library.ts';
import { VirtualNetwork } from '../bench/virtual-network.ts';
import type { CreateNode } from '../../../src/gossip/types.ts';
import type { Store } from '../../../src/sim/clients/applications.ts';
import { Clients } from '../../../src/sim/clients/clients.ts';
import { defineScenario } from '../../../src/sim/scenario.ts';
import { Simulation } from '../../../src/sim/simulate.ts';
import { StoreModel } from '../../../src/sim/histories/store-model.ts';
import { solutionFolder } from './members.ts';

/** Two replicas. Nothing is delivered between calls, and `stores` always holds the current processes. */
interface Cluster {
  readonly stores: [Store, Store];
  sync(): Promise<void> | void;
  /** Restarts replica 1, once, after one sync. */
  restart(): Promise<void> | void;
}

const SYNC_ROUNDS = 20;
const bundle = await bundleLibrary(solutionFolder('plain'));

function model(hasTimestamps: boolean): Cluster {
  const replicas = new StoreModel({ hasTimestamps });
  const stores: Cluster['stores'] = [replicas.start(0), replicas.start(1)];
  return {
    stores,
    sync() {
      replicas.deliver(0, 1);
      replicas.deliver(1, 0);
    },
    restart() {
      stores[1] = replicas.start(1);
    },
  };
}

function simulator(): Cluster {
  const stores = [] as unknown as Cluster['stores'];
  const faults = [{ type: 'restart', node: 1, at: SYNC_ROUNDS + 1 }] as const;
  const scenario = defineScenario({ nodes: 2, rounds: 100, writes: [], faults });
  const clients = new Clients<Store>(scenario, {
    start: (store) => (stores[store.node] = store),
    requestsIn: () => [],
    write: () => '',
    shownBy: () => '',
    truth: () => '',
  });
  const simulation = new Simulation(scenario, clients.hostedOn(createNode as CreateNode), () => {});
  return {
    stores,
    sync() {
      for (let round = 0; round < SYNC_ROUNDS - 1; round++) simulation.playRound();
    },
    restart() {
      const old = stores[1];
      while (stores[1] === old) simulation.playRound();
    },
  };
}

async function library(): Promise<Cluster> {
  const net = new VirtualNetwork(bundle);
  const [anna, ben] = await net.group(2);
  const stores: Cluster['stores'] = [anna.store('app'), ben.store('app')];
  // Neither of these may show up in the store under test.
  anna.set('color', 'red');
  anna.store('application').set('color', 'blue');
  return {
    stores,
    sync: () => net.rounds(SYNC_ROUNDS),
    async restart() {
      net.crash(ben);
      stores[1] = (await net.join('n1')).store('app');
    },
  };
}

describe.each([
  ["the tests' model", async () => model(false)],
  ["the tests' model with timestamps", async () => model(true)],
  ['the simulator', async () => simulator()],
  ['the take-home library', library],
])('%s', (_, open) => {
  test('any string is a key or a value, locally at once and on the other replica after a sync', async () => {
    const cluster = await open();
    const [first, second] = cluster.stores;
    const strings = ['', ':', '\0', '\0\0a', 'member/1', 'name/0', 'dead', '__proto__', 'a\n"b"', '\ud800', '🙂'];
    const readAll = (store: Store) => strings.map((key) => store.get(key));
    for (const text of strings) first.set(text, text);
    expect(readAll(first)).toEqual(strings);
    expect(readAll(second)).toEqual(strings.map(() => undefined));
    await cluster.sync();
    expect(readAll(second)).toEqual(strings);
    expect(second.keys('').toSorted()).toEqual(strings.toSorted());
  });

  test('keys lists each local key with the prefix once', async () => {
    const [first, second] = (await open()).stores;
    for (const key of ['a/1', 'a/10', 'a/1', 'b/a/1']) first.set(key, '');
    expect(first.keys('a/1').toSorted()).toEqual(['a/1', 'a/10']);
    expect([first.keys('c'), second.keys('')]).toEqual([[], []]);
  });

  test('a write beats the value it replaced, and one of two concurrent writes survives everywhere', async () => {
    const cluster = await open();
    const [first, second] = cluster.stores;
    for (const value of ['1', '2', '3']) second.set('replaced', value);
    first.set('contested', 'a');
    second.set('contested', 'b');
    await cluster.sync();
    expect(['a', 'b']).toContain(first.get('contested'));
    expect(second.get('contested')).toBe(first.get('contested'));
    first.set('replaced', '');
    await cluster.sync();
    expect(cluster.stores.map((store) => store.get('replaced'))).toEqual(['', '']);
  });

  test('a restart keeps the node ID, changes the process ID, and loses no synced write', async () => {
    const cluster = await open();
    const [first, before] = cluster.stores;
    before.set('key', 'value');
    await cluster.sync();
    await cluster.restart();
    const after = cluster.stores[1];
    expect([after.node === before.node, after.node === first.node]).toEqual([true, false]);
    const processes = [first, before, after].map(({ process }) => process);
    expect(new Set(processes).size).toBe(3);
    expect(processes.join('')).toMatch(/^[a-z0-9]+$/);
    await cluster.sync();
    expect(after.get('key')).toBe('value');
  });

  test('anything but a string is refused', async () => {
    const [store] = (await open()).stores;
    const number = 1 as unknown as string;
    expect(() => store.set('key', number)).toThrow('string');
    expect(() => store.set(number, 'value')).toThrow('string');
    expect(() => store.get(number)).toThrow('string');
    expect(() => store.keys(number)).toThrow('string');
    expect(store.keys('')).toEqual([]);
  });
});

test("when the library's store is full, a new key is refused until others are deleted", async () => {
  const member = await new VirtualNetwork(bundle).join('anna', { seeds: [] });
  const store = member.store('likes');
  for (let count = 0; count < 10_000; count++) store.set(String(count), '');
  expect(() => store.set('new', '')).toThrow(RangeError);
  store.set('0', 'changed');
  for (const key of member.keys('store/likes/')) member.delete(key);
  store.set('new', '');
  expect(store.keys()).toEqual(['new']);
});
