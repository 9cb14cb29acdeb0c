import type { ClusterCode } from '../../../src/cluster/code.ts';
import type { NodeId } from '../../../src/gossip/types.ts';
import { machineClock, type Clock, type Transport } from '../../../src/wire/transport.ts';
import { guessFor } from './notice.ts';
import { startParticipant, type RunningParticipant, type StartParticipantOptions } from './start-participant.ts';
import type { Transports } from './transports.ts';

/** While its lid is closed, a simulated laptop drops all traffic and defers its timers. */
export interface SimulatedLaptop {
  readonly transport: Transport;
  readonly clock: Clock;
  /** Closes the lid for the given time, or else until `open` is called. */
  close(milliseconds?: number): void;
  open(): void;
}

export function simulateLaptop(transport: Transport, clock: Clock): SimulatedLaptop {
  /** The timers that came due while the lid was closed. Undefined while it is open. */
  let deferred: (() => void)[] | undefined;
  function open(): void {
    const due = deferred ?? [];
    deferred = undefined;
    for (const run of due) run();
  }
  return {
    transport: {
      address: transport.address,
      send: (to, datagram) => void (deferred === undefined && transport.send(to, datagram)),
      listen: (listener) =>
        transport.listen((from, datagram) => void (deferred === undefined && listener(from, datagram))),
      close: () => transport.close(),
    },
    clock: {
      now: () => clock.now(),
      after(milliseconds, callback) {
        let isActive = true;
        const run = (): void => void (isActive && callback());
        const cancel = clock.after(milliseconds, () => void (deferred === undefined ? run() : deferred.push(run)));
        return () => {
          isActive = false;
          cancel();
        };
      },
    },
    close(milliseconds) {
      if (deferred !== undefined) return;
      deferred = [];
      if (milliseconds !== undefined) clock.after(milliseconds, open);
    },
    open,
  };
}

const NAMES = (
  'Ann Ben Chloé Dmitri Émile Fatima Günther Hanna Ingeborg João Kwame Łukasz María Ngozi Oluwaseun Priya Quentin ' +
  'Rósa Søren Tomás Ursula Věra Wolfgang Ximena Yusuf Zoë Alexandra-Maria Bartholomew Christopher Dagmar'
).split(' ');

/** Joins are staggered after the first batch, because one process cannot handle the traffic of all at once. */
const [INITIAL_BATCH, JOIN_INTERVAL_MS] = [15, 500];

const MAX_GUESS_DELAY_MS = 8_000;

export interface SimulatedClassOptions extends Pick<StartParticipantOptions, 'secret' | 'seeds' | 'clock'> {
  readonly code: ClusterCode;
  readonly count: number;
  readonly first: NodeId;
  openTransports(id: NodeId): Promise<Transports>;
}

export interface SimulatedMember extends RunningParticipant {
  readonly name: string;
  readonly laptop: SimulatedLaptop;
}

/** Starts members that run the reference solution in this process, each with its own node and sockets. */
export async function simulateClass({
  count,
  first,
  openTransports,
  clock,
  ...setup
}: SimulatedClassOptions): Promise<readonly SimulatedMember[]> {
  const members: SimulatedMember[] = [];
  for (let i = 0; i < count; i++) {
    const id = first + i;
    const name = NAMES[i] ?? `${NAMES[i % NAMES.length]} ${'ABCDEFGHIJKLMN'[Math.floor(i / NAMES.length)]}.`;
    const { transport, addresses } = await openTransports(id);
    const laptop = simulateLaptop(transport, clock ?? machineClock);
    if (i >= INITIAL_BATCH) laptop.close((i + 1 - INITIAL_BATCH) * JOIN_INTERVAL_MS);
    // The rehearsal is set in step 04, and some learners caught up on step 03.
    const badge = { name, steps: i % 5 === 4 ? '12' : '123' };
    const participant = startParticipant({
      ...setup,
      id,
      badge,
      clock: laptop.clock,
      transports: { transport: laptop.transport, addresses },
    });
    voteAtRandom(participant);
    members.push({ ...participant, name, laptop });
  }
  return members;
}

function voteAtRandom(participant: RunningParticipant, answered?: number): void {
  const { wired } = participant;
  wired.after(MAX_GUESS_DELAY_MS * wired.random.next(), () => {
    const { question } = participant.news();
    if (question !== undefined && question.number !== answered) {
      participant.updateBadge({ guess: guessFor(question, wired.random.int(3)) });
    }
    voteAtRandom(participant, question?.number);
  });
}
