import { join } from 'node:path';
import { beforeEach, expect, test } from 'vitest';
import { bundleLibrary } from '../bench/load-library.ts';
import { VirtualNetwork } from '../bench/virtual-network.ts';
import { ROOT } from '../../../src/platform/fs/root.ts';
import { IP_AND_UDP_HEADER_BYTES } from '../bench/subject.ts';
import { fill } from './members.ts';

const bundle = await bundleLibrary(join(ROOT, 'solutions'));
let net: VirtualNetwork;
beforeEach(() => {
  net = new VirtualNetwork(bundle);
});

test('a healthy cluster counts every byte, and nothing else', async () => {
  const all = await net.group(3);
  await net.rounds(10);
  const stats = all.map((member) => member.stats());
  const sent = stats.reduce((sum, { counters }) => sum + counters.bytesSent, 0);
  expect(sent).toBe(net.bytes - net.datagrams * IP_AND_UDP_HEADER_BYTES);
  for (const { counters, dropped, gauges } of stats) {
    const { bytesSent: _, bytesReceived, ...trouble } = counters;
    expect(bytesReceived).toBeGreaterThan(sent / 6);
    expect(new Set([...Object.values({ ...trouble, ...dropped }), gauges.updatesWaiting])).toEqual(new Set([0]));
  }
});

test('a member that hears nothing has the most failed probes, and then refutes its death', async () => {
  const [anna, ben, ...others] = await net.group(6);
  net.drop = (_, to) => to === anna.address;
  await net.rounds(5);
  const failed = [ben, ...others].map((member) => member.stats().counters.probesFailed);
  expect(anna.stats().counters.probesFailed).toBeGreaterThan(Math.max(...failed));
  expect(anna.stats().counters).toMatchObject({
    suspicionsRefuted: 0,
    suspicionsRaised: expect.toSatisfy((n) => n >= 3),
  });
  net.drop = () => false;
  await net.rounds(10);
  expect(anna.stats().counters.suspicionsRefuted).toBeGreaterThan(0);
});

test('writes wait while no peer is reachable, and not afterward', async () => {
  const [anna] = await net.group(2);
  net.drop = () => true;
  fill(anna, 5);
  await net.rounds(2);
  expect(anna.stats().gauges.updatesWaiting).toBe(5);
  net.drop = () => false;
  await net.rounds(10);
  expect(anna.stats().gauges.updatesWaiting).toBe(0);
});

test('a dropped datagram is counted by its reason', async () => {
  const [anna] = await net.group(2);
  net.transport(9000).send(anna.address, Uint8Array.of(1, 2, 3));
  await net.rounds(0.1);
  expect(anna.stats().dropped).toMatchObject({ malformed: 1, secret: 0 });
  await net.join('stranger', { secret: 'another' });
  expect(anna.stats().dropped.secret).toBeGreaterThan(0);
});

test('a killed member is counted as suspect, then as dead, and stays missing once it is forgotten', async () => {
  const [anna, ben, cleo] = await net.group(4, { rememberDead: 10 });
  const seen = new Set<string>();
  net.crash(ben);
  await net.finish(cleo.leave());
  for (let round = 0; round < 30; round++) {
    const { gauges, counters } = anna.stats();
    const { membersAlive, membersSuspect, membersDead, membersLeft } = gauges;
    seen.add([membersAlive, membersSuspect, membersDead, membersLeft, counters.deaths].join(' '));
    await net.rounds(1);
  }
  expect([...seen].slice(-3)).toEqual(['2 1 0 1 0', '2 0 1 1 1', '2 0 0 1 1']);
});
