import { createHash } from 'node:crypto';
import { join } from 'node:path';
import { beforeEach, describe, expect, test } from 'vitest';
import { bundleLibrary } from '../../../../src/authoring/bench/serf/load-library.ts';
import { assemble, statedAddresses } from '../../../../src/cluster/assemble.ts';
import { readText } from '../../../../src/course/content/material.ts';
import { fileOf, STEPS } from '../../../../src/course/content/steps.ts';
import { alternativesOf } from '../../../../src/course/content/variants.ts';
import { replaceFile } from '../../../../src/platform/fs/replace-file.ts';
import { ROOT } from '../../../../src/platform/fs/root.ts';
import { KNOB_DEFAULTS, nodeKnobs } from '../../../../src/sim/knobs.ts';
import { sealWith } from '../../../../src/wire/encryption.ts';
import { openWorld } from '../../../../src/wire/world.ts';
import type { Gossip } from '../../../../take-home/index.ts';
import { CODE } from '../../cluster/virtual-cluster.ts';
import { temporaryFolder } from '../../support/code-folder.ts';
import { SECRET, SEEDS, VirtualNetwork } from './virtual-network.ts';

const HOUR = 3_600_000;
const bundle = await bundleLibrary(join(ROOT, 'solutions'));
let net: VirtualNetwork;
beforeEach(() => {
  net = new VirtualNetwork(bundle);
});

const stateOf = (member: Gossip, name: string) => member.members().find((peer) => peer.name === name)?.state;
const noise = (text: string) => createHash('sha256').update(text).digest('base64');
const missing = (member: Gossip, keys: string[]) => keys.filter((key) => member.get(key) !== noise(key)).length;

function fill(member: Gossip, count: number): string[] {
  const keys = Array.from({ length: count }, (_, index) => noise(`${index}`));
  for (const key of keys) member.set(key, noise(key));
  return keys;
}

function expectConnected(members: Gossip[]): void {
  const counts = members.map((member) => member.members().filter(({ state }) => state === 'alive').length);
  expect(counts).toEqual(members.map(() => members.length));
}

async function idleBytesPerSecond(size: number): Promise<number> {
  const before = net.bytes;
  await net.rounds(10);
  return (net.bytes - before) / 10 / size;
}

describe('membership', () => {
  test('32 members join cheaply, idle cheaply, survive a returning member and detect a crash', async () => {
    const all = await net.group(32);
    const [first, ...rest] = all;
    expectConnected(all);
    expect(net.datagrams / 32).toBeLessThanOrEqual(75);
    expect(await idleBytesPerSecond(32)).toBeLessThan(300);

    const dead = new Set<string>();
    for (const member of rest) member.on('member', ({ name, state }) => state === 'dead' && dead.add(name));
    await net.isolate(first, 20);
    await net.rounds(25);
    expect([...dead]).toEqual(['n0']);
    expectConnected(all);

    net.crash(first);
    await net.rounds(11);
    expect(new Set(rest.map((member) => stateOf(member, 'n0')))).toEqual(new Set(['dead']));
  });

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

  test('a partition heals without seeds after both sides have reaped each other', async () => {
    const seed = await net.join('seed', { seeds: [] });
    const [anna, ben] = await net.group(2, { seeds: [seed.address] });
    await net.finish(seed.leave());
    await net.isolate(ben, 3_700);
    expect(anna.members()).toEqual([{ name: 'n0', state: 'alive' }]);
    await net.rounds(20);
    expectConnected([anna, ben]);
  });
});

describe('restarts', () => {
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
    net.skew = -HOUR;
    // It writes before it has heard of its earlier value.
    net.drop = () => true;
    all[index] = await net.join(`n${index}`);
    all[index].set('color', 'new');
    net.drop = () => false;
    await net.rounds(20);
    expectConnected(all);
    expect(all.map((member) => member.get('color'))).toEqual(['new', 'new', 'new']);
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

  test('a leave that reaches no peer warns', async () => {
    const [anna] = await net.group(2);
    net.drop = () => true;
    anna.set('result', '42');
    await net.finish(anna.leave());
    expect(net.warnings).toEqual(['left without reaching a peer: 1 update(s) may be lost']);
  });

  test.each([
    [undefined, 3_700, undefined],
    [30_000, 40, 'old'],
  ])(
    'with tombstoneLifetime %s, a key deleted during %i rounds offline is %s',
    async (tombstoneLifetime, rounds, value) => {
      const [anna, ben] = await net.group(2, { tombstoneLifetime });
      anna.set('token', 'old');
      await net.rounds(10);
      anna.delete('token');
      await net.isolate(ben, rounds);
      await net.rounds(20);
      expect([anna.get('token'), ben.get('token')]).toEqual([value, value]);
    },
  );

  test('5,000 incompressible keys converge under loss, and then cost nothing', async () => {
    const all = await net.group(3);
    net.drop = () => net.random.next() < 0.05;
    const keys = fill(all[0], 5_000);
    await net.rounds(25);
    expect(all.map((member) => missing(member, keys))).toEqual([0, 0, 0]);
    net.drop = () => false;
    await net.rounds(10);
    expect(await idleBytesPerSecond(3)).toBeLessThan(300);
  });

  test('a full store refuses new keys until one is deleted', async () => {
    const anna = await net.join('anna');
    const [key] = fill(anna, 10_000);
    expect(() => anna.set('extra', 'x')).toThrow('extra: the store holds at most 10,000 keys');
    anna.set(key!, 'changed');
    anna.delete(key!);
    anna.set('extra', 'x');
    expect(anna.get('extra')).toBe('x');
  });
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

  // A step 04 that drops the provided `readAll` passes its own tests, but steps 07 and 08 cannot run on it.
  const alternatives = STEPS.map((step) =>
    alternativesOf(ROOT, step).filter(({ source }) => step.number !== 4 || source?.includes('readAll')),
  );
  const count = Math.max(...alternatives.map(({ length }) => length));
  test.each([...Array(count).keys()])('works on alternative solution %i of every step', async (index) => {
    const folder = temporaryFolder();
    for (const step of STEPS) {
      const source = alternatives[step.number - 1]![index]?.source ?? readText(ROOT, `solutions/${fileOf(step)}`);
      replaceFile(join(folder, fileOf(step)), source);
    }
    net = new VirtualNetwork(await bundleLibrary(folder));
    const [anna, ben, cleo] = await net.group(3);
    const keys = fill(anna, 150);
    await net.isolate(cleo, 12);
    await net.rounds(30);
    expectConnected([anna, ben, cleo]);
    expect(await idleBytesPerSecond(3)).toBeLessThan(365);
    anna.delete(keys[0]!);
    await net.finish(anna.leave());
    await net.rounds(10);
    expect([missing(ben, keys), missing(cleo, keys), stateOf(cleo, 'n0')]).toEqual([1, 1, 'left']);
  });
});
