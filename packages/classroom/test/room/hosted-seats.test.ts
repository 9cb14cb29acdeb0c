import { setImmediate } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { ProgressBoard } from '../../room/board/board.ts';
import { openSeats } from '../../room/hosted-seats.ts';
import { MemoryNetwork, VirtualClock } from '../../../../src/wire/memory.ts';
import { CODE } from '../../../../test/unit/cluster/virtual-cluster.ts';

function openRoom() {
  const clock = new VirtualClock();
  const network = new MemoryNetwork(clock, 5);
  const board = new ProgressBoard(() => clock.now());
  const opened: number[] = [];
  async function openTransports(id: number) {
    opened.push(id);
    return { transport: network.open(`at-${opened.length}`), addresses: [`at-${opened.length}`] };
  }
  const setup = { code: CODE, secret: 'secret', seeds: [], nameOf: String };
  const { handle } = openSeats({ ...setup, clock, board, openTransports });
  async function post(fields: object): Promise<void> {
    handle({ seat: 'a'.repeat(24), badge: { name: 'Ann' }, ...fields });
    await setImmediate();
  }
  return { clock, board, opened, post };
}

test('a seat keeps its node through ten minutes of silence, and then gets a new one with the same ID', async () => {
  const { clock, opened, post } = openRoom();
  const nodesAfter = async (minutes: number) => {
    clock.pass(minutes * 60_000);
    await post({});
    return opened.length;
  };
  expect([await nodesAfter(0), await nodesAfter(9), await nodesAfter(11)]).toEqual([1, 1, 2]);
  expect(opened[1]).toBe(opened[0]);
});

test.each([
  [{ progress: {} }, ['not in watch mode']],
  [{ progress: {}, badge: { name: 'Ann', help: true } }, ['asked for help']],
  [{ isPhone: true }, []],
  [{ isPhone: true, badge: { name: 'Ann', help: true } }, ['asked for help']],
  [{ badge: { name: 'Ann', help: true } }, []],
])('the request %j gives the board the rows %j', async (fields, needs) => {
  const { board, post } = openRoom();
  await post(fields);
  expect(board.view().rows.map(({ need }) => need)).toEqual(needs);
});
