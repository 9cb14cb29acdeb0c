import type { Clock, Transport } from '../../wire/transport.ts';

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
