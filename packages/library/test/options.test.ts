import { join } from 'node:path';
import { beforeEach, expect, test } from 'vitest';
import { bundleLibrary } from '../bench/load-library.ts';
import { VirtualNetwork } from '../bench/virtual-network.ts';
import { ROOT } from '../../../src/platform/fs/root.ts';
import { expectConnected, idleBytesPerSecond, stateOf } from './members.ts';

const bundle = await bundleLibrary(join(ROOT, 'solutions'));
let net: VirtualNetwork;
beforeEach(() => {
  net = new VirtualNetwork(bundle);
});

test.each([
  [{ fanout: 0 }, 'fanout must be an integer from 1 to 100, but is the number 0'],
  [{ k: 2.5 }, 'k must be an integer'],
  [{ proxies: '' }, 'proxies must be an integer from 0'],
  [{ repairEvery: Infinity }, 'repairEvery must be an integer'],
  [{ rememberDead: 0 }, 'rememberDead must be an integer'],
  [{ suspicionTimeout: 9 }, 'suspicionTimeout must be milliseconds from one round (1000)'],
  [{ suspicionTimeout: 2 ** 31 }, 'suspicionTimeout must be milliseconds'],
])('%j is refused', async (options, message) => {
  await expect(net.launch('anna', options as never)).rejects.toThrow(message);
});

test.each([
  [{ round: 200 }, 900],
  [{ round: 200, suspicionTimeout: '3000' }, 3000],
])('with %j, a suspect has %i ms', async (options, timeout) => {
  const [anna, ben] = await net.group(2, options as never);
  const times: number[] = [];
  anna.on('member', () => times.push(net.clock.now()));
  net.crash(ben);
  await net.rounds(5);
  expect([Math.round(times[1]! - times[0]!), net.warnings]).toEqual([timeout, []]);
});

test.each([
  [0, true],
  [1, false],
])('with %i proxies, one broken link raises suspicions: %s', async (proxies, isSuspected) => {
  const [anna, ben] = await net.group(3, { proxies });
  net.drop = (from, to) => from === anna.address && to === ben.address;
  await net.rounds(6);
  expect(anna.stats().counters.suspicionsRaised > 0).toBe(isSuspected);
});

test.each([1, 5])('with fanout %i, a write goes at once to that many peers and a successor', async (fanout) => {
  const [anna] = await net.group(8, { fanout });
  const before = net.datagrams;
  anna.set('color', 'red');
  expect(net.datagrams - before).toBe(fanout + 1);
});

test.each([
  [1, 0],
  [10, 1],
])('with k at %i, a write that had to be pushed again is still hot after four rounds: %i', async (k, waiting) => {
  const [anna] = await net.group(2, { k, repairEvery: 1000 });
  net.drop = () => true;
  anna.set('color', 'red');
  net.drop = () => false;
  await net.rounds(4);
  expect(anna.stats().gauges.updatesWaiting).toBe(waiting);
});

test('a sync in every round costs more than one in twenty', async () => {
  const bytes = [];
  for (const repairEvery of [1, 20]) {
    net = new VirtualNetwork(bundle);
    await net.group(4, { repairEvery });
    bytes.push(await idleBytesPerSecond(net, 4));
  }
  expect(bytes[0]).toBeGreaterThan(1.2 * bytes[1]!);
});

test('members that forget the dead soon still heal a much longer partition', async () => {
  const all = await net.group(4, { rememberDead: 10 });
  const side = all.slice(2).map(({ address }) => address);
  net.drop = (from, to) => side.includes(from) !== side.includes(to);
  await net.rounds(60);
  expect(stateOf(all[0], 'n2')).toBeUndefined();
  all[2].set('color', 'red');
  net.drop = () => false;
  await net.rounds(20);
  expectConnected(all);
  expect(all[0].get('color')).toBe('red');
});
