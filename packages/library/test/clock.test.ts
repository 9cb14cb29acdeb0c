import { join } from 'node:path';
import { beforeEach, describe, expect, test } from 'vitest';
import { bundleLibrary } from '../bench/load-library.ts';
import { VirtualNetwork } from '../bench/virtual-network.ts';
import { ROOT } from '../../../src/platform/fs/root.ts';
import type { Gossip } from '../template/index.ts';

const bundle = await bundleLibrary(join(ROOT, 'solutions'));
let net: VirtualNetwork;
beforeEach(() => {
  net = new VirtualNetwork(bundle);
});

const MINUTE = 60_000;

/** Both write one key without hearing of each other, `later` a round after `earlier`. Returns the values that win. */
async function race(earlier: Gossip, later: Gossip, key = 'color') {
  net.drop = () => true;
  earlier.set(key, 'earlier');
  await net.rounds(1);
  later.set(key, 'later');
  net.drop = () => false;
  await net.rounds(8);
  return [earlier.get(key), later.get(key)];
}

test("a fast member stamps its very first write with its peers' time, and says so", async () => {
  const [anna] = await net.group(2);
  const fast = await net.join('fast', { skew: 10 * MINUTE });
  expect(await race(fast, anna)).toEqual(['later', 'later']);
  expect(net.warnings).toEqual([
    "this member's clock is 10 min ahead of most of its peers; it stamps its writes with their time",
  ]);
  expect(Math.round(anna.stats().gauges.clockDifference / MINUTE)).toBe(10);
  await net.finish(fast.leave());
  expect(anna.stats().gauges.clockDifference).toBeLessThan(10);
});

test.each([2, 12])('so does one whose first clock sample is lost, on seed %i', async (seed) => {
  net = new VirtualNetwork(bundle, seed);
  const [anna] = await net.group(4);
  net.drop = () => net.random.next() < 0.1;
  const fast = await net.join('fast', { skew: 10 * MINUTE });
  expect(await race(fast, anna)).toEqual(['later', 'later']);
});

test('a slow member is corrected too, so its later write wins', async () => {
  const all = await net.group(12);
  const slow = await net.join('slow', { skew: -10 * MINUTE });
  expect(await race(all[0], slow)).toEqual(['later', 'later']);
});

test('a fast first member follows those that join it, and they do not follow it', async () => {
  const fast = await net.join('fast', { skew: 10 * MINUTE });
  const anna = await net.join('anna');
  await net.join('ben');
  await net.rounds(4);
  expect(await race(fast, anna)).toEqual(['later', 'later']);
  expect(net.warnings.filter((warning) => warning.includes('stamps'))).toEqual([expect.stringContaining('ahead')]);
});

test('a clock that jumps ahead is corrected within a round, and at once when it jumps back', async () => {
  const [anna, ben] = await net.group(3);
  net.setSkew(anna, 10 * MINUTE);
  await net.rounds(1.2);
  expect(await race(anna, ben)).toEqual(['later', 'later']);
  net.setSkew(anna, 0);
  expect(await race(ben, anna, 'shape')).toEqual(['later', 'later']);
});

test('a slow clock that is set right loses its correction at once', async () => {
  const [anna] = await net.group(2);
  const slow = await net.join('slow', { skew: -10 * MINUTE });
  net.setSkew(slow, 0);
  expect(await race(slow, anna)).toEqual(['later', 'later']);
});

describe.each(['sleep', 'pause'] as const)('with correct clocks, after a %s', (interruption) => {
  test.each([4, 12, 90, 600])('of %i rounds, the later of two writes wins', async (rounds) => {
    const [anna, , cleo] = await net.group(3);
    net[interruption](cleo, rounds);
    net.drop = () => true;
    await net.rounds(rounds - 1);
    anna.set('color', 'earlier');
    await net.rounds(1);
    cleo.set('color', 'later');
    cleo.set('shape', 'earlier');
    await net.rounds(0.1);
    anna.set('shape', 'later');
    net.drop = () => false;
    await net.rounds(60);
    for (const member of [anna, cleo]) expect([member.get('color'), member.get('shape')]).toEqual(['later', 'later']);
  });
});

test('a member keeps its correction while it is cut off', async () => {
  const [anna] = await net.group(2);
  const fast = await net.join('fast', { skew: 10 * MINUTE });
  await net.isolate(fast, 30);
  fast.set('color', 'earlier');
  await net.rounds(0.01);
  anna.set('color', 'later');
  await net.rounds(20);
  expect([anna.get('color'), fast.get('color')]).toEqual(['later', 'later']);
});

test('a difference of under a minute is reported, but not corrected', async () => {
  const [anna] = await net.group(2);
  const fast = await net.join('fast', { skew: 50_000 });
  expect(await race(fast, anna)).toEqual(['earlier', 'earlier']);
  expect([Math.round(fast.stats().gauges.clockDifference / 1000), net.warnings]).toEqual([50, []]);
});

test('two members cannot tell which of them is wrong, so both only warn', async () => {
  const anna = await net.join('anna');
  const fast = await net.join('fast', { skew: 10 * MINUTE });
  expect(await race(fast, anna)).toEqual(['earlier', 'earlier']);
  expect(net.warnings).toEqual(
    Array(2).fill("the members' clocks are more than a minute apart, and no majority agrees"),
  );
});

test('answers that waited out a long pause are not mistaken for a slow clock', async () => {
  const [anna] = await net.group(3);
  net.latency = 400;
  net.setSkew(anna, 6_000);
  anna.set('color', 'red');
  await net.rounds(0.5);
  net.pause(anna, 200);
  await net.rounds(201);
  expect([anna.stats().gauges.clockDifference < 7_000, net.warnings]).toEqual([true, []]);
});
