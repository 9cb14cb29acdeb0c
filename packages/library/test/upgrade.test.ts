import { join } from 'node:path';
import { beforeEach, expect, test } from 'vitest';
import { bundleLibrary } from '../bench/load-library.ts';
import { VirtualNetwork } from '../bench/virtual-network.ts';
import { ROOT } from '../../../src/platform/fs/root.ts';
import { SOLUTIONS, solutionFolder, expectConnected, fill, missing } from './members.ts';

const bundle = await bundleLibrary(join(ROOT, 'solutions'));
let net: VirtualNetwork;
beforeEach(() => {
  net = new VirtualNetwork(bundle);
});

/** A later release, whose every packet, update and digest entry has one more field. */
function withNewField(source: string): string {
  const addField = '(_, each) => (each?.type || each?.key ? { ...each, zone: "a" } : each)';
  const later = source.replace(
    '.map((packet) => JSON.stringify(packet))',
    `.map((p) => JSON.stringify(p, ${addField}))`,
  );
  expect(later).not.toBe(source);
  return later;
}

test.each(SOLUTIONS)('on the %s steps, members read a release that adds fields', async (solution) => {
  const own = await bundleLibrary(solutionFolder(solution));
  const [anna, ben] = await net.group(2, { bundle: own });
  const before = fill(anna, 50);
  const later = await net.join('later', { bundle: withNewField(own) });
  later.set('color', 'red');
  await net.rounds(10);
  expectConnected([anna, ben, later]);
  expect([missing(later, before), anna.get('color'), ben.get('color')]).toEqual([0, 'red', 'red']);
  expect([anna.stats().dropped.malformed, net.warnings]).toEqual([0, []]);
});

test('a packet of an unknown type is counted, and the rest of its datagram is read', async () => {
  const [anna] = await net.group(2);
  const source = bundle.replace(
    '.join("\\n"));',
    `.join("\\n").concat(format === "basic" ? "" : '\\n{"type":"new"}'));`,
  );
  const later = await net.join('later', { bundle: source });
  later.set('color', 'red');
  await net.rounds(1);
  expect(anna.get('color')).toBe('red');
  expect(anna.stats().dropped.unknownType).toBeGreaterThan(0);
});
