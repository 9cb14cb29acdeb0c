/** The library in its surroundings: seed lists, DNS, and system calls that fail or hang. */
import { beforeEach, describe, expect, test } from 'vitest';
import { bundleLibrary } from '../bench/load-library.ts';
import { VirtualNetwork } from '../bench/virtual-network.ts';
import type { Gossip } from '../template/index.ts';
import { expectConnected, fill, missing, solutionFolder } from './members.ts';

const HOSTS = ['10.0.0.1', '10.0.0.2', '10.0.0.3'];
const NAMED = ['seed.test:7001'];
const NEVER = new Promise<string>(() => {});
const bundle = await bundleLibrary(solutionFolder('plain'));
let net: VirtualNetwork;
beforeEach(() => {
  net = new VirtualNetwork(bundle);
});

const others = (host: string) => HOSTS.filter((other) => other !== host).map((other) => `${other}:7001`);
const startAll = (seedsOf: (host: string) => string[], port?: number) =>
  net.finish(Promise.all(HOSTS.map((host, index) => net.launch(`n${index}`, { host, port, seeds: seedsOf(host) }))));

describe('seed lists', () => {
  test('members that each list the others form a cluster', async () => {
    const all = await startAll(others, 7001);
    await net.rounds(35);
    expectConnected(all);
    expect(net.warnings).toEqual([]);
  });

  test('members form a cluster through a name that lists them only once they are ready', async () => {
    const all = await startAll(() => NAMED, 7001);
    net.dns.set('seed.test', HOSTS);
    await net.rounds(10);
    expectConnected(all);
  });

  test.each([
    [undefined, 0, /no peer can find this member on the random port \d+: set port/],
    [7002, 35, /alone .* port 7002: check the seeds' ports/],
  ])('with port %s, each member that cannot be found says why', async (port, rounds, cause) => {
    await startAll(others, port);
    await net.rounds(rounds);
    expect(net.warnings).toEqual(HOSTS.map(() => expect.stringMatching(cause)));
  });

  test('members that list themselves warn once if UDP is blocked', async () => {
    net.drop = () => true;
    await startAll(() => HOSTS.map((host) => `${host}:7001`));
    await net.rounds(20);
    expect(net.warnings).toEqual([]);
    await net.rounds(60);
    expect(net.warnings).toEqual(HOSTS.map(() => expect.stringMatching(/alone .* UDP is open/)));
  });

  test.each([[[]], [['localhost:7001']], [NAMED]])('a single member with the seeds %j stays quiet', async (seeds) => {
    net.dns.set('seed.test', '127.0.0.1');
    const member = await net.join('anna', { seeds });
    member.set('color', 'red');
    await net.rounds(60);
    await net.finish(member.leave());
    expect(net.warnings).toEqual([]);
  });

  test.each([
    { secret: 42 },
    { secret: Buffer.of(1) },
    { host: 1 },
    { round: 10n },
    { round: 2 ** 31 },
    { seeds: [1] },
  ])('the option %o is refused before a port is bound', async (option) => {
    const calls: string[] = [];
    net.onSystemCall = (name) => calls.push(name);
    await expect(net.join('anna', option as object)).rejects.toThrow(Object.keys(option)[0]!.slice(0, 4));
    expect(calls).toEqual([]);
  });

  test('a misspelled option gets a warning', async () => {
    const options = { port: 7001, seed: ['127.0.0.1:7002'] };
    await net.join('anna', options);
    expect(net.warnings).toContainEqual(expect.stringContaining('unknown option "seed"'));
  });

  test('a port that is taken or invalid is rejected', async () => {
    await net.join('anna', { port: 7001 });
    await expect(net.join('ben', { port: 7001 })).rejects.toThrow('EADDRINUSE');
    for (const port of [-1, 1.5, 65_536, NaN, '7002' as unknown as number]) {
      await expect(net.join('ben', { port })).rejects.toThrow('port must be an integer from 0 to 65535');
    }
  });
});

describe('changing addresses', () => {
  const cases = ['leave', 'crash'].flatMap((how) => [0, 1, 2, 3, 4].map((phase) => [how, phase] as const));
  test.each(cases)('a rolling restart keeps the data after a %s of the only seed in round %i', async (how, phase) => {
    net.dns.set('seed.test', HOSTS[0]!);
    const all = await startAll(() => NAMED);
    const keys = fill(all[0]!, 10);
    await net.rounds(5 + phase);
    for (const [index, member] of all.entries()) {
      if (how === 'crash' && index === 0) net.crash(member);
      else await net.finish(member.leave());
      net.dns.set('seed.test', '10.0.1.1');
      const restarted = await net.join(`n${index}`, { host: `10.0.1.${index + 1}`, seeds: NAMED });
      expect([restarted.joinResult, missing(restarted, keys)]).toEqual(['synced', 0]);
    }
  });

  test('the last member hands its data to a replacement that it has never met', async () => {
    net.dns.set('seed.test', HOSTS[0]!);
    const old = await net.join('old', { host: HOSTS[0], seeds: NAMED });
    const keys = fill(old, 10);
    const replacement = await net.join('new', { host: HOSTS[1], port: 7001, seeds: [] });
    net.dns.set('seed.test', HOSTS[1]!);
    await net.finish(old.leave());
    expect(missing(replacement, keys)).toBe(0);
  });
});

describe('a seed name that is cached for 30 seconds', () => {
  async function restartAll(afterJoin: (member: Gossip) => Promise<unknown>) {
    net.dns.set('seed.test', HOSTS[0]!);
    const all = await startAll(() => NAMED, 7001);
    const keys = fill(all[0]!, 300);
    await net.rounds(12);
    net.clock.after(30_000, () => net.dns.set('seed.test', '10.0.1.1'));
    for (const [index, member] of all.entries()) {
      await net.finish(member.leave());
      all[index] = await net.join(`n${index}`, { host: `10.0.1.${index + 1}`, port: 7001, seeds: NAMED });
      await net.finish(afterJoin(all[index]));
    }
    return all.map((member) => missing(member, keys));
  }

  test.each([0, 0.2])("the README's rolling restart keeps every key, with a loss rate of %d", async (loss) => {
    net.drop = () => net.random.next() < loss;
    const hasKeys = async (member: Gossip) => {
      expect(await member.caughtUp()).toBe(true);
      expect(member.keys()).toHaveLength(300);
    };
    expect(await restartAll(hasKeys)).toEqual([0, 0, 0]);
  });

  test('a restart that does not wait warns on both sides', async () => {
    expect(await restartAll(async () => {})).toEqual([300, 300, 300]);
    expect(net.warnings).toContainEqual(expect.stringContaining('this member is alone'));
    expect(net.warnings).toContain('left without reaching a peer: 300 update(s) may be lost');
  });
});

describe('caughtUp', () => {
  test('resolves for two members that started apart and both wait', async () => {
    net.drop = () => true;
    const all = [await net.join('anna'), await net.join('ben')];
    const keys = fill(all[0]!, 500);
    const waiting = Promise.all(all.map((member) => member.caughtUp()));
    await net.rounds(5);
    net.drop = () => false;
    expect(await net.finish(waiting)).toEqual([true, true]);
    expect(missing(all[1]!, keys)).toBe(0);
  });

  test('resolves to false if the member leaves first', async () => {
    const anna = await net.join('anna');
    const waiting = anna.caughtUp();
    await net.rounds(3);
    await net.finish(anna.leave());
    expect(await net.finish(waiting)).toBe(false);
  });
});

describe('published ports', () => {
  const published = HOSTS.map((host) => `${host.replace('10.0.', '10.1.')}:7001`);
  beforeEach(() => {
    for (const host of HOSTS) net.publicHosts.set(host, host.replace('10.0.', '10.1.'));
  });

  test.each([
    ['with', () => published],
    ['without', (host: string) => published.filter((_, index) => HOSTS[index] !== host)],
  ])('members that list all others, %s themselves, form a cluster quietly', async (_, seedsOf) => {
    const all = await startAll(seedsOf, 7001);
    await net.rounds(60);
    expectConnected(all);
    expect(net.warnings).toEqual([]);
  });

  test('a single member that lists itself stays quiet', async () => {
    await net.join('anna', { host: HOSTS[0], port: 7001, seeds: [published[0]!] });
    await net.rounds(60);
    expect(net.warnings).toEqual([]);
  });

  test('a real name conflict is still reported', async () => {
    await startAll(() => published, 7001);
    await net.join('n0', { host: HOSTS[1], port: 7002, seeds: published });
    await net.rounds(20);
    expect(net.warnings).toContainEqual(expect.stringContaining('same name'));
  });
});

describe('system calls', () => {
  test('a cluster recovers after every call has failed for a while', async () => {
    net.dns.set('seed.test', '127.0.0.1');
    const all = await net.group(3, { host: '0.0.0.0', seeds: [...NAMED, '10.0.0.9:7001'] });
    net.onSystemCall = () => {
      throw new Error('EMFILE');
    };
    const keys = fill(all[0], 3);
    await net.rounds(12);
    net.onSystemCall = () => {};
    await net.rounds(20);
    expectConnected(all);
    expect(missing(all[2], keys)).toBe(0);
  });

  test('a member that cannot list its interfaces warns, and joins', async () => {
    await net.join('anna');
    net.onSystemCall = (name) => {
      if (name === 'networkInterfaces') throw new Error('EMFILE');
    };
    expect((await net.join('ben', { host: '0.0.0.0' })).joinResult).toBe('synced');
    expect(net.warnings).toEqual([expect.stringContaining('cannot list the network interfaces')]);
  });

  test('a seed that fails to bind does not move to a random port', async () => {
    let binds = 0;
    net.onSystemCall = (name) => {
      if (name === 'bind' && ++binds === 1) throw new Error('EMFILE');
    };
    await expect(net.join('anna')).rejects.toThrow('EMFILE');
  });

  test('a lookup that hangs holds up neither the other seeds nor a leave, and is not repeated', async () => {
    const anna = await net.join('anna');
    const calls: string[] = [];
    net.onSystemCall = (name) => calls.push(name);
    net.dns.set('seed.test', NEVER);
    const start = net.clock.now();
    const ben = await net.join('ben', { seeds: [...NAMED, anna.address] });
    expect(ben.joinResult).toBe('synced');
    expect(net.clock.now() - start).toBeLessThan(1_200);
    ben.set('color', 'red');
    await net.finish(anna.leave());
    await net.rounds(12);
    await net.finish(ben.leave());
    expect(calls.filter((name) => name === 'lookup')).toHaveLength(1);
  });

  test('slow lookups run one at a time, and stop after a leave', async () => {
    const names = ['a.test', 'b.test', 'c.test', 'd.test'];
    for (const [index, name] of names.entries()) {
      net.dns.set(name, new Promise((resolve) => net.clock.after(10_000 * (index + 1), () => resolve('10.0.0.9'))));
    }
    const started: number[] = [];
    net.onSystemCall = (name) => name === 'lookup' && started.push(Math.floor(net.clock.now() / 10_000));
    const anna = await net.join('anna');
    const ben = await net.join('ben', { seeds: [...names.map((name) => `${name}:7001`), anna.address] });
    await net.rounds(10);
    await net.finish(ben.leave());
    await net.rounds(40);
    expect(started).toEqual([0, 1]);
  });

  const failAfter = (delay: number) =>
    new Promise<string>((_, reject) => net.clock.after(delay, () => reject(new Error('EAI_AGAIN'))));

  async function joinThrough(names: string, port?: number): Promise<Gossip> {
    const live = await net.join('live', { host: HOSTS[1], port: 7001, seeds: [] });
    live.set('color', 'red');
    net.dns.set('own', HOSTS[0]!).set('live', HOSTS[1]!).set('down', HOSTS[2]!);
    return net.join('own', { host: HOSTS[0], port, seeds: names.split(' ').map((name) => `${name}:7001`) });
  }

  describe.each([7001, undefined])('with the port %s', (port) => {
    test.each([
      'slow own live',
      'slow live own',
      'own slow live',
      'live slow own',
      'own live slow',
      'live own slow',
      'own down slow live',
    ])('the seeds "%s" sync in about a second', async (names) => {
      const start = net.clock.now();
      net.dns.set('slow', failAfter(10_000));
      const member = await joinThrough(names, port);
      expect([member.get('color'), member.address, net.warnings]).toEqual(['red', '10.0.0.1:7001', []]);
      expect(net.clock.now() - start).toBeLessThan(1_500);
    });
  });

  test('join waits for a live seed behind several slow names, and borrows the second thread only once', async () => {
    net.dns.set('a', failAfter(5_000)).set('b', failAfter(10_000)).set('c', failAfter(15_000));
    const started: number[] = [];
    net.onSystemCall = (name) => name === 'lookup' && started.push(Math.floor(net.clock.now() / 1_000));
    const member = await joinThrough('own a b c live', 7001);
    expect([member.joinResult, member.get('color')]).toEqual(['synced', 'red']);
    expect(started.slice(0, 5)).toEqual([0, 0, 1, 10, 15]);
  });

  test('a seed that ends up alone behind lookups that hang says so', async () => {
    net.dns.set('a', NEVER).set('b', NEVER);
    expect((await joinThrough('own a b live', 7001)).joinResult).toBe('alone');
    expect(net.warnings).toEqual([expect.stringContaining('the DNS lookup of a is slow')]);
  });

  test('join gives up on a slow lookup, and uses its late answer', async () => {
    const anna = await net.join('anna');
    net.dns.set('seed.test', new Promise((resolve) => net.clock.after(20_000, () => resolve('127.0.0.1'))));
    const ben = await net.join('ben', { seeds: NAMED });
    expect(ben.joinResult).toBe('alone');
    await net.rounds(18);
    expectConnected([anna, ben]);
  });

  test('join rejects if the lookup of its own host hangs', async () => {
    net.dns.set('own.test', NEVER);
    await expect(net.join('anna', { host: 'own.test' })).rejects.toThrow('own.test: the DNS lookup timed out');
  });
});
