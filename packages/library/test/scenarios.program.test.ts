/** Small clusters on the virtual network, one failure mode at a time. */
import { createHash } from 'node:crypto';
import { join } from 'node:path';
import { beforeEach, describe, expect, test } from 'vitest';
import { bundleLibrary } from '../bench/load-library.ts';
import { SECRET, SEEDS, VirtualNetwork } from '../bench/virtual-network.ts';
import { assemble, statedAddresses } from '../../../src/cluster/assemble.ts';
import { ROOT } from '../../../src/platform/fs/root.ts';
import { KNOB_DEFAULTS, nodeKnobs } from '../../../src/sim/knobs.ts';
import { sealWith } from '../../../src/datagram/codec.ts';
import { openWorld } from '../../../src/wire/world.ts';
import { CODE } from '../../../test/unit/cluster/virtual-cluster.ts';
import { expectConnected, fill, missing, restartInTurn, stateOf } from './members.ts';

const HOUR = 3_600_000;
const bundle = await bundleLibrary(join(ROOT, 'solutions'));
let net: VirtualNetwork;
beforeEach(() => {
  net = new VirtualNetwork(bundle);
});

describe('membership', () => {
  test('groups that formed around different seeds merge', async () => {
    const hosts = [1, 2, 3, 4].map((index) => `127.0.0.${index}`);
    const seeds = hosts.map((host) => `${host}:7001`);
    net.drop = (from, to) => seeds.indexOf(from) % 2 !== seeds.indexOf(to) % 2;
    const all = [];
    for (const host of hosts.toReversed()) all.push(await net.join(host, { host, seeds }));
    await net.rounds(10);
    net.drop = () => false;
    await net.rounds(20);
    expectConnected(all);
  });

  test.each(['127.0.0.2', '127.0.0.3'])('a replacement seed at %s is found by its host name', async (ip) => {
    const seeds = ['Seed.Test:7001'];
    const anna = await net.join('anna', { seeds });
    net.dns.set('seed.test', '127.0.0.2');
    const seed = await net.join('old', { seeds, host: 'seed.test' });
    await net.rounds(20);
    expectConnected([anna, seed]);
    net.crash(seed);
    net.dns.set('seed.test', ip);
    const replacement = await net.join('new', { seeds, host: ip });
    await net.rounds(25);
    expectConnected([anna, replacement]);
  });

  test.each([
    ['localhost', '127.0.0.1:7001', '127.0.0.1:7001'],
    [undefined, ' LocalHost:07001', '127.0.0.1:7001'],
    ['0.0.0.0', 'localhost:7001', '127.0.0.1:7001'],
    [undefined, '0.0.0.0:7001', '127.0.0.1:7001'],
    [undefined, '[::FFFF:127.0.0.1]:7001', '127.0.0.1:7001'],
    [undefined, '[0:0:0:0:0:0:0:1]:7001', '[::1]:7001'],
    ['[::1]', 'localhost:7001', '[::1]:7001'],
  ])('host %s with seed %s', async (host, seed, address) => {
    const all = await net.group(3, { host, seeds: [seed] });
    expect(all[0].address).toBe(address);
    expectConnected(all);
    expect(net.warnings).toEqual([]);
  });

  test('departed members are forgotten, and stale gossip does not bring them back', async () => {
    const [anna, ben, cleo] = await net.group(3);
    net.drop = (from, to) => [from, to].includes(ben.address);
    await net.finish(cleo.leave());
    expect(stateOf(anna, 'n2')).toBe('left');
    await net.isolate(ben, 70);
    await net.rounds(20);
    expect([stateOf(anna, 'n2'), stateOf(ben, 'n2')]).toEqual([undefined, 'dead']);
    expectConnected([anna, ben]);

    const id = createHash('sha256').update('n2').digest().readUIntBE(0, 6);
    const stale = [
      { key: `member/${id}`, value: 'alive', version: 1, writer: id },
      statedAddresses(id, cleo.address, 1),
    ];
    const updates = [...stale, { key: 'arrived', value: 'yes', version: 1, writer: 7 }];
    const setup = {
      transport: net.transport(8001),
      clock: net.clock,
      random: net.random,
      seal: sealWith(SECRET, 'rumor has it'),
    };
    openWorld({ ...setup, id: 7, life: 1 }).send(anna.address, CODE.encode({ type: 'push', updates }));
    await net.rounds(1);
    expect([anna.get('arrived'), anna.members().length]).toEqual(['yes', 2]);

    const returned = await net.join('n2');
    await net.rounds(20);
    expectConnected([anna, ben, returned]);
  });
});

describe('joining', () => {
  test('join resolves with the state although two of three seeds are down, and says so', async () => {
    const seeds = ['127.0.0.8:7001', '127.0.0.9:7001', '127.0.0.1:7001'];
    const anna = await net.join('anna', { seeds });
    const keys = fill(anna, 200);
    net.drop = () => net.random.next() < 0.2;
    const ben = await net.join('ben', { seeds });
    expect([anna.joinResult, ben.joinResult, missing(ben, keys)]).toEqual(['alone', 'synced', 0]);
  });

  test('a member that leaves hands its data to one that is still downloading it', async () => {
    const anna = await net.join('anna', { seeds: [] });
    const keys = fill(anna, 150);
    const joining = net.launch('ben', { seeds: [anna.address] });
    while (net.datagrams === 0) await net.rounds(0.001);
    await net.rounds(0.001);
    await net.finish(anna.leave());
    expect(net.warnings).toEqual([]);
    expect(missing(await net.finish(joining), keys)).toBe(0);
  });

  test('a download that stalls is reported', async () => {
    const anna = await net.join('anna');
    fill(anna, 400);
    const cutoff = net.clock.now() + 20;
    net.drop = () => net.clock.now() > cutoff;
    expect((await net.join('ben')).joinResult).toBe('partial');
    expect(net.warnings).toEqual([expect.stringContaining('the peers stopped replying during join')]);
  });

  test.each([
    ['10.0.0.1:7001', undefined, 'is not on loopback'],
    ['[fd00::1]:7001', '10.0.0.2', 'the same IP version'],
    ['typo.test:7001', undefined, 'cannot resolve typo.test:7001'],
  ])('the seed %s with host %s warns', async (seed, host, warning) => {
    await net.join('anna', { seeds: [seed], host });
    expect(net.warnings).toEqual([expect.stringContaining(warning)]);
  });
});

describe('restarts', () => {
  test.each([
    [1, 3],
    [3, 0],
  ])('a rolling restart with %i seed(s) and gaps of %i rounds loses nothing', async (count, gap) => {
    const seeds = [7001, 7002, 7003].slice(0, count).map((port) => `127.0.0.1:${port}`);
    const all = await net.group(3, { seeds });
    await restartInTurn(net, all, fill(all[0], 150), { seeds, gap });
  });

  test("members that restart together get the cluster's state, not each other's", async () => {
    const all = await net.group(4);
    const keys = fill(all[0], 5);
    await net.finish(Promise.all(all.slice(0, 3).map((member) => member.leave())));
    await net.rounds(1);
    const joins = ['n0', 'n1', 'n2'].map(async (name) => missing(await net.launch(name), keys));
    expect(await net.finish(Promise.all(joins))).toEqual([0, 0, 0]);
  });

  test('a member gets its last writes back, although only one peer took them', async () => {
    const oldest = await net.join('oldest', { seeds: [] });
    await net.rounds(1);
    const seeds = [(await net.join('seed', { seeds: [oldest.address] })).address];
    const writer = await net.join('writer', { seeds });
    await net.rounds(2);
    const keys = fill(writer, 300);
    await net.finish(writer.leave());
    expect(missing(oldest, keys)).toBe(0);
    expect(missing(await net.join('writer', { seeds }), keys)).toBe(0);
  });

  test('a restarting seed does not take a newcomer with a slow clock for the oldest member', async () => {
    const seeds = SEEDS.slice(0, 1);
    const [seed] = await net.group(2, { seeds });
    const keys = fill(seed, 5);
    await net.finish(seed.leave());
    const joins = [net.launch('n0', { seeds }), net.launch('slow', { seeds, skew: -HOUR })];
    const counts = joins.map(async (joining) => missing(await joining, keys));
    expect(await net.finish(Promise.all(counts))).toEqual([0, 0]);
  });

  test('a member that lacks only tombstones gets them from anti-entropy', async () => {
    const [anna, ben] = await net.group(2);
    const keys = Array.from({ length: 300 }, (_, index) => `token/${index}`);
    // These exceed the rumor budget, and change no value.
    for (const key of keys) anna.delete(key);
    await net.rounds(10);
    net.crash(anna);
    const offline = await net.join('offline', { seeds: [], skew: -HOUR });
    for (const key of keys) offline.set(key, 'valid');
    await net.join('link', { seeds: [ben.address, offline.address], host: '127.0.0.5' });
    await net.rounds(25);
    expect(keys.filter((key) => offline.get(key) ?? ben.get(key))).toEqual([]);
  });

  test.each([
    ['crash', 1],
    ['crash', 2],
    ['leave', 1],
    ['leave', 2],
  ] as const)('after a %s, member %i rejoins and writes with its clock set back', async (how, index) => {
    const all = await net.group(3);
    all[index].set('color', 'old');
    await net.rounds(5);
    if (how === 'crash') net.crash(all[index]);
    else await net.finish(all[index].leave());
    // It writes before it has heard of its earlier value.
    net.drop = () => true;
    all[index] = await net.join(`n${index}`, { skew: -HOUR });
    all[index].set('color', 'new');
    net.drop = () => false;
    await net.rounds(20);
    expectConnected(all);
    expect(all.map((member) => member.get('color'))).toEqual(['new', 'new', 'new']);
    // Member 2 is not a seed, and was cut off while it joined.
    expect(net.warnings.pop()).toContain("this member's clock is 60 min behind");
    expect(net.warnings).toEqual(index === 2 ? [expect.stringContaining('no peer can find this member')] : []);
  });

  test('a late datagram from before a restart is not reported as a name conflict', async () => {
    const [, , cleo] = await net.group(3);
    net.latency = 900;
    cleo.set('color', 'red');
    await net.rounds(0.01);
    net.latency = 1;
    await net.finish(cleo.leave());
    await net.join('n2');
    await net.rounds(2);
    expect(net.warnings).toEqual([]);
  });

  test('of two running members with one name, the later keeps it', async () => {
    const [anna, , earlier] = await net.group(3);
    const later = await net.join('n2');
    await net.rounds(30);
    anna.set('color', 'red');
    await net.rounds(10);
    expect([earlier.get('color'), later.get('color')]).toEqual([undefined, 'red']);
    expect(net.warnings).toContain('two members have the same name; the earlier one is ignored');
  });
});

describe('data', () => {
  test('writes survive when two members leave at once under 30% loss', async () => {
    const [anna, ben, cleo] = await net.group(3);
    net.drop = () => net.random.next() < 0.3;
    const keys = fill(anna, 300);
    ben.set('result', '42');
    await net.finish(Promise.all([anna.leave(), ben.leave()]));
    expect([missing(cleo, keys), cleo.get('result')]).toEqual([0, '42']);
    expect(() => anna.set('late', 'x')).toThrow('cannot write after leave()');
  });

  test('a whole cluster leaves at once under loss without a warning', async () => {
    const all = await net.group(6);
    all[0].set('color', 'red');
    await net.rounds(1);
    net.drop = () => net.random.next() < 0.2;
    await net.finish(Promise.all(all.map((member) => member.leave())));
    expect(net.warnings).toEqual([]);
  });

  test.each([
    [undefined, 40, undefined],
    [30_000, 40, 'old'],
  ])(
    'with tombstoneLifetime %s, a key deleted during %i rounds offline is %s',
    async (tombstoneLifetime, rounds, value) => {
      const [anna, ben] = await net.group(2, { tombstoneLifetime });
      anna.set('token', 'old');
      await net.rounds(10);
      const offline = net.isolate(ben, rounds);
      anna.delete('token');
      await offline;
      await net.rounds(20);
      expect([anna.get('token'), ben.get('token')]).toEqual([value, value]);
    },
  );
});

describe('compatibility', () => {
  test('exchanges data with a cluster member, which reads only the basic format', async () => {
    const [anna, ben] = await net.group(2);
    const transport = net.transport(8001);
    const parts = { code: CODE, knobs: nodeKnobs(KNOB_DEFAULTS), seal: sealWith(SECRET, 'rumor has it') };
    const { node, world } = assemble({ ...parts, id: 7, transport, clock: net.clock, life: 1, seed: 1 });
    node.write(statedAddresses(7, transport.address, 1));
    node.write({ key: 'rumor', value: 'hello', version: 1, writer: 7 });
    CODE.run(node, world).join(SEEDS);
    await net.rounds(5);
    const keys = fill(anna, 200);
    await net.rounds(15);
    expect([stateOf(ben, '7'), ben.get('rumor'), node.beliefs?.size]).toEqual(['alive', 'hello', 0]);
    expect(keys.filter((key) => node.read(key) === undefined)).toEqual([]);
  });
});
