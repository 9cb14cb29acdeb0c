/** The library on steps that differ from the reference in ways that the lessons allow. */
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { bundleLibrary } from '../bench/load-library.ts';
import { VirtualNetwork } from '../bench/virtual-network.ts';
import { sustainWrites } from '../bench/virtual.ts';
import { temporaryFolder } from '../../../test/unit/support/code-folder.ts';
import { fill, idleBytesPerSecond, missing, solutionFolder, SOLUTIONS, stateOf } from './members.ts';

test.each(SOLUTIONS)('on the %s solution, a suspicion that a newcomer downloads times out', async (solution) => {
  const net = new VirtualNetwork(await bundleLibrary(solutionFolder(solution)));
  const [anna, , cleo] = await net.group(3);
  net.crash(cleo);
  while (stateOf(anna, 'n2') === 'alive') await net.rounds(0.25);
  const newcomer = await net.join('newcomer');
  expect(stateOf(newcomer, 'n2')).toBe('suspect');
  await net.rounds(6);
  expect(stateOf(newcomer, 'n2')).toBe('dead');
});

test.each(SOLUTIONS)('on the %s solution, sustained writes stay fast and cheap', async (solution) => {
  const net = new VirtualNetwork(await bundleLibrary(solutionFolder(solution)));
  const figures = await sustainWrites(net, await net.group(8));
  expect(figures.sustainedWriteMilliseconds).toBeLessThan(50);
  expect(figures.sustainedBytesPerSecond).toBeLessThan(3_800);
});

/** The bytes that it takes to spread a burst of writes, and then to give them to a newcomer. */
async function burstBytes(folder: string) {
  const net = new VirtualNetwork(await bundleLibrary(folder));
  const all = await net.group(3);
  const keys = fill(all[0], 600);
  await net.rounds(10);
  all.push(await net.join('newcomer'));
  await net.rounds(10);
  expect(all.map((member) => missing(member, keys))).toEqual([0, 0, 0, 0]);
  expect(await idleBytesPerSecond(net, 4)).toBeLessThan(300);
  return net.bytes;
}

test.each([
  ['from a node that is not a member', '!this.setup.members.includes(event.from)'],
  ['for a rumor that it has not pushed yet', 'this.rumorAbout(event.message)?.fresh'],
])('the traffic limits hold if step 04 ignores feedback %s', async (_when, condition) => {
  const folder = temporaryFolder();
  cpSync(solutionFolder('reference'), folder, { recursive: true, filter: (path) => !path.endsWith('.json') });
  const file = join(folder, '04-rumor-decay', 'rumor-decay.ts');
  const source = readFileSync(file, 'utf8').replace('this.judge(', `if (${condition}) return [];\n$&`);
  expect(source).toContain(condition);
  writeFileSync(file, source);
  expect(await burstBytes(folder)).toBeLessThan(1.2 * (await burstBytes(solutionFolder('reference'))));
});
