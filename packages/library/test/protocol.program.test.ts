/** The long and large scenarios. `protocol.test.ts` has the quick ones. */
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { bundleLibrary } from '../bench/load-library.ts';
import { SEEDS, VirtualNetwork } from '../bench/virtual-network.ts';
import { readText } from '../../../src/course/content/material.ts';
import { STEPS } from '../../../src/course/content/course-steps.ts';
import { fileOf } from '../../../src/course/content/step.ts';
import { alternativesOf } from '../../../src/course/content/variants.ts';
import { replaceFile } from '../../../src/platform/fs/replace-file.ts';
import { ROOT } from '../../../src/platform/fs/root.ts';
import { temporaryFolder } from '../../../test/unit/support/code-folder.ts';
import { expectConnected, fill, idleBytesPerSecond, missing, restartInTurn, stateOf } from './members.ts';

const SOLUTIONS = join(ROOT, 'solutions');
const bundle = await bundleLibrary(SOLUTIONS);
let net: VirtualNetwork;
beforeEach(() => {
  net = new VirtualNetwork(bundle);
});

const git = (...args: string[]) => spawnSync('git', args, { cwd: ROOT, encoding: 'utf8' });

test.for(['15f5f68', '40bd00d2', '3aec7061', '805260d0'])(
  'a cluster exported at %s is upgraded one member at a time',
  async (commit, { skip }) => {
    const listing = git('ls-tree', '--name-only', commit, 'take-home/');
    skip(listing.status !== 0, 'needs the git history');
    const folder = temporaryFolder();
    for (const name of listing.stdout.split('\n').filter((file) => file.endsWith('.ts'))) {
      replaceFile(join(folder, name), git('show', `${commit}:${name}`).stdout);
    }
    const all = await net.group(3, { bundle: await bundleLibrary(SOLUTIONS, join(folder, 'take-home')) });
    const keys = fill(all[0], 60);
    await net.rounds(8);
    for (const index of [2, 1, 0]) {
      await net.finish(all[index]!.leave());
      const upgraded = await net.join(`n${index}`);
      all[index] = upgraded;
      expect([upgraded.joinResult, missing(upgraded, keys)]).toEqual(['synced', 0]);
      for (const member of all) member.set(member.address, `${index}`);
      await net.rounds(12);
      expectConnected(all);
      expect(new Set(all.flatMap((member) => all.map(({ address }) => member.get(address))))).toEqual(
        new Set([`${index}`]),
      );
    }
    expect(net.warnings).toEqual([]);
  },
);

test('a rolling restart keeps a full store, which refuses new keys until one is deleted', async () => {
  const seeds = SEEDS.slice(0, 1);
  const all = await net.group(2, { seeds });
  const keys = fill(all[0], 10_000);
  await restartInTurn(net, all, keys, { seeds, gap: 0 });

  const [anna] = all;
  expect(() => anna.set('extra', 'x')).toThrow('extra: the store holds at most 10,000 keys');
  anna.set(keys[0]!, 'changed');
  anna.delete(keys[0]!);
  anna.set('extra', 'x');
  expect(anna.get('extra')).toBe('x');
});

test('the only seed gets the state back whenever it restarts right after a crash', async () => {
  const seeds = SEEDS.slice(0, 1);
  let [seed] = await net.group(6, { seeds });
  const keys = fill(seed, 1);
  for (let restart = 0; restart < 20; restart++) {
    await net.rounds(4.3);
    net.crash(seed);
    seed = await net.join('n0', { seeds });
    expect([seed.joinResult, missing(seed, keys)]).toEqual(['synced', 0]);
  }
});

test('members that join at once are announced only by name', async () => {
  const seed = await net.join('n0');
  const names = Array.from({ length: 32 }, (_, index) => `n${index}`);
  const announced = new Set<string>();
  const joins = [Promise.resolve(seed), ...names.slice(1).map((name) => net.launch(name))];
  net.drop = () => net.random.next() < 0.05;
  await net.finish(
    Promise.all(joins.map(async (joining) => (await joining).on('member', ({ name }) => announced.add(name)))),
  );
  await net.rounds(5);
  expect(announced).toEqual(new Set(names));
});

test('32 members join cheaply, idle cheaply, survive a returning member and detect a crash', async () => {
  const all = await net.group(32);
  await net.rounds(15);
  const [first, ...rest] = all;
  expectConnected(all);
  expect(net.datagrams / 32).toBeLessThanOrEqual(75);
  expect(await idleBytesPerSecond(net, 32)).toBeLessThan(300);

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

test('an hour-long partition heals without seeds, and a key deleted during it stays deleted', async () => {
  const seed = await net.join('seed', { seeds: [] });
  const [anna, ben] = await net.group(2, { seeds: [seed.address] });
  anna.set('token', 'old');
  await net.finish(seed.leave());
  await net.rounds(10);
  const offline = net.isolate(ben, 3_700);
  anna.delete('token');
  await offline;
  expect(anna.members()).toEqual([{ name: 'n0', state: 'alive' }]);
  await net.rounds(20);
  expectConnected([anna, ben]);
  expect([anna.get('token'), ben.get('token')]).toEqual([undefined, undefined]);
});

test('5,000 incompressible keys converge under loss, and then cost nothing', async () => {
  const all = await net.group(3);
  net.drop = () => net.random.next() < 0.05;
  const keys = fill(all[0], 5_000);
  await net.rounds(25);
  expect(all.map((member) => missing(member, keys))).toEqual([0, 0, 0]);
  net.drop = () => false;
  await net.rounds(10);
  expect(await idleBytesPerSecond(net, 3)).toBeLessThan(300);
});

// A step 04 that drops the provided `readAll` passes its own tests, but steps 07 and 08 cannot run on it.
const alternatives = STEPS.map((step) =>
  alternativesOf(ROOT, step).filter(({ source }) => step.number !== 4 || source?.includes('readAll')),
);
const count = Math.max(...alternatives.map(({ length }) => length));
test.each([...Array(count).keys()])('works on alternative solution %i of every step', async (index) => {
  // One alternative logs every update.
  const log = vi.spyOn(console, 'log').mockImplementation(() => {});
  onTestFinished(() => log.mockRestore());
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
  expect(await idleBytesPerSecond(net, 3)).toBeLessThan(365);
  anna.delete(keys[0]!);
  await net.finish(anna.leave());
  await net.rounds(10);
  expect([missing(ben, keys), missing(cleo, keys), stateOf(cleo, 'n0')]).toEqual([1, 1, 'left']);
});
