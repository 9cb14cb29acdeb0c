import { onTestFinished, vi } from 'vitest';
import { playAlone, type Played } from '../../../../src/classroom/live/simulated-class.ts';
import type { View } from '../../../../src/classroom/live/view.ts';
import { openWall, type Wall } from '../../../../src/classroom/live/projector.ts';
import type { Ways } from '../../../../src/classroom/live/transports.ts';
import { MemoryNetwork, VirtualClock } from '../../../../src/wire/memory.ts';
import { CODE } from '../../cluster/virtual-cluster.ts';

export interface VirtualWall {
  readonly wall: Wall;
  readonly played: readonly Played[];
  /** Lets so many seconds pass, and answers with what the wall shows each half second. */
  pass(seconds: number): View[];
}

/** The wall with a class that is only played, on a network in memory and with a clock that tests move. */
export async function openVirtualWall(count: number): Promise<VirtualWall> {
  // A life is numbered by the date, and seeds what happens in it.
  vi.useFakeTimers({ toFake: ['Date'], now: 1_000_000 });
  onTestFinished(() => void vi.useRealTimers());
  const clock = new VirtualClock();
  const network = new MemoryNetwork(clock, 5);
  const openWays = async (id: number): Promise<Ways> => {
    const transport = network.open(`at-${id}`);
    return { transport, addresses: [transport.address] };
  };
  const setup = { code: CODE, secret: 'secret', clock };
  const played: Played[] = [];
  const wall = openWall({ ...setup, id: 100, ways: await openWays(100), seeds: [], played, places: () => ({}) });
  played.push(...(await playAlone({ ...setup, count, first: 101, seeds: ['at-100'], openWays })));
  const pass = (seconds: number): View[] =>
    Array.from({ length: 2 * seconds }, () => {
      clock.pass(500);
      return wall.view();
    });
  pass(10);
  return { wall, played, pass };
}
