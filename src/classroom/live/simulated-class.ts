import type { ClusterCode } from '../../cluster/code.ts';
import type { NodeId } from '../../gossip/types.ts';
import { machineClock, type Clock, type Transport } from '../../wire/transport.ts';
import { LID_CLOSED } from './acts/lid.ts';
import { openGuest, type OpenGuest, type OpenGuestSetup } from './open-guest.ts';
import type { Ways } from './transports.ts';

/** A laptop that is only played. While its lid is closed nothing comes or goes, and what is due waits. */
export interface PlayedLaptop {
  readonly transport: Transport;
  readonly clock: Clock;
  /** For so many milliseconds. */
  close(milliseconds: number): void;
}

export function playLaptop(transport: Transport, clock: Clock): PlayedLaptop {
  /** What was due since the lid was closed; undefined while it is open. */
  let late: (() => void)[] | undefined;
  return {
    transport: {
      address: transport.address,
      send: (to, datagram) => void (late === undefined && transport.send(to, datagram)),
      listen: (listener) => transport.listen((from, datagram) => void (late === undefined && listener(from, datagram))),
      close: () => transport.close(),
    },
    clock: {
      now: () => clock.now(),
      after(milliseconds, then) {
        let isWanted = true;
        const run = (): void => void (isWanted && then());
        const cancel = clock.after(milliseconds, () => void (late === undefined ? run() : late.push(run)));
        return () => {
          isWanted = false;
          cancel();
        };
      },
    },
    close(milliseconds) {
      if (late !== undefined) return;
      late = [];
      clock.after(milliseconds, () => {
        const due = late ?? [];
        late = undefined;
        for (const run of due) run();
      });
    },
  };
}

const NAMES = (
  'Ann Ben Chloé Dmitri Émile Fatima Günther Hanna Ingeborg João Kwame Łukasz María Ngozi Oluwaseun Priya Quentin ' +
  'Rósa Søren Tomás Ursula Věra Wolfgang Ximena Yusuf Zoë Alexandra-Maria Bartholomew Christopher Dagmar'
).split(' ');

/** So many join at once, and the others so many milliseconds apart: a crowd is more news than one process carries. */
const [AT_ONCE, APART] = [15, 500];

/** Nobody guesses at once; in milliseconds. */
const LONGEST_THOUGHT = 8_000;

export interface AloneSetup extends Pick<OpenGuestSetup, 'secret' | 'seeds' | 'clock'> {
  readonly code: ClusterCode;
  readonly count: number;
  readonly first: NodeId;
  openWays(id: NodeId): Promise<Ways>;
}

export interface Played extends OpenGuest {
  readonly name: string;
  readonly laptop: PlayedLaptop;
}

/** A class that is only played: members of the reference in this process, each with a node and sockets of its own. */
export async function playAlone({ count, first, openWays, clock, ...setup }: AloneSetup): Promise<readonly Played[]> {
  const guests: Played[] = [];
  for (let i = 0; i < count; i++) {
    const id = first + i;
    const name = NAMES[i] ?? `${NAMES[i % NAMES.length]} ${'ABCDEFGHIJKLMN'[Math.floor(i / NAMES.length)]}.`;
    const { transport, addresses } = await openWays(id);
    const laptop = playLaptop(transport, clock ?? machineClock);
    if (i >= AT_ONCE) laptop.close((i + 1 - AT_ONCE) * APART);
    // The rehearsal is set in step 04, and some learners caught up on step 03.
    const badge = { name, steps: i % 5 === 4 ? '12' : '123' };
    const guest = openGuest({
      ...{ ...setup, id, badge, clock: laptop.clock, ways: { transport: laptop.transport, addresses } },
      onNotice: ({ question }) => {
        if (question === undefined) return;
        const letter = 'abc'[guest.wired.random.int(3)]!;
        guest.wired.after(LONGEST_THOUGHT * guest.wired.random.next(), () =>
          guest.wear({ guess: `${question.number}${letter}` }),
        );
      },
    });
    guests.push({ ...guest, name, laptop });
  }
  return guests;
}

/** Closes the laptop of this member for a while, and answers with it. Undefined where it is not played. */
export function closeLid(played: readonly Played[], id: NodeId | undefined): NodeId | undefined {
  const member = played.find((each) => each.id === id);
  member?.laptop.close(LID_CLOSED);
  return member?.id;
}
