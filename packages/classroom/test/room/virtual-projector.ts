import { setImmediate } from 'node:timers/promises';
import { onTestFinished, vi } from 'vitest';
import { ProgressBoard } from '../../room/board/board.ts';
import { openSeats } from '../../room/hosted-seats.ts';
import { simulateClass, type SimulatedMember } from '../../room/simulated-class.ts';
import type { View } from '../../room/projector-view.ts';
import { openProjector, type Projector } from '../../room/projector.ts';
import type { Transports } from '../../room/transports.ts';
import { MemoryNetwork, VirtualClock } from '../../../../src/wire/memory.ts';
import { CODE } from '../../../../test/unit/cluster/virtual-cluster.ts';

export interface VirtualProjector {
  readonly projector: Projector;
  readonly simulated: readonly SimulatedMember[];
  /** The ID of the sender of each datagram so far. */
  readonly senders: readonly number[];
  /** Sends one request, as a browser tab or a phone does every second. */
  poll(name: string): Promise<void>;
  /** Advances the clock, and returns the view at every half second. */
  advance(seconds: number): View[];
}

/** A projector and a simulated class, on an in-memory network with a virtual clock. */
export async function openVirtualProjector(count: number): Promise<VirtualProjector> {
  // Each member derives its random seed from the current time.
  vi.useFakeTimers({ toFake: ['Date'], now: 1_000_000 });
  onTestFinished(() => void vi.useRealTimers());
  const clock = new VirtualClock();
  const network = new MemoryNetwork(clock, 5);
  const senders: number[] = [];
  const openTransports = async (id: number): Promise<Transports> => {
    const transport = network.open(`at-${id}`);
    const send: typeof transport.send = (to, datagram) => {
      senders.push(id);
      transport.send(to, datagram);
    };
    return { transport: { ...transport, send }, addresses: [transport.address] };
  };
  const setup = { code: CODE, secret: 'secret', clock };
  const simulated: SimulatedMember[] = [];
  const projector = openProjector({
    ...setup,
    id: 100,
    transports: await openTransports(100),
    seeds: [],
    simulated,
    invitations: () => ({}),
  });
  simulated.push(...(await simulateClass({ ...setup, count, first: 101, seeds: ['at-100'], openTransports })));
  const advance = (seconds: number): View[] =>
    Array.from({ length: 2 * seconds }, () => {
      clock.pass(500);
      return projector.view();
    });
  const board = new ProgressBoard(() => clock.now());
  const { handle } = openSeats({
    ...setup,
    seeds: ['at-100'],
    board,
    openTransports,
  });
  async function poll(name: string): Promise<void> {
    vi.setSystemTime(1_000_000 + clock.now());
    const seat = Buffer.from(name).toString('hex').padEnd(24, '0');
    handle({ seat, badge: { name } });
    // A new seat's node starts once its sockets have opened.
    await setImmediate();
  }
  advance(10);
  return { projector, simulated, senders, poll, advance };
}
