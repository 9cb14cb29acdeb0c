/** One quick case each of joining, writing, leaving and restarting. The program tests have the rest. */
import { join } from 'node:path';
import { beforeEach, expect, test } from 'vitest';
import { bundleLibrary } from '../bench/load-library.ts';
import { SEEDS, VirtualNetwork } from '../bench/virtual-network.ts';
import { ROOT } from '../../../src/platform/fs/root.ts';
import { fill, idleBytesPerSecond, restartInTurn } from './members.ts';

const bundle = await bundleLibrary(join(ROOT, 'solutions'));
let net: VirtualNetwork;
beforeEach(() => {
  net = new VirtualNetwork(bundle);
});

test('two members that start at the same moment answer each other', async () => {
  const both = await net.finish(Promise.all([net.launch('anna'), net.launch('ben')]));
  expect(both.map(({ joinResult }) => joinResult)).toEqual(['synced', 'synced']);
  expect(net.warnings).toEqual([]);
});

test('a write reaches 8 members within a tenth of a round, and then costs nothing', async () => {
  const all = await net.group(8);
  all[2].set('color', 'red');
  await net.rounds(0.1);
  expect(all.map((member) => member.get('color'))).toEqual(all.map(() => 'red'));
  await net.rounds(4);
  expect(await idleBytesPerSecond(net, 8)).toBeLessThan(300);
});

test('datagrams fit a 1,280-byte IPv6 path', async () => {
  const [anna, ben] = await net.group(2);
  const value = String.fromCodePoint(...Array.from({ length: 1_000 }, () => 0x4e00 + net.random.int(20_000)));
  anna.set('long', value);
  await net.rounds(1);
  expect([ben.get('long'), net.largestDatagram]).toEqual([value, 1_280 - 48]);
});

test('a leave that reaches no peer warns', async () => {
  const [anna] = await net.group(2);
  net.drop = () => true;
  anna.set('result', '42');
  await net.finish(anna.leave());
  expect(net.warnings).toEqual(['left without reaching a peer: 1 update(s) may be lost']);
});

test.each([0, 0.3, 3])('a member that leaves and rejoins %d rounds later is never suspect or dead', async (gap) => {
  const anna = await net.join('anna', { seeds: [] });
  const states: string[] = [];
  anna.on('member', ({ state }) => states.push(state));
  const ben = await net.join('ben', { seeds: [anna.address] });
  await net.rounds(1);
  await net.finish(ben.leave());
  await net.rounds(gap);
  await net.join('ben', { seeds: [anna.address] });
  await net.rounds(10);
  expect(states).toEqual(['alive', 'left', 'alive']);
});

test('a rolling restart with one seed and no pauses loses nothing', async () => {
  const seeds = SEEDS.slice(0, 1);
  const all = await net.group(3, { seeds });
  await restartInTurn(net, all, fill(all[0], 150), { seeds, gap: 0 });
});

test.each(['leave', 'crash'])('traffic stays level while members %s and are replaced', async (how) => {
  const members = [...(await net.group(6))];
  let replaced = 0;
  async function bytesFor(replacements: number): Promise<number> {
    const before = net.bytes;
    for (let count = 0; count < replacements; count++) {
      const oldest = members.shift()!;
      if (how === 'crash') net.crash(oldest);
      else await net.finish(oldest.leave());
      members.push(await net.join(`new-${replaced++}`, { seeds: members.slice(-3).map(({ address }) => address) }));
      await net.rounds(5);
    }
    return net.bytes - before;
  }
  await bytesFor(12);
  const early = await bytesFor(12);
  await bytesFor(24);
  expect(await bytesFor(12)).toBeLessThan(1.15 * early);
});
