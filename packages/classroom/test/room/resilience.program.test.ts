import { expect, test } from 'vitest';
import { KNOBS } from '../../room/start-participant.ts';
import { assemble, sayGoodbye, statedAddresses } from '../../../../src/cluster/assemble.ts';
import { retrySeeds } from '../../../../src/cluster/seed-retry.ts';
import { SeededRandom } from '../../../../src/host/node/random.ts';
import { MemoryNetwork, VirtualClock } from '../../../../src/wire/memory.ts';
import type { Clock, Transport } from '../../../../src/wire/transport.ts';
import { openWorld } from '../../../../src/wire/world.ts';
import { CODE, ROUND, SEAL } from '../../../../test/unit/cluster/virtual-cluster.ts';

/** Members with a room's settings. */
function openGroup() {
  const time = new VirtualClock();
  const network = new MemoryNetwork(time, 5);
  const faults = { isolated: '', timerDelay: 0 };
  const clock: Clock = { now: () => time.now(), after: (delay, then) => time.after(delay + faults.timerDelay, then) };
  const deaths: { observer: number; member: number }[] = [];
  const start = (id: number, seeds = id === 0 ? [] : ['at-0'], life = 1_000, address = `at-${id}`) => {
    const inner = network.open(address);
    const send: Transport['send'] = (to, datagram) => {
      if (![to, inner.address].includes(faults.isolated)) inner.send(to, datagram);
    };
    const parts = { id, code: CODE, knobs: KNOBS, transport: { ...inner, send }, clock, seal: SEAL, life, seed: id };
    const { node, world } = assemble({
      ...parts,
      listener(event) {
        if (event.type === 'believes' && event.belief === 'dead') deaths.push({ observer: id, member: event.peer });
      },
    });
    const member = CODE.run(node, world);
    node.write(statedAddresses(id, address, life));
    member.join(seeds);
    return { node, world, member };
  };
  return { start, faults, deaths, network, clock, pass: (rounds: number) => time.pass(rounds * ROUND) };
}

test('sixty members that join at once send few datagrams and declare nobody dead', () => {
  const { start, pass, deaths } = openGroup();
  const members = Array.from({ length: 60 }, (_, id) => start(id));
  pass(15);
  expect(deaths).toEqual([]);
  expect(new Set(members.map(({ node }) => node.readAll().length))).toEqual(new Set([120]));
  expect(members.reduce((sum, { world }) => sum + world.traffic.sent, 0) / 60).toBeLessThan(250);
});

test('a returning member gets no healthy member declared dead', () => {
  const { start, pass, faults, deaths } = openGroup();
  const members = Array.from({ length: 8 }, (_, id) => start(id));
  pass(10);
  faults.isolated = 'at-7';
  pass(20);
  faults.isolated = '';
  pass(40);
  expect(new Set(deaths.filter(({ observer }) => observer !== 7).map(({ member }) => member))).toEqual(new Set([7]));
  expect(members.filter(({ node }) => node.beliefs!.size > 0)).toEqual([]);
});

test('a member whose timers fire late waits longer for a refutation, but not forever', () => {
  const { start, pass, faults } = openGroup();
  const { node } = start(0);
  start(1);
  pass(5);
  Object.assign(faults, { isolated: 'at-1', timerDelay: 400 });
  pass(20);
  expect(node.beliefs!.get(1)).toBe('suspect');
  pass(25);
  expect(node.beliefs!.get(1)).toBe('dead');
});

test('groups that formed around different seeds merge', () => {
  const { start, pass } = openGroup();
  const seeds = ['at-0', 'at-2'];
  start(0);
  const { node, world } = start(1, seeds);
  retrySeeds(node, world, CODE.encode, seeds);
  start(2, []);
  const other = start(3, ['at-2']);
  pass(20);
  expect(other.node.read('member/0')?.value).toBe('alive');
});

test('a member rejoins at a new address with its clock set back', async () => {
  const { start, pass } = openGroup();
  const others = [start(0), start(1)];
  const before = start(2);
  pass(5);
  await before.world.close();
  pass(15);
  start(2, ['at-0'], 500, 'elsewhere');
  pass(20);
  for (const { node } of others) expect([node.read('address/2')?.value, node.beliefs!.size]).toEqual(['elsewhere', 0]);
});

test('a write just before leaving is delivered', () => {
  const { start, pass } = openGroup();
  const stayer = start(0);
  const { node, world, member } = start(1);
  pass(5);
  node.write({ key: 'result', value: '42', version: 1, writer: 1 });
  sayGoodbye(node, world, CODE.encode, 1);
  member.leave();
  pass(1);
  expect(stayer.node.read('result')?.value).toBe('42');
});

test('a member that does not batch receives only plain JSON', () => {
  const { start, pass, network, clock } = openGroup();
  start(0);
  const old = openWorld({
    id: 1,
    transport: network.open('at-1'),
    clock,
    seal: SEAL,
    random: new SeededRandom(1),
    life: 1,
  });
  const types: string[] = [];
  old.listen((_from, bytes) => types.push(JSON.parse(Buffer.from(bytes).toString()).type));
  const alive = { key: 'member/1', value: 'alive', version: 1, writer: 1 };
  old.send('at-0', CODE.encode({ type: 'push', updates: [alive, statedAddresses(1, 'at-1', 1)] }));
  pass(1.2);
  expect(types).toEqual(['feedback', 'feedback', 'ping', 'push']);
});
